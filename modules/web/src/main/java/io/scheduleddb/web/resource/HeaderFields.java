package io.scheduleddb.web.resource;

import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/// Parses an object of request headers.
public final class HeaderFields {
  private HeaderFields() {}

  /// @param checkName throws an `IllegalArgumentException` for a name that isn't allowed
  public static List<Header> read(JsonInput in, int max, Consumer<String> checkName) {
    List<Header> headers = new ArrayList<>();
    Set<String> names = new HashSet<>();
    ObjectReader.readTexts(
        in,
        max,
        HeaderCheck.MAX_VALUE_BYTES,
        (name, value) -> {
          check("", () -> checkName.accept(name));
          if (!names.add(name.toLowerCase(Locale.ROOT))) {
            throw new InvalidFieldException("appears twice; header names are case-insensitive");
          }
          check("", () -> HeaderCheck.value(value));
          headers.add(new Header(name, value));
        });
    return headers;
  }

  /// Runs a check of the `api` module, and reports its failure at the relative JSON Pointer
  /// `below`.
  static void check(String below, Runnable check) {
    try {
      check.run();
    } catch (IllegalArgumentException e) {
      throw new InvalidFieldException(below, String.valueOf(e.getMessage()));
    }
  }
}
