package io.scheduleddb.cli.invocation;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/// Resolves times on the command line. Times with an offset are passed to the server, which accepts
/// many formats.
public final class TimeArgument {
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd['T'][' ']HH:mm[:ss]");

  private TimeArgument() {}

  /// Resolves a time for a job. Without an offset, it is in the job's time zone.
  public static String ofJob(String text, String id, Invocation invocation) {
    if (text.equals("now")) {
      return invocation.terminal().now().toString();
    }
    LocalDateTime local = local(text);
    if (local == null) {
      return text;
    }
    String zone =
        JsonFields.text(invocation.server().get(RequestUrl.of("jobs", id)).body(), "time_zone");
    try {
      ZoneId zoneId = zone.isEmpty() ? invocation.terminal().zone() : ZoneId.of(zone);
      return local.atZone(zoneId).toInstant().toString();
    } catch (DateTimeException e) {
      throw CliException.usage(
          "this CLI doesn't know the time zone " + zone + "; specify the time with an offset");
    }
  }

  /// Resolves a time, or a duration before now such as `2h`. Without an offset, a time is in the
  /// user's time zone.
  public static String past(String text, Invocation invocation) {
    Duration ago = DurationParser.parse(text);
    if (ago != null && !text.matches("\\d+")) {
      return invocation.terminal().now().minus(ago).toString();
    }
    return inZoneOfUser(text, invocation);
  }

  /// Resolves a time, or a duration from now.
  public static String future(String text, Invocation invocation) {
    Duration in = DurationParser.parse(text);
    if (in != null && !text.matches("\\d+")) {
      return invocation.terminal().now().plus(in).toString();
    }
    return inZoneOfUser(text, invocation);
  }

  /// Resolves a time. Without an offset, it is in the user's time zone.
  public static String inZoneOfUser(String text, Invocation invocation) {
    LocalDateTime local = local(text);
    if (local == null) {
      return text;
    }
    Instant at = local.atZone(invocation.terminal().zone()).toInstant();
    return at.toString();
  }

  private static @Nullable LocalDateTime local(String text) {
    try {
      return text.length() == 10
          ? LocalDate.parse(text).atStartOfDay()
          : LocalDateTime.parse(text, LOCAL);
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}
