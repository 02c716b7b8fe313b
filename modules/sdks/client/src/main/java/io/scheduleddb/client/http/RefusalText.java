package io.scheduleddb.client.http;

import io.scheduleddb.client.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Describes a response in which a node or proxy reports that it cannot serve the request now. */
final class RefusalText {
  private RefusalText() {}

  static String of(int status, byte[] body) {
    try {
      Object problem = JsonReader.read(new String(body, StandardCharsets.UTF_8));
      if (problem instanceof Map<?, ?> fields && fields.get("detail") instanceof String detail) {
        return "status " + status + ", " + detail;
      }
    } catch (IllegalArgumentException e) {
      // A proxy's error page adds nothing to the status.
    }
    return "status " + status;
  }
}
