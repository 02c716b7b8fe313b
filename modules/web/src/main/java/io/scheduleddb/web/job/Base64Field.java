package io.scheduleddb.web.job;

import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.Base64;

/// Parses bytes that are written in base64. Accepts the standard and the URL-safe alphabet, missing
/// padding, and the line breaks that the `base64` program inserts.
final class Base64Field {
  private Base64Field() {}

  /// Returns the value in canonical form: the standard alphabet, padded, on one line.
  static String read(JsonInput in, int maxBytes) {
    Scalars.expect(in, Event.VALUE_STRING, "a string in base64");
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(standardAlphabet(in.text()));
    } catch (IllegalArgumentException e) {
      throw new InvalidFieldException("is not valid base64: its length or its padding is wrong");
    }
    if (bytes.length > maxBytes) {
      throw new InvalidFieldException(
          "must be at most " + maxBytes + " bytes after decoding, but is " + bytes.length);
    }
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String standardAlphabet(String text) {
    StringBuilder digits = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\r', '\n' -> {}
        case '-' -> digits.append('+');
        case '_' -> digits.append('/');
        case '+', '/', '=' -> digits.append(c);
        default -> {
          if (c > 'z' || !Character.isLetterOrDigit(c)) {
            throw new InvalidFieldException(
                "is not valid base64: character %d (U+%04X) is not one of A-Z a-z 0-9 + / ="
                    .formatted(i + 1, (int) c));
          }
          digits.append(c);
        }
      }
    }
    return digits.toString();
  }
}
