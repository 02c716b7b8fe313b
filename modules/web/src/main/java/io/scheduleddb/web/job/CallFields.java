package io.scheduleddb.web.job;

import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.web.http.HttpTokens;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Parses the job fields that describe the HTTP request.
public final class CallFields {
  static final int MAX_HEADERS = 64;
  static final int MAX_HEADER_NAME = 128;
  static final int MAX_HEADER_VALUE = 4096;
  static final int MAX_PAYLOAD_BYTES = 256 << 10;

  private static final Set<String> METHODS =
      Set.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  /// Hop-by-hop headers, and headers that the scheduler sets on each call.
  static final Set<String> RESERVED =
      Set.of(
          "host",
          "content-length",
          "transfer-encoding",
          "connection",
          "upgrade",
          "te",
          "trailer",
          "keep-alive",
          "expect",
          "idempotency-key",
          "traceparent",
          "tracestate");

  private static final List<String> RESERVED_PREFIXES = List.of("proxy-", "webhook-", "scheduled-");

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
    List<Header> headers = new ArrayList<>();
    Set<String> names = new HashSet<>();
    ObjectReader.readTexts(
        in,
        MAX_HEADERS,
        MAX_HEADER_VALUE,
        (name, value) -> {
          checkHeaderName(name);
          if (!names.add(name.toLowerCase(Locale.ROOT))) {
            throw new InvalidFieldException("appears twice; header names are case-insensitive");
          }
          checkHeaderValue(value);
          headers.add(new Header(name, value));
        });
    return headers;
  }

  private static void checkHeaderName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (!HttpTokens.isToken(name) || name.length() > MAX_HEADER_NAME) {
      throw new InvalidFieldException(
          "must be a valid header name of at most " + MAX_HEADER_NAME + " characters");
    }
    if (RESERVED.contains(lower) || RESERVED_PREFIXES.stream().anyMatch(lower::startsWith)) {
      throw new InvalidFieldException("is a reserved header and can't be set");
    }
  }

  private static void checkHeaderValue(String value) {
    if (value.equals(Header.MASK)) {
      throw new InvalidFieldException(
          "is masked: send the real value, or leave it out of a PATCH to keep it");
    }
    if (value.getBytes(StandardCharsets.UTF_8).length > MAX_HEADER_VALUE) {
      throw new InvalidFieldException("must be at most " + MAX_HEADER_VALUE + " bytes");
    }
    if (!value.chars().allMatch(c -> (c >= ' ' && c != 0x7f && c <= 0xff) || c == '\t')) {
      throw new InvalidFieldException("contains a character that is not allowed in a header");
    }
    if (!value.equals(value.strip())) {
      throw new InvalidFieldException("must not begin or end with whitespace");
    }
  }
}
