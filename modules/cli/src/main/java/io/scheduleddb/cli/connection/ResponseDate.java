package io.scheduleddb.cli.connection;

import java.net.http.HttpHeaders;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/// Reads a server's clock from the `Date` header.
public final class ResponseDate {
  private ResponseDate() {}

  /// Returns the response's date, or null if it is missing or invalid.
  public static @Nullable Instant of(HttpHeaders headers) {
    String date = headers.firstValue("Date").orElse("");
    try {
      return date.isEmpty()
          ? null
          : DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}
