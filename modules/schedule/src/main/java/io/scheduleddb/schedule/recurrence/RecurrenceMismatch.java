package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.schedule.localtime.LocalTimeExplainer;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Frequency;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the parts of a recurrence rule that a local time doesn't match. Values that the rule omits
/// come from its start. If no single part is responsible, the cause is `INTERVAL` or `BYSETPOS`,
/// and the whole rule is reported.
public record RecurrenceMismatch(
    Schedule.Recurrence schedule, RecurrenceRule rule, LocalDateTime start) {

  public RecurrenceMismatch(Schedule.Recurrence schedule) {
    this(
        schedule,
        RecurrenceRuleParser.parse(schedule.rule()),
        LocalDateTime.ofInstant(schedule.anchor(), ZoneId.of(schedule.zone())));
  }

  public List<Reason> at(LocalDateTime local) {
    List<Reason> mismatches = new ArrayList<>();
    LocalDateTime end = end();
    if (end != null && local.isAfter(end)) {
      mismatches.add(
          Reason.of(Code.END, "the rule ended at the local time " + end)
              .with("end", end.toString()));
      return mismatches;
    }
    day(mismatches, local.toLocalDate());
    part(mismatches, RulePart.BYHOUR, local.getHour(), start.getHour(), Frequency.HOURLY);
    part(mismatches, RulePart.BYMINUTE, local.getMinute(), start.getMinute(), Frequency.MINUTELY);
    part(mismatches, RulePart.BYSECOND, local.getSecond(), start.getSecond(), Frequency.SECONDLY);
    if (mismatches.isEmpty()) {
      mismatches.add(
          Reason.of(Code.RULE, "the rule's INTERVAL or BYSETPOS skips it: " + rule.text())
              .with("rrule", rule.text()));
    }
    return mismatches;
  }

  private @Nullable LocalDateTime end() {
    RecurrenceRule.Until until = rule.until();
    return until == null || !until.utc()
        ? schedule.end()
        : LocalDateTime.ofInstant(
            until.time().toInstant(ZoneOffset.UTC), ZoneId.of(schedule.zone()));
  }

  private void day(List<Reason> mismatches, LocalDate date) {
    if (!new RuleDays(rule, start.toLocalDate()).allows(date)) {
      String value = date + " (" + date.getDayOfWeek().name().substring(0, 2) + ")";
      mismatches.add(LocalTimeExplainer.field("day", value, "one of " + rule.text()));
    }
  }

  /// @param fromStart the value that applies if the rule omits the part
  /// @param any the frequency at and below which the rule matches every value if it omits the part,
  ///   such as `HOURLY` for `BYHOUR`
  private void part(
      List<Reason> mismatches, RulePart part, int value, int fromStart, Frequency any) {
    if (!rule.has(part) && rule.frequency().compareTo(any) <= 0) {
      return;
    }
    List<Integer> wanted = rule.has(part) ? rule.of(part) : List.of(fromStart);
    if (!wanted.contains(value)) {
      String text = String.join(",", wanted.stream().map(String::valueOf).toList());
      mismatches.add(LocalTimeExplainer.field(part.name(), String.valueOf(value), text));
    }
  }
}
