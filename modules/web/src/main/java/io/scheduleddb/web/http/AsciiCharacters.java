package io.scheduleddb.web.http;

/// Classifies ASCII characters.
public final class AsciiCharacters {
  private AsciiCharacters() {}

  public static boolean isAlphanumeric(int c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  }
}
