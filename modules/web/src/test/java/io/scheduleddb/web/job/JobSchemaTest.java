package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class JobSchemaTest {
  @Test
  void theOpenApiFileHasTheFields() throws IOException {
    assertEquals(
        JobFieldsGenerator.renderOpenApi(),
        Files.readString(JobFieldsGenerator.OPENAPI),
        "run scripts/generate");
  }

  @Test
  void thePageHasTheFields() throws IOException {
    assertEquals(
        JobFieldsGenerator.renderPage(),
        Files.readString(JobFieldsGenerator.PAGE),
        "run scripts/generate");
  }
}
