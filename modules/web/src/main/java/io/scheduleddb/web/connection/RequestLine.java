package io.scheduleddb.web.connection;

import java.nio.charset.StandardCharsets;

/// Inspects the first bytes of a request.
final class RequestLine {
  private static final byte[] LEGACY = " HTTP/1.0".getBytes(StandardCharsets.US_ASCII);

  /// The characters that a method may contain in addition to letters and digits (RFC 9110, 5.6.2).
  private static final String MARKS = "!#$%&'*+-.^_`|~";

  private RequestLine() {}

  /// Returns the index of the line break that ends the request line, or -1 if it hasn't arrived.
  static int end(byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '\n') {
        return i > 0 && bytes[i - 1] == '\r' ? i - 1 : i;
      }
    }
    return -1;
  }

  /// Returns whether the request line that ends at `end` specifies HTTP/1.0.
  static boolean isLegacy(byte[] bytes, int end) {
    int from = end - LEGACY.length;
    for (int i = 0; i < LEGACY.length; i++) {
      if (from < 0 || bytes[from + i] != LEGACY[i]) {
        return false;
      }
    }
    return true;
  }

  /// Returns whether the bytes start with a complete or partial HTTP method. Returns false if the
  /// client uses another protocol, such as TLS.
  static boolean hasMethod(byte[] bytes) {
    for (int i = 0; i < bytes.length && bytes[i] != ' '; i++) {
      int c = bytes[i];
      boolean letter = (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
      if (!letter && MARKS.indexOf(c) < 0 || i > 32) {
        return false;
      }
    }
    return bytes[0] != ' ';
  }
}
