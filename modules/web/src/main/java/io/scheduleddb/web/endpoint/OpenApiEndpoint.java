package io.scheduleddb.web.endpoint;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Serves the OpenAPI file. It is in `META-INF`, where a module's resources are readable without
/// opening a package.
public final class OpenApiEndpoint {
  private static final String PATH = "/META-INF/openapi.yaml";
  private static final Header YAML =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/yaml");

  private OpenApiEndpoint() {}

  /// `GET /openapi.yaml`.
  public static ApiResponse respond(ApiRequest exchange) {
    return ApiResponse.ok(new JsonBuffer().raw(text())).typed(YAML);
  }

  public static String text() {
    try (InputStream file = OpenApiEndpoint.class.getResourceAsStream(PATH)) {
      if (file == null) {
        throw new IllegalStateException("missing module resource " + PATH);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
