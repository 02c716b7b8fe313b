package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class CliReferenceTest {
  @Test
  void thePageMatchesTheCommandTree() throws IOException {
    assertEquals(
        CliReferenceGenerator.render(),
        Files.readString(CliReferenceGenerator.PAGE),
        "run scripts/generate");
  }
}
