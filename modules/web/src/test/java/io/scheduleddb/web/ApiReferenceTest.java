package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class ApiReferenceTest {
  @Test
  void thePageMatchesTheOpenApiFile() throws IOException {
    assertEquals(
        new ApiReferenceGenerator().render(),
        Files.readString(ApiReferenceGenerator.PAGE),
        "run scripts/generate");
  }
}
