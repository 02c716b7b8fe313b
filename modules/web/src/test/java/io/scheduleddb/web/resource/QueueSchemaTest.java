package io.scheduleddb.web.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class QueueSchemaTest {
  @Test
  void theOpenApiFileHasTheFields() throws IOException {
    assertEquals(
        QueueFieldsGenerator.render(),
        Files.readString(QueueFieldsGenerator.OPENAPI),
        "run scripts/generate");
  }
}
