package io.scheduleddb.web.connection;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Translates an HTTP/1.0 request head into the equivalent HTTP/1.1 (RFC 9110, 2.5; RFC 9112, 9.3).
/// The result has a `Host` header and no `Expect` header. It has `Connection: close` unless the
/// client requested keep-alive.
final class Http10Request {
  private static final String LINE = "\r\n";

  /// A placeholder for requests without a host, because HTTP/1.1 requires one.
  private static final String NO_HOST = "Host: localhost";

  private Http10Request() {}

  /// Returns the index after the blank line that ends the head, or -1 if the head is incomplete.
  static int end(byte[] bytes) {
    for (int i = 3; i < bytes.length; i++) {
      if (bytes[i] == '\n'
          && bytes[i - 1] == '\r'
          && bytes[i - 2] == '\n'
          && bytes[i - 3] == '\r') {
        return i + 1;
      }
    }
    return -1;
  }

  /// Translates the head in the first `end` bytes. Returns null if it has a transfer encoding,
  /// because the length of such a request is unreliable (RFC 9112, 6.1).
  static byte @Nullable [] asHttp11(byte[] bytes, int end) {
    String[] lines = new String(bytes, 0, end, StandardCharsets.ISO_8859_1).strip().split(LINE, -1);
    StringBuilder head = new StringBuilder(end + 64);
    head.append(lines[0], 0, lines[0].length() - 1).append('1').append(LINE);
    boolean host = false;
    boolean keepAlive = false;
    for (int i = 1; i < lines.length; i++) {
      int colon = lines[i].indexOf(':');
      String name = colon < 0 ? "" : lines[i].substring(0, colon).toLowerCase(Locale.ROOT);
      String value = lines[i].substring(colon + 1).toLowerCase(Locale.ROOT).strip();
      switch (name) {
        case "transfer-encoding" -> {
          return null;
        }
        case "connection" -> keepAlive |= value.contains("keep-alive") && !value.contains("close");
        case "expect", "te" -> {}
        default -> {
          host |= name.equals("host") && !value.isEmpty();
          if (!name.equals("host") || !value.isEmpty()) {
            head.append(lines[i]).append(LINE);
          }
        }
      }
    }
    if (!host) {
      head.append(NO_HOST).append(LINE);
    }
    head.append("Connection: ")
        .append(keepAlive ? "keep-alive" : "close")
        .append(LINE)
        .append(LINE);
    return head.toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
