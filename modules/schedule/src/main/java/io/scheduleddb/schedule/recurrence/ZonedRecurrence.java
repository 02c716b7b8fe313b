package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A recurrence rule in a time zone, which converts its local times to instants.
///
/// # DST transitions
///
/// RFC 5545 contradicts itself about skipped local times: it says both that they are ignored and
/// that they are shifted by the length of the gap (§3.3.10). In this class, a skipped time is due
/// at the transition, as for any other schedule. A repeated local time is due only the first time,
/// unless the frequency is shorter than a day and there is no `BYHOUR`. Such a rule runs
/// continuously through both passes, like a cron expression whose hour is `*`.
///
/// # Search
///
/// Instants are in the same order as local times, except in the second pass of an overlap. The next
/// matching local time therefore usually gives the next instant. The exception is a search that
/// starts in the first pass and finds no further match in that pass. If the rule runs through both
/// passes, such a search continues at the start of the second pass.
public final class ZonedRecurrence {
  private final RecurrenceRule rule;
  private final Recurrence recurrence;
  private final ZoneRules rules;
  private final boolean bothPasses;
  private final @Nullable LocalDateTime end;

  /// @param end see [Schedule.Recurrence#end]
  private ZonedRecurrence(
      RecurrenceRule rule, Instant anchor, ZoneId zone, @Nullable LocalDateTime end) {
    this.rule = rule;
    this.rules = zone.getRules();
    this.recurrence = new Recurrence(rule, LocalDateTime.ofInstant(anchor, zone));
    this.bothPasses = rule.frequency().isOfClock() && !rule.has(RulePart.BYHOUR);
    this.end = end;
  }

  public static ZonedRecurrence of(Schedule.Recurrence schedule) {
    return new ZonedRecurrence(
        RecurrenceRuleParser.parse(schedule.rule()),
        schedule.anchor(),
        ZoneId.of(schedule.zone()),
        schedule.end());
  }

  /// Creates a schedule from a user's rule, with the rule in canonical form and its end computed.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Schedule.Recurrence schedule(String text, Instant anchor, String zone) {
    RecurrenceRule rule = RecurrenceRuleParser.parse(text);
    ZonedRecurrence zoned = new ZonedRecurrence(rule, anchor, ZoneId.of(zone), null);
    return new Schedule.Recurrence(rule.text(), anchor, zone, zoned.lastLocal());
  }

  private @Nullable LocalDateTime lastLocal() {
    RecurrenceRule.Until until = rule.until();
    if (until != null) {
      return until.utc() ? null : until.time();
    }
    return rule.count() == 0 ? null : recurrence.last(local -> true);
  }

  /// Returns the first scheduled time after `after`, or null if there is none.
  public @Nullable Instant next(Instant after) {
    ZoneOffset offset = rules.getOffset(after);
    LocalDateTime local = LocalDateTime.ofEpochSecond(after.getEpochSecond(), 0, offset);
    LocalDateTime from = local.plusSeconds(1);
    List<ZoneOffset> offsets = rules.getValidOffsets(local);
    boolean twice = offsets.size() == 2;
    if (twice && !bothPasses && offset.equals(offsets.getLast())) {
      from = later(from, rules.getTransition(local).getDateTimeBefore());
    }
    LocalDateTime next = firstFrom(from);
    if (twice && bothPasses && offset.equals(offsets.getFirst())) {
      Instant again = secondPass(rules.getTransition(local), next);
      if (again != null) {
        return again;
      }
    }
    return next == null ? null : untilEnd(instant(next, after));
  }

  /// Returns the first matching local time in a range, like `LocalDueTimes.first`.
  public @Nullable LocalDateTime first(LocalDateTime from, LocalDateTime to) {
    LocalDateTime start = from.truncatedTo(ChronoUnit.SECONDS);
    LocalDateTime first = firstFrom(start.isBefore(from) ? start.plusSeconds(1) : start);
    return first == null || !first.isBefore(to) ? null : first;
  }

  /// Returns how this rule handles skipped and repeated local times.
  public DstRules dst() {
    return new DstRules(
        DstRules.Gap.RUN_AFTER, bothPasses ? DstRules.Overlap.TWICE : DstRules.Overlap.ONCE);
  }

  private static LocalDateTime later(LocalDateTime one, LocalDateTime other) {
    return one.isBefore(other) ? other : one;
  }

  private @Nullable LocalDateTime firstFrom(LocalDateTime from) {
    LocalDateTime first = end != null && from.isAfter(end) ? null : recurrence.firstFrom(from);
    return first == null || (end != null && first.isAfter(end)) ? null : first;
  }

  /// Returns the first match in the second pass of the overlap `change`, or null if there is none
  /// or `next` is still in the first pass.
  private @Nullable Instant secondPass(ZoneOffsetTransition change, @Nullable LocalDateTime next) {
    LocalDateTime over = change.getDateTimeBefore();
    if (next != null && next.isBefore(over)) {
      return null;
    }
    LocalDateTime again = firstFrom(change.getDateTimeAfter());
    return again == null || !again.isBefore(over)
        ? null
        : untilEnd(again.toInstant(change.getOffsetAfter()));
  }

  /// Returns the instant after `after` at which a local time is due. A skipped time is due at the
  /// transition. A repeated time is due in the second pass only if the rule runs through both
  /// passes and the time's first pass isn't after `after`.
  private Instant instant(LocalDateTime local, Instant after) {
    List<ZoneOffset> offsets = rules.getValidOffsets(local);
    if (offsets.isEmpty()) {
      return rules.getTransition(local).getInstant();
    }
    Instant first = local.toInstant(offsets.getFirst());
    return first.isAfter(after) || !bothPasses ? first : local.toInstant(offsets.getLast());
  }

  private @Nullable Instant untilEnd(Instant due) {
    RecurrenceRule.Until until = rule.until();
    boolean over =
        until != null && until.utc() && due.isAfter(until.time().toInstant(ZoneOffset.UTC));
    return over ? null : due;
  }
}
