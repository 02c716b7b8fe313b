package io.scheduleddb.cli.command;

import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.function.Predicate;

/// Parses and formats limits: numbers, sizes and rates such as `600/1m`.
final class Limits {
  /// The option value that removes a limit. It is sent as null, which both `PUT` and `PATCH`
  /// accept.
  private static final String NONE = "none";

  private Limits() {}

  /// Formats a rate field of a response, such as `600/1m`; empty if the limit is not set.
  static String rate(JsonObject limits, String field) {
    JsonObject rate = JsonFields.object(limits, field);
    return rate.isEmpty()
        ? ""
        : JsonFields.text(rate, "starts")
            + "/"
            + TimeText.brief(JsonFields.text(rate, "per"))
            + (rate.containsKey("burst") ? ",burst=" + JsonFields.text(rate, "burst") : "");
  }

  /// Sets or removes a rate limit if its option is present.
  static void setRate(
      String option, String field, JsonObjectBuilder limits, Invocation invocation) {
    String rate = invocation.option(option);
    if (NONE.equals(rate)) {
      limits.addNull(field);
    } else if (rate != null) {
      limits.add(field, read(option, rate));
    }
  }

  /// Adds the changes of a rate limit and its burst to a merge patch.
  ///
  /// @param isSet asks the server whether a field has a value
  static void patchRate(
      String option,
      String burstOption,
      String field,
      Predicate<String> isSet,
      JsonObjectBuilder patch,
      Invocation invocation) {
    String text = invocation.option(option);
    if (text == null && !invocation.has(burstOption)) {
      return;
    }
    if (NONE.equals(text) || (text == null && !isSet.test(field))) {
      if (!NONE.equals(invocation.option(burstOption, NONE))) {
        throw CliException.usage(burstOption + " needs a rate; set it with " + option);
      }
      setRate(option, field, patch, invocation);
      return;
    }
    JsonObjectBuilder rate =
        JsonDocuments.JSON.createObjectBuilder(
            text == null ? JsonObject.EMPTY_JSON_OBJECT : read(option, text));
    setNumber(burstOption, "burst", rate, invocation);
    patch.add(field, rate);
  }

  /// Sets or removes a field that the server parses, if its option is present.
  static void setText(
      String option, String field, JsonObjectBuilder limits, Invocation invocation) {
    String text = invocation.option(option);
    if (NONE.equals(text)) {
      limits.addNull(field);
    } else if (text != null) {
      limits.add(field, text);
    }
  }

  /// Sets a field to true or false if its option is present.
  static void setBoolean(
      String option, String field, JsonObjectBuilder limits, Invocation invocation) {
    switch (invocation.option(option)) {
      case null -> {}
      case "true" -> limits.add(field, true);
      case "false" -> limits.add(field, false);
      case String other ->
          throw CliException.usage(option + ": \"" + other + "\" must be true or false");
    }
  }

  /// Parses a rate. `100/s` is short for `100/1s`.
  private static JsonObject read(String option, String rate) {
    String[] parts = rate.split("/", 2);
    if (parts.length < 2 || !parts[0].matches("\\d{1,9}")) {
      throw CliException.usage(
          option + ": \"" + rate + "\" must be a rate such as 600/1m, or none");
    }
    return JsonDocuments.JSON
        .createObjectBuilder()
        .add("starts", Integer.parseInt(parts[0]))
        .add("per", parts[1].matches("[a-z]+") ? "1" + parts[1] : parts[1])
        .build();
  }

  /// Sets or removes a size limit if its option is present.
  static void setSize(
      String option, String field, JsonObjectBuilder limits, Invocation invocation) {
    String size = invocation.option(option);
    if (NONE.equals(size)) {
      limits.addNull(field);
    } else if (size != null) {
      limits.add(field, ByteSizes.parse(option, size));
    }
  }

  /// Sets or removes a numeric limit if its option is present.
  static void setNumber(
      String option, String field, JsonObjectBuilder limits, Invocation invocation) {
    if (NONE.equals(invocation.option(option))) {
      limits.addNull(field);
    } else if (invocation.has(option)) {
      limits.add(field, invocation.number(option, 1));
    }
  }
}
