package io.scheduleddb.bench;

import java.nio.ByteBuffer;

/// Searches the HTTP messages in a buffer, between index 0 and the buffer's position.
final class ByteSearch {
  private ByteSearch() {}

  /// Returns the index after the blank line that ends the headers of the message at `start`, or -1
  /// if the headers are incomplete.
  static int headEnd(ByteBuffer buffer, int start) {
    for (int i = start + 3; i < buffer.position(); i++) {
      if (buffer.get(i) == '\n' && buffer.get(i - 1) == '\r' && buffer.get(i - 2) == '\n') {
        return i + 1;
      }
    }
    return -1;
  }

  /// Returns the index of a header's value between `start` and `end`, or -1 if the header is
  /// absent. `name` must be lowercase and include the colon.
  static int value(ByteBuffer buffer, int start, int end, byte[] name) {
    for (int i = start; i < end - name.length; i++) {
      if (buffer.get(i) == '\n' && matches(buffer, i + 1, name)) {
        int value = i + 1 + name.length;
        while (buffer.get(value) == ' ') {
          value++;
        }
        return value;
      }
    }
    return -1;
  }

  private static boolean matches(ByteBuffer buffer, int at, byte[] lower) {
    for (int i = 0; i < lower.length; i++) {
      byte b = buffer.get(at + i);
      if ((b >= 'A' && b <= 'Z' ? b + 32 : b) != lower[i]) {
        return false;
      }
    }
    return true;
  }

  /// Parses the digits at `at`, or returns 0 if there are none.
  static int number(ByteBuffer buffer, int at) {
    int number = 0;
    for (int i = at; i < buffer.position() && Character.isDigit(buffer.get(i)); i++) {
      number = number * 10 + buffer.get(i) - '0';
    }
    return number;
  }
}
