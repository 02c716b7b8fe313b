package io.scheduleddb.web.json;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.schedule.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes scheduled times together with their local time in the schedule's zone.
public record LocalTimeWriter(ZoneId zone) {
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx");

  /// Returns a writer for the schedule's time zone. Uses UTC if the schedule has no zone or this
  /// node doesn't know the zone.
  public static LocalTimeWriter of(Schedule schedule) {
    String name =
        switch (schedule) {
          case Schedule.Cron cron -> cron.zone();
          case Schedule.EveryPeriod every -> every.zone();
          case Schedule.Recurrence recurrence -> recurrence.zone();
          case Schedule.Once once -> "UTC";
          case Schedule.Every _, Schedule.FixedDelay _, Schedule.After _, Schedule.Manual _ ->
              "UTC";
        };
    try {
      return new LocalTimeWriter(ZoneId.of(name));
    } catch (DateTimeException e) {
      return new LocalTimeWriter(ZoneOffset.UTC);
    }
  }

  /// Writes the `next` member of an object.
  public void write(List<Instant> instants, JsonBuffer out) {
    write(instants, null, out);
  }

  /// Writes the `next` member of an object, with the reason for its first time.
  public void write(List<Instant> instants, @Nullable String reason, JsonBuffer out) {
    out.name("next").open('[');
    for (int i = 0; i < instants.size(); i++) {
      write(instants.get(i), i == 0 ? reason : null, out);
    }
    out.close(']');
  }

  /// Writes one scheduled time as an object.
  public void write(Instant due, JsonBuffer out) {
    write(due, null, out);
  }

  private void write(Instant due, @Nullable String reason, JsonBuffer out) {
    out.open('{').name("scheduled_at").instant(due);
    out.name("local_time").text(text(due));
    out.maybeText("reason", reason);
    out.close('}');
  }

  public String text(Instant instant) {
    return LOCAL.format(instant.atZone(zone));
  }
}
