package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
final class PermissionsPageTest {
  @Test
  void thePageListsTheEndpointsOfEachScope() throws Exception {
    assertEquals(
        PermissionsPageGenerator.render(),
        Files.readString(PermissionsPageGenerator.PAGE),
        "run scripts/generate");
  }
}
