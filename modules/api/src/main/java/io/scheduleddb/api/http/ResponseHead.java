package io.scheduleddb.api.http;

import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The response headers that a request needs (RFC 9112 §5). A malformed header is no failure: it is
/// parsed leniently, and the connection is not reused.
public final class ResponseHead {
  /// How much of each header is kept, in bytes.
  private static final int MAX_FIELD_BYTES = 4096;

  /// The largest header section that common servers send, in bytes. If a response has a larger one,
  /// its connection is not reused.
  private static final int MAX_REUSABLE_HEAD_BYTES = 16 << 10;

  private final StatusLine line;
  private boolean malformed;
  private @Nullable String length;
  private @Nullable String coding;
  private @Nullable String connection;
  private @Nullable String retryAfter;
  private @Nullable String type;

  private ResponseHead(StatusLine line) {
    this.line = line;
  }

  /// Reads the headers after `line`, including the empty line that ends them.
  public static ResponseHead read(StatusLine line, ResponseReader reader) throws IOException {
    ResponseHead head = new ResponseHead(line);
    String field = reader.line(MAX_FIELD_BYTES);
    while (!field.isEmpty()) {
      String next = reader.line(MAX_FIELD_BYTES);
      while (isContinued(next)) {
        // Obsolete line folding.
        head.malformed = true;
        field = field.length() < MAX_FIELD_BYTES ? field + ' ' + next.strip() : field;
        next = reader.line(MAX_FIELD_BYTES);
      }
      head.take(field);
      field = next;
    }
    head.malformed |= reader.count() > MAX_REUSABLE_HEAD_BYTES;
    return head;
  }

  private static boolean isContinued(String line) {
    return !line.isEmpty() && (line.charAt(0) == ' ' || line.charAt(0) == '\t');
  }

  private void take(String field) {
    int colon = field.indexOf(':');
    int end = colon;
    while (end > 0 && field.charAt(end - 1) <= ' ') {
      end--;
    }
    malformed |= end < 1 || end < colon;
    switch (end) {
      case 10 -> connection = is(field, "connection") ? joined(connection, field) : connection;
      case 11 -> retryAfter = is(field, "retry-after") ? first(retryAfter, field) : retryAfter;
      case 12 -> type = is(field, "content-type") ? first(type, field) : type;
      case 14 -> length = is(field, "content-length") ? joined(length, field) : length;
      case 17 -> coding = is(field, "transfer-encoding") ? joined(coding, field) : coding;
      default -> {}
    }
  }

  private static boolean is(String field, String name) {
    return field.regionMatches(true, 0, name, 0, name.length());
  }

  private static String first(@Nullable String before, String field) {
    return before == null ? value(field) : before;
  }

  /// Combines the values of a repeated header.
  private static String joined(@Nullable String before, String field) {
    String value = value(field).toLowerCase(Locale.ROOT);
    return before == null
        ? value
        : before.length() > MAX_FIELD_BYTES ? before : before + ',' + value;
  }

  private static String value(String field) {
    return field.substring(field.indexOf(':') + 1).strip();
  }

  public int status() {
    return line.status();
  }

  /// Returns the combined `Content-Length` headers, or null if there are none.
  @Nullable String length() {
    return length;
  }

  /// Returns the combined `Transfer-Encoding` headers in lowercase, or null if there are none.
  @Nullable String coding() {
    return coding;
  }

  /// Returns the first `Retry-After` header, or null if there is none.
  public @Nullable String retryAfter() {
    return retryAfter;
  }

  /// Returns the first `Content-Type` header, or null if there is none.
  public @Nullable String contentType() {
    return type;
  }

  /// Returns whether the server allows another request on this connection.
  public boolean keepsAlive() {
    return line.current()
        && line.status() != 101
        && (connection == null || !connection.contains("close"));
  }

  /// Returns whether the headers are so irregular that it is uncertain where the response ends.
  public boolean isMalformed() {
    return malformed;
  }
}
