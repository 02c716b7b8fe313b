package io.scheduleddb.api.schedule;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResourceName;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// A named set of exclusions that jobs can share.
///
/// @param name a [ResourceName], qualified with its namespace
/// @param revision the index of the log entry that last changed the calendar. It keeps increasing
///   even if the calendar is deleted and recreated
public record Calendar(
    String name,
    Exclusions exclusions,
    @Nullable String description,
    long revision,
    Instant createdAt,
    Instant updatedAt) {
  /// How long before its last date a calendar begins to warn.
  private static final int WARNING_DAYS = 60;

  public Calendar {
    Invariant.check(ResourceName.isValid(NamespaceName.local(name)), "calendar name", name);
  }

  /// Returns [Exclusions#lastDate] if [#runsOut] holds for it, and otherwise null.
  public @Nullable LocalDate datesEndOn(Instant now) {
    LocalDate last = exclusions.lastDate();
    return last != null && runsOut(last, now) ? last : null;
  }

  /// Returns whether a calendar's last date has passed or is near.
  public static boolean runsOut(LocalDate last, Instant now) {
    return !last.isAfter(LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(WARNING_DAYS));
  }

  /// Returns the warning about a calendar for which [#runsOut] holds.
  public static String warning(String name, LocalDate last, Instant now) {
    boolean isPast = last.isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC));
    return "the dates of calendar %s %s out on %s; add later ones, or its jobs will run on those days"
        .formatted(NamespaceName.local(name), isPast ? "ran" : "run", last);
  }
}
