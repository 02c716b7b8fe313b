package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.schedule.recurrence.Recurrence;
import io.scheduleddb.schedule.recurrence.RecurrenceRuleParser;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.dmfs.rfc5545.DateTime;
import org.dmfs.rfc5545.recur.InvalidRecurrenceRuleException;
import org.dmfs.rfc5545.recur.RecurrenceRuleIterator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares random rules with the lib-recur library, in local time.
class RecurrenceComparisonTest {
  private static final int RULES = 6_000;
  private static final int EXECUTIONS = 20;

  @Test
  @Tag("extended")
  void isDueWhenLibRecurSays() throws InvalidRecurrenceRuleException {
    int compared = 0;
    for (int seed = 0; seed < RULES; seed++) {
      RandomRules rules = new RandomRules(seed);
      String rule = rules.rule();
      LocalDateTime start = rules.start();
      if (differsOnPurpose(rule)) {
        continue;
      }
      if (rule.contains("YEARLY") && rule.contains("BYSETPOS")) {
        // In the first year, lib-recur counts positions from the start; we count over the whole
        // year.
        start = start.withDayOfYear(1).toLocalDate().atStartOfDay();
      }
      List<LocalDateTime> theirs = theirs(rule, start);
      assertEquals(
          theirs,
          ours(rule, start, theirs.size()),
          "seed " + seed + ": " + rule + " from " + start);
      compared += theirs.size();
    }
    assertTrue(compared > RULES * EXECUTIONS / 3, "compared only " + compared);
  }

  /// Returns whether lib-recur interprets the rule differently or has a bug:
  ///
  /// - In a yearly rule, `BYMONTHDAY` applies to every month; lib-recur uses only the start's
  ///   month.
  /// - With `BYWEEKNO`, lib-recur's period is the week-based year; ours is the calendar year, as in
  ///   most libraries. This matters for `INTERVAL`, `BYSETPOS` and `BYMONTH`.
  /// - In hourly and shorter rules, lib-recur matches negative days of the year one day early; -1
  ///   is December 31.
  private static boolean differsOnPurpose(String rule) {
    if (!rule.contains("YEARLY")) {
      return rule.matches(".*BYYEARDAY=[0-9,]*-.*");
    }
    boolean months = rule.contains("BYMONTH=");
    boolean weeks = rule.contains("BYWEEKNO");
    return (rule.contains("BYMONTHDAY") && !months)
        || (weeks && (months || rule.contains("INTERVAL") || rule.contains("BYSETPOS")));
  }

  private static List<LocalDateTime> ours(String rule, LocalDateTime start, int count) {
    Recurrence recurrence = new Recurrence(RecurrenceRuleParser.parse(rule), start);
    List<LocalDateTime> due = new ArrayList<>();
    @Nullable LocalDateTime next = recurrence.firstFrom(start);
    while (next != null && due.size() < count) {
      due.add(next);
      next = recurrence.firstFrom(next.plusSeconds(1));
    }
    return due;
  }

  /// Returns the occurrences that lib-recur finds before it gives up.
  private static List<LocalDateTime> theirs(String rule, LocalDateTime start)
      throws InvalidRecurrenceRuleException {
    DateTime first =
        new DateTime(
            DateTime.UTC,
            start.getYear(),
            start.getMonthValue() - 1,
            start.getDayOfMonth(),
            start.getHour(),
            start.getMinute(),
            start.getSecond());
    var theirRule = new org.dmfs.rfc5545.recur.RecurrenceRule(rule);
    List<LocalDateTime> due = new ArrayList<>();
    try {
      RecurrenceRuleIterator iterator = theirRule.iterator(first);
      while (due.size() < EXECUTIONS && iterator.hasNext()) {
        due.add(local(iterator.nextDateTime()));
      }
    } catch (IllegalArgumentException | IllegalStateException e) {
      assertTrue(e.getMessage().contains("too many empty recurrence sets"), e::getMessage);
    }
    return due;
  }

  private static LocalDateTime local(DateTime time) {
    return LocalDateTime.of(
        time.getYear(),
        time.getMonth() + 1,
        time.getDayOfMonth(),
        time.getHours(),
        time.getMinutes(),
        time.getSeconds());
  }
}
