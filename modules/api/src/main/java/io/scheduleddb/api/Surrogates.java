package io.scheduleddb.api;

/// Detects unpaired UTF-16 surrogates, which JSON can represent but UTF-8 can't.
public final class Surrogates {
  private Surrogates() {}

  /// Returns whether the character at `i` is an unpaired surrogate.
  static boolean isAlone(String text, int i) {
    char c = text.charAt(i);
    if (Character.isHighSurrogate(c)) {
      return i + 1 == text.length() || !Character.isLowSurrogate(text.charAt(i + 1));
    }
    return Character.isLowSurrogate(c)
        && (i == 0 || !Character.isHighSurrogate(text.charAt(i - 1)));
  }

  /// Returns whether `text` contains an unpaired surrogate.
  public static boolean anyAlone(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isAlone(text, i)) {
        return true;
      }
    }
    return false;
  }
}
