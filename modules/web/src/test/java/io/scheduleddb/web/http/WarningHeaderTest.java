package io.scheduleddb.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WarningHeaderTest {
  @Test
  void addingToAFullHeaderKeepsItsCount() {
    List<String> many = IntStream.range(0, 100).mapToObj(i -> "x".repeat(100) + i).toList();
    List<String> texts = new ArrayList<>(WarningHeader.texts(WarningHeader.of(many)));
    texts.add("y".repeat(200));
    List<String> shown = WarningHeader.texts(WarningHeader.of(texts));
    assertEquals("further warnings were omitted: " + (101 - (shown.size() - 1)), shown.getLast());
  }
}
