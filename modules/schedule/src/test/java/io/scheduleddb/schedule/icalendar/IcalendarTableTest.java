package io.scheduleddb.schedule.icalendar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs the iCalendar examples in `schedule-cases.md`.
class IcalendarTableTest {
  private static final Path DOCUMENT = Path.of("src/test/resources/schedule-cases.md");

  private static List<String[]> rows() throws IOException {
    return Files.readString(DOCUMENT)
        .split("\n## iCalendar files\n", -1)[1]
        .split("\n## ", 2)[0]
        .lines()
        .filter(line -> line.startsWith("| ") && !line.startsWith("| Rule"))
        .map(line -> line.split("\\s*\\|\\s*", -1))
        .toList();
  }

  @Test
  void exclusionsMatchTheTable() throws IOException {
    List<String[]> rows = rows();
    assertEquals(11, rows.size());
    for (String[] row : rows) {
      String[] lines = row[2].substring(1, row[2].length() - 1).split("` `", -1);
      List<String> excluded = Arrays.stream(row[3].split(" ")).filter(s -> !s.isEmpty()).toList();
      assertEquals(excluded, Excluded.by(lines), row[1]);
    }
  }
}
