package io.scheduleddb.schedule.localtime;

import io.scheduleddb.api.schedule.DstRules.Gap;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import org.jspecify.annotations.Nullable;

/// Converts a schedule of local times to its next instant in a time zone, across DST transitions.
///
/// The search visits the segments of time in which the UTC offset is constant. Within a segment,
/// local time is continuous, so a plain calendar search suffices. The DST rules apply between
/// segments. After a gap, if `gap` is `RUN_AFTER` and the schedule matches one of the skipped local
/// times, the job is due at the transition. After an overlap, the repeated local times are skipped
/// unless `bothPasses` is set.
///
/// Each result is strictly later than `after`, so no instant is returned twice.
///
/// @param bothPasses whether a repeated local time is due twice
public record NextInstantSearch(ZoneRules rules, Gap gap, boolean bothPasses) {
  /// How far ahead to search. This is enough for any schedule that is ever due, because the rarest
  /// date, February 29 on a given weekday, recurs within 40 years.
  static final int HORIZON_YEARS = 120;

  /// Returns the first scheduled time after `after`, or null if there is none within the horizon.
  public @Nullable Instant next(Instant after, LocalDueTimes due) {
    ZoneOffset offset = rules.getOffset(after);
    LocalDateTime local = LocalDateTime.ofInstant(after, offset).plusNanos(1);
    LocalDateTime horizon = local.plusYears(HORIZON_YEARS);
    LocalDateTime from = bothPasses ? local : afterRepetition(local, offset);
    Instant begin = after;
    while (from.isBefore(horizon)) {
      ZoneOffsetTransition change = rules.nextTransition(begin);
      LocalDateTime end = change == null ? horizon : change.getDateTimeBefore();
      LocalDateTime found = due.first(from, end);
      if (found != null) {
        return found.toInstant(offset);
      }
      if (change == null) {
        return null;
      }
      if (isDueAt(change, due)) {
        return change.getInstant();
      }
      begin = change.getInstant();
      offset = change.getOffsetAfter();
      from =
          change.isOverlap() && !bothPasses
              ? change.getDateTimeBefore()
              : change.getDateTimeAfter();
    }
    return null;
  }

  /// If `local` is a repeated local time and `offset` is that of its second pass, returns the end
  /// of the overlap. Otherwise returns `local`.
  private LocalDateTime afterRepetition(LocalDateTime local, ZoneOffset offset) {
    ZoneOffsetTransition change = rules.isFixedOffset() ? null : rules.getTransition(local);
    return change != null && change.isOverlap() && change.getOffsetAfter().equals(offset)
        ? change.getDateTimeBefore()
        : local;
  }

  private boolean isDueAt(ZoneOffsetTransition change, LocalDueTimes due) {
    return gap == Gap.RUN_AFTER
        && change.isGap()
        && due.first(change.getDateTimeBefore(), change.getDateTimeAfter()) != null;
  }
}
