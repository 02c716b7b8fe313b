package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes an open lease.
public final class LeaseText {
  private LeaseText() {}

  /// Returns the worker's name, or a placeholder if a receiver holds the lease.
  public static String holder(JsonObject lease) {
    return lease.containsKey("handler") ? JsonFields.text(lease, "worker") : "(callback)";
  }

  /// Returns a percentage, which is rounded down so that 100% means finished.
  public static String progress(JsonObject lease) {
    return lease.get("progress") instanceof JsonNumber fraction
        ? fraction.bigDecimalValue().movePointRight(2).intValue() + "%"
        : "";
  }

  public static String message(JsonObject lease) {
    String stop = JsonFields.text(lease, "stop");
    String message = JsonFields.text(lease, "message");
    return stop.isEmpty() ? message : ("(" + stop + ", stopping) " + message).strip();
  }

  static String summary(JsonObject lease) {
    String attempt = "attempt " + JsonFields.text(lease, "attempt");
    return Stream.of(attempt, holder(lease), progress(lease), message(lease))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
