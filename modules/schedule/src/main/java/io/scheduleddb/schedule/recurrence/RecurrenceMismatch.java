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

/// Which parts of a recurrence rule a local time doesn't match. What the rule leaves open it takes
/// from its start; what no part explains alone, its interval and its places, stands for the whole
/// rule.
public record RecurrenceMismatch(
    Schedule.Recurrence schedule, RecurrenceRule rule, LocalDateTime start) {

  public RecurrenceMismatch(Schedule.Recurrence schedule) {
    this(
        schedule,
        RecurrenceRuleParser.parse(schedule.rule()),
        LocalDateTime.ofInstant(schedule.anchor(), ZoneId.of(schedule.zone())));
  }

  public List<Reason> at(LocalDateTime local) {
    List<Reason> misses = new ArrayList<>();
    LocalDateTime end = end();
    if (end != null && local.isAfter(end)) {
      misses.add(
          Reason.of(Code.END, "the rule ended with the local time " + end)
              .with("end", end.toString()));
      return misses;
    }
    day(misses, local.toLocalDate());
    part(misses, RulePart.BYHOUR, local.getHour(), start.getHour(), Frequency.HOURLY);
    part(misses, RulePart.BYMINUTE, local.getMinute(), start.getMinute(), Frequency.MINUTELY);
    part(misses, RulePart.BYSECOND, local.getSecond(), start.getSecond(), Frequency.SECONDLY);
    if (misses.isEmpty()) {
      misses.add(
          Reason.of(Code.RULE, "its interval, or its places, pass over it: " + rule.text())
              .with("rrule", rule.text()));
    }
    return misses;
  }

  private @Nullable LocalDateTime end() {
    RecurrenceRule.Until until = rule.until();
    return until == null || !until.utc()
        ? schedule.end()
        : LocalDateTime.ofInstant(
            until.time().toInstant(ZoneOffset.UTC), ZoneId.of(schedule.zone()));
  }

  private void day(List<Reason> misses, LocalDate date) {
    if (!new RuleDays(rule, start.toLocalDate()).allows(date)) {
      String value = date + " (" + date.getDayOfWeek().name().substring(0, 2) + ")";
      misses.add(LocalTimeExplainer.field("day", value, "one of " + rule.text()));
    }
  }

  /// @param open what the rule leaves open stands for
  /// @param any the longest period that comes at each of these numbers
  private void part(List<Reason> misses, RulePart part, int value, int open, Frequency any) {
    if (!rule.has(part) && rule.frequency().compareTo(any) <= 0) {
      return;
    }
    List<Integer> wanted = rule.has(part) ? rule.of(part) : List.of(open);
    if (!wanted.contains(value)) {
      String text = String.join(",", wanted.stream().map(String::valueOf).toList());
      misses.add(LocalTimeExplainer.field(part.name(), String.valueOf(value), text));
    }
  }
}
