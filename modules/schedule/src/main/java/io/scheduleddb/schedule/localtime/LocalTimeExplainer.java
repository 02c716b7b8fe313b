package io.scheduleddb.schedule.localtime;

import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.DstRules.Gap;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Why local times are due at an instant, or aren't: by what the wall shows then, and by a change
/// of its clock that has just been.
///
/// @param dst what becomes of local times that a change skips or repeats
/// @param misses what stands against a local time that isn't among `times`
public record LocalTimeExplainer(
    ZoneRules rules,
    DstRules dst,
    LocalDueTimes times,
    Function<LocalDateTime, List<Reason>> misses) {

  public List<Reason> at(Instant at, boolean due) {
    LocalDateTime shown = LocalDateTime.ofInstant(at, rules.getOffset(at));
    boolean named = times.first(shown, shown.plusNanos(1)) != null;
    List<Reason> reasons = new ArrayList<>();
    if (named) {
      reasons.add(
          Reason.of(Code.SCHEDULE, "the schedule names the local time " + shown)
              .with("local_time", shown.toString()));
    } else if (!due) {
      reasons.addAll(misses.apply(shown));
    }
    Reason change = change(at, named, due);
    if (change != null) {
      reasons.add(change);
    }
    return reasons;
  }

  /// What a change of the clock has to do with it; null when nothing.
  private @Nullable Reason change(Instant at, boolean named, boolean due) {
    ZoneOffsetTransition change = rules.previousTransition(at.plusNanos(1));
    if (change == null || !at.isBefore(change.getInstant().plus(change.getDuration().abs()))) {
      return null;
    }
    return change.isGap() ? forward(change, at, due) : named ? back(change, due) : null;
  }

  private @Nullable Reason forward(ZoneOffsetTransition change, Instant at, boolean due) {
    LocalDateTime skipped = times.first(change.getDateTimeBefore(), change.getDateTimeAfter());
    boolean then = at.equals(change.getInstant());
    if (skipped == null || (due && !then)) {
      return null;
    }
    boolean skips = dst.gap() == Gap.SKIP;
    String what =
        skips ? "isn't due" : then ? "is due at the change" : "was due at " + change.getInstant();
    return told(
        Code.CLOCK_FORWARD,
        "the clock was put forward over %s, which %s (dst_gap %s)"
            .formatted(skipped, what, skips ? "skip" : "run_after"),
        change);
  }

  private static Reason back(ZoneOffsetTransition change, boolean due) {
    return told(
        Code.CLOCK_BACK,
        "the clock was put back, and shows this time again, which is due "
            + (due ? "both times (dst_overlap twice)" : "the first time only (dst_overlap once)"),
        change);
  }

  private static Reason told(Code code, String text, ZoneOffsetTransition change) {
    return Reason.of(code, text)
        .with("changed_at", change.getInstant())
        .with("from", change.getDateTimeBefore().toString())
        .with("to", change.getDateTimeAfter().toString());
  }

  /// A field that stands against an instant.
  public static Reason field(String name, String value, String wanted) {
    return Reason.of(Code.FIELD, "%s is %s, not %s".formatted(name, value, wanted))
        .with("field", name)
        .with("value", value)
        .with("wanted", wanted);
  }
}
