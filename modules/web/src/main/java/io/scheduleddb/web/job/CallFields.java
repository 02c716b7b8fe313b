package io.scheduleddb.web.job;

import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.HeaderFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Parses the job fields that describe the HTTP request.
public final class CallFields {
  static final int MAX_HEADERS = 64;
  static final int MAX_PAYLOAD_BYTES = 256 << 10;

  private static final Set<String> METHODS =
      Set.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  private CallFields() {}

  static String method(JsonInput in) {
    String method = Scalars.text(in, 16).toUpperCase(Locale.ROOT);
    if (!METHODS.contains(method)) {
      throw new InvalidFieldException("must be one of GET, POST, PUT, PATCH, DELETE, HEAD");
    }
    return method;
  }

  /// Accepts any JSON value. The size limit applies to its compact form.
  static String payload(JsonInput in) {
    String json = CompactJson.copy(in);
    boolean large = json.length() > MAX_PAYLOAD_BYTES / 3;
    if (large && json.getBytes(StandardCharsets.UTF_8).length > MAX_PAYLOAD_BYTES) {
      throw new InvalidFieldException(
          "must be at most " + MAX_PAYLOAD_BYTES + " bytes of compact JSON");
    }
    return json;
  }

  static List<Header> headers(JsonInput in) {
    return HeaderFields.read(in, MAX_HEADERS, HeaderCheck::name);
  }
}
