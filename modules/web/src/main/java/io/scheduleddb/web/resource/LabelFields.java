package io.scheduleddb.web.resource;

import io.scheduleddb.web.http.AsciiCharacters;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import java.util.HashMap;
import java.util.Map;

/// Parses the labels of a job, or the labels that restrict an API key.
public final class LabelFields {
  public static final int MAX_LABELS = 32;
  static final int MAX_KEY = 63;
  public static final int MAX_VALUE = 256;

  private LabelFields() {}

  public static Map<String, String> read(JsonInput in) {
    Map<String, String> labels = new HashMap<>();
    ObjectReader.readTexts(
        in,
        MAX_LABELS,
        MAX_VALUE,
        (name, value) -> {
          if (!isKey(name)) {
            throw new InvalidFieldException(
                "is not a valid label key: it must match [A-Za-z0-9._/-]{1,63}");
          }
          labels.put(name, value);
        });
    return labels;
  }

  /// Returns whether `name` matches `[A-Za-z0-9._/-]{1,63}`.
  public static boolean isKey(String name) {
    return !name.isEmpty()
        && name.length() <= MAX_KEY
        && name.chars().allMatch(c -> AsciiCharacters.isAlphanumeric(c) || "._/-".indexOf(c) >= 0);
  }
}
