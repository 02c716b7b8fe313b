package io.scheduleddb.scheduler.notification;

import java.util.function.IntFunction;

/// Escapes user text for a message and truncates it to a length limit.
final class BoundedText {
  private static final String ELLIPSIS = "…";

  private BoundedText() {}

  /// Returns `text` on one line, truncated to `maxBytes` of UTF-8.
  static String of(String text, int maxBytes) {
    return of(text, maxBytes, Character::toString);
  }

  /// Returns `text` on one line, with each character escaped. It is truncated between characters,
  /// never within an escape sequence. The limit is in bytes of UTF-8, which also satisfies services
  /// that count UTF-16 units or code points.
  static String of(String text, int maxBytes, IntFunction<String> escape) {
    StringBuilder out = new StringBuilder();
    int bytes = 0;
    int lengthBeforeEllipsis = 0;
    for (int character : text.codePoints().toArray()) {
      String escaped = escape.apply(isLayoutControl(character) ? ' ' : character);
      bytes += bytes(escaped);
      if (bytes > maxBytes) {
        return out.substring(0, lengthBeforeEllipsis) + ELLIPSIS;
      }
      out.append(escaped);
      if (bytes + bytes(ELLIPSIS) <= maxBytes) {
        lengthBeforeEllipsis = out.length();
      }
    }
    return out.toString();
  }

  /// Returns whether a character could imitate a separate message or reorder the text after it.
  private static boolean isLayoutControl(int c) {
    return Character.isISOControl(c)
        || (c >= 0x2028 && c <= 0x202e)
        || (c >= 0x2066 && c <= 0x2069);
  }

  /// Returns the length of `text` in UTF-8. An unpaired surrogate counts as 3 bytes, the size of
  /// the replacement character that is sent in its place.
  static int bytes(String text) {
    return text.codePoints().map(c -> c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4).sum();
  }
}
