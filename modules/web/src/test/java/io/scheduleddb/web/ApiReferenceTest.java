package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// Checks that `docs/reference/api.md` matches the OpenAPI file. `-Dgolden.update` rewrites the
/// page.
class ApiReferenceTest {
  private static final Path PAGE = Path.of("../../docs/reference/api.md");

  @Test
  void thePageMatchesTheOpenApiFile() throws IOException {
    Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
    String expected = new ApiReferencePage(yaml.load(OpenApiEndpoint.text())).render();
    if (System.getProperty("golden.update") != null) {
      Files.writeString(PAGE, expected);
    }
    assertEquals(expected, Files.readString(PAGE), "update the page with -Dgolden.update");
  }
}
