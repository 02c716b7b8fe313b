package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.schedule.Exclusions;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import org.jspecify.annotations.Nullable;

/// The time zone of an event's time.
///
/// @param id the name under which the zone is stored; null for a custom zone without an IANA
///   equivalent
record EventZone(@Nullable String id, ZoneRules rules) {
  static final EventZone UTC = new EventZone("UTC", ZoneOffset.UTC.getRules());

  /// A placeholder for the zone of whichever job uses the calendar. Its rules are meaningless.
  static final EventZone JOB = new EventZone(Exclusions.JOB_ZONE, ZoneOffset.UTC.getRules());

  static EventZone of(ZoneId zone) {
    return isUtc(zone) ? UTC : new EventZone(zone.getId(), zone.getRules());
  }

  private static boolean isUtc(ZoneId zone) {
    return zone.getRules().isFixedOffset()
        && zone.getRules().getOffset(Instant.EPOCH).equals(ZoneOffset.UTC);
  }

  boolean isJob() {
    return equals(JOB);
  }

  /// Converts a local time to an instant. An ambiguous time uses the earlier instant, and a time in
  /// a DST gap is shifted forward by the length of the gap.
  Instant instant(LocalDateTime time) {
    ZoneOffsetTransition change = rules.getTransition(time);
    return time.toInstant(change == null ? rules.getOffset(time) : change.getOffsetBefore());
  }

  LocalDateTime time(Instant instant) {
    return LocalDateTime.ofInstant(instant, rules.getOffset(instant));
  }
}
