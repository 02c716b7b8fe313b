package io.scheduleddb.api;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Shortens text to a size in UTF-8, without splitting a character.
public final class Utf8Text {
  private static final String GAP = "\n[...]\n";

  private Utf8Text() {}

  /// Returns the size in bytes, which is 0 for null.
  public static int size(@Nullable String text) {
    return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
  }

  /// Returns the longest prefix that fits.
  public static String head(String text, int maxBytes) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= maxBytes) {
      return text;
    }
    int end = maxBytes;
    while (isContinuation(bytes[end])) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }

  /// Returns the end of the text. It begins with a whole line, unless that would waste half the
  /// room.
  public static String lastLines(String text, int maxBytes) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= maxBytes) {
      return text;
    }
    int start = bytes.length - maxBytes;
    while (start < bytes.length && isContinuation(bytes[start])) {
      start++;
    }
    String tail = new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    int line = bytes[start - 1] == '\n' ? 0 : tail.indexOf('\n') + 1;
    return line < tail.length() / 2 ? tail.substring(line) : tail;
  }

  /// Returns the text without its middle. A stack trace has its error at one end and the root cause
  /// at the other.
  public static String ends(String text, int maxBytes) {
    int half = (maxBytes - GAP.length()) / 2;
    return size(text) <= maxBytes ? text : head(text, half) + GAP + lastLines(text, half);
  }

  private static boolean isContinuation(byte value) {
    return (value & 0xC0) == 0x80;
  }
}
