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

/// Explains why a schedule of local times is or isn't due at an instant, based on the local time
/// and on any recent DST transition.
///
/// @param dst how skipped and repeated local times are handled
/// @param mismatches explains why a local time isn't in `times`
public record LocalTimeExplainer(
    ZoneRules rules,
    DstRules dst,
    LocalDueTimes times,
    Function<LocalDateTime, List<Reason>> mismatches) {

  public List<Reason> at(Instant at, boolean due) {
    LocalDateTime local = LocalDateTime.ofInstant(at, rules.getOffset(at));
    boolean matches = times.first(local, local.plusNanos(1)) != null;
    List<Reason> reasons = new ArrayList<>();
    if (matches) {
      reasons.add(
          Reason.of(Code.SCHEDULE, "the schedule matches the local time " + local)
              .with("local_time", local.toString()));
    } else if (!due) {
      reasons.addAll(mismatches.apply(local));
    }
    Reason change = change(at, matches, due);
    if (change != null) {
      reasons.add(change);
    }
    return reasons;
  }

  /// Explains the effect of a DST transition, or returns null if there is none.
  private @Nullable Reason change(Instant at, boolean matches, boolean due) {
    ZoneOffsetTransition change = rules.previousTransition(at.plusNanos(1));
    if (change == null || !at.isBefore(change.getInstant().plus(change.getDuration().abs()))) {
      return null;
    }
    return change.isGap() ? forward(change, at, due) : matches ? back(change, due) : null;
  }

  private @Nullable Reason forward(ZoneOffsetTransition change, Instant at, boolean due) {
    LocalDateTime skipped = times.first(change.getDateTimeBefore(), change.getDateTimeAfter());
    boolean atTransition = at.equals(change.getInstant());
    if (skipped == null || (due && !atTransition)) {
      return null;
    }
    boolean skips = dst.gap() == Gap.SKIP;
    String what =
        skips
            ? "isn't due"
            : atTransition ? "is due at the transition" : "was due at " + change.getInstant();
    return transitionReason(
        Code.CLOCK_FORWARD,
        "a DST transition skipped %s, which %s (dst_gap %s)"
            .formatted(skipped, what, skips ? "skip" : "run_after"),
        change);
  }

  private static Reason back(ZoneOffsetTransition change, boolean due) {
    return transitionReason(
        Code.CLOCK_BACK,
        "a DST transition repeats this local time, which is due "
            + (due ? "both times (dst_overlap twice)" : "only the first time (dst_overlap once)"),
        change);
  }

  private static Reason transitionReason(Code code, String text, ZoneOffsetTransition change) {
    return Reason.of(code, text)
        .with("changed_at", change.getInstant())
        .with("from", change.getDateTimeBefore().toString())
        .with("to", change.getDateTimeAfter().toString());
  }

  /// Returns the reason for a field that doesn't match.
  public static Reason field(String name, String value, String wanted) {
    return Reason.of(Code.FIELD, "%s is %s, not %s".formatted(name, value, wanted))
        .with("field", name)
        .with("value", value)
        .with("wanted", wanted);
  }
}
