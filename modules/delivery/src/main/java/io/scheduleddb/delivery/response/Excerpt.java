package io.scheduleddb.delivery.response;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/// Sanitizes untrusted bytes and messages for storage and display.
public final class Excerpt {
  private Excerpt() {}

  /// Decodes the first `length` bytes as UTF-8, stopping at the first invalid or incomplete
  /// character. Control characters other than line feed and tab become spaces.
  static String text(byte[] bytes, int length) {
    CharBuffer chars = CharBuffer.allocate(length);
    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length), chars, true);
    return sanitized(chars.flip(), true);
  }

  /// Returns `message` as one line of at most `limit` UTF-16 units.
  public static String line(String message, int limit) {
    int end = Math.min(message.length(), limit);
    if (end < message.length() && Character.isHighSurrogate(message.charAt(end - 1))) {
      end--;
    }
    return sanitized(message.subSequence(0, end), false);
  }

  private static String sanitized(CharSequence text, boolean lines) {
    StringBuilder sanitized = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean kept = !Character.isISOControl(c) || (lines && (c == '\n' || c == '\t'));
      sanitized.append(kept && c != '\u2028' && c != '\u2029' ? c : ' ');
    }
    return sanitized.toString();
  }
}
