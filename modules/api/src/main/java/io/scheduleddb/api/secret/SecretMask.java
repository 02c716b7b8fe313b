package io.scheduleddb.api.secret;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;

/// Masks secrets in a response or an error message. A secret is found whether it appears verbatim,
/// URL-encoded or JSON-escaped, and even if the text was truncated in the middle of the secret.
public final class SecretMask {
  private static final String HIDDEN = "***";

  /// The minimum length of a match that is masked. Masking shorter matches would garble responses,
  /// and such matches reveal too little to help guess a secret.
  private static final int MIN_MATCH_LENGTH = 4;

  private static final HexFormat PERCENT_ENCODED = HexFormat.of().withPrefix("%");

  private SecretMask() {}

  /// Returns `text` with `***` in place of each secret, or of each group of overlapping secrets.
  public static String hide(String text, List<String> secrets) {
    BitSet hidden = new BitSet();
    for (String secret : secrets) {
      int[] characters = secret.codePoints().toArray();
      for (int start = 0; start < text.length(); start++) {
        hidden.set(start, end(text, start, characters, false));
        hidden.set(start, end(text, start, characters, true));
      }
    }
    StringBuilder shown = new StringBuilder();
    int from = 0;
    for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(from)) {
      shown.append(text, from, start).append(HIDDEN);
      from = hidden.nextClearBit(start);
    }
    return shown.append(text, from, text.length()).toString();
  }

  /// If `secret` appears in `text` at `start`, returns the index after the match. Otherwise returns
  /// `start`.
  private static int end(String text, int start, int[] secret, boolean escaped) {
    int at = start;
    int found = 0;
    for (; found < secret.length && at < text.length(); found++) {
      int length = escaped ? escapeLength(text, at, secret[found]) : 0;
      if (length == 0 && text.codePointAt(at) != secret[found]) {
        return start;
      }
      at += length == 0 ? Character.charCount(secret[found]) : length;
    }
    return found < MIN_MATCH_LENGTH ? start : at;
  }

  /// Returns the length of the escape sequence for `character` that starts at index `at`, or 0 if
  /// there is none. The sequence may be cut off by the end of `text`.
  private static int escapeLength(String text, int at, int character) {
    String escape =
        switch (text.charAt(at)) {
          case '%' ->
              PERCENT_ENCODED.formatHex(
                  Character.toString(character).getBytes(StandardCharsets.UTF_8));
          case '\\' ->
              text.startsWith("u", at + 1)
                  ? unicodeEscape(character)
                  : "\\" + Character.toString(character);
          case '+' -> character == ' ' ? "+" : "";
          default -> "";
        };
    int length = Math.min(escape.length(), text.length() - at);
    return text.regionMatches(true, at, escape, 0, length) ? length : 0;
  }

  private static String unicodeEscape(int character) {
    StringBuilder escape = new StringBuilder();
    for (char unit : Character.toChars(character)) {
      escape.append("\\u").append(HexFormat.of().toHexDigits(unit));
    }
    return escape.toString();
  }
}
