package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.ZoneParser;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Validates and normalizes the [Exclusions] of a request: zones must exist, ranges must not be
/// empty, and rules are converted to their normal form.
///
/// @param pointer the JSON pointer of the exclusions in the request
/// @param limit the maximum total number of times and rules
record ExclusionsValidator(String pointer, int limit) {
  /// The limit for a calendar.
  static final int MAX_PER_CALENDAR = 10_000;

  /// The limit for a job's own exclusions, which are read for each of its executions.
  static final int MAX_PER_JOB = 100;

  /// The maximum total number of `except` dates in a job's rules. They are parsed whenever the job
  /// is read.
  private static final int MAX_EXCEPTIONS_PER_JOB = 1_000;

  /// The maximum number of rules. Each rule is evaluated for every execution of every job that uses
  /// it.
  private static final int MAX_RULES = 200;

  /// Returns the normalized exclusions.
  ///
  /// @throws io.scheduleddb.api.ProblemException if a field is invalid
  Exclusions read(Exclusions requested) {
    if (requested.size() > limit) {
      throw JobAdmission.bad(
          pointer, "has " + requested.size() + " times and rules, but the limit is " + limit);
    }
    if (requested.rules().size() > MAX_RULES) {
      throw JobAdmission.bad(
          pointer + "/rules",
          "has " + requested.rules().size() + " rules, but the limit is " + MAX_RULES);
    }
    int exceptions = requested.rules().stream().mapToInt(rule -> rule.except().size()).sum();
    if (limit == MAX_PER_JOB && exceptions > MAX_EXCEPTIONS_PER_JOB) {
      throw JobAdmission.bad(
          pointer + "/rules",
          "has %d entries in except, but a job allows %d in total; use a calendar instead"
              .formatted(exceptions, MAX_EXCEPTIONS_PER_JOB));
    }
    String zone = requested.isInJobZone() ? requested.zone() : zone(pointer, requested.zone());
    for (int i = 0; i < requested.hours().size(); i++) {
      Exclusions.Hours hours = requested.hours().get(i);
      if (hours.from().equals(hours.to())) {
        throw JobAdmission.bad(pointer + "/hours/" + i, "from and to must differ");
      }
    }
    for (int i = 0; i < requested.periods().size(); i++) {
      if (!hasLength(requested.periods().get(i))) {
        throw JobAdmission.bad(pointer + "/periods/" + i, "from must be before to");
      }
    }
    return new Exclusions(
        zone,
        requested.dates(),
        requested.yearly(),
        requested.weekdays(),
        requested.hours(),
        requested.periods(),
        rules(requested.rules()));
  }

  private static boolean hasLength(Exclusions.Period period) {
    return switch (period) {
      case Exclusions.Period.Exact exact -> exact.from().isBefore(exact.to());
      case Exclusions.Period.Local local -> local.from().isBefore(local.to());
    };
  }

  private List<Exclusions.Rule> rules(List<Exclusions.Rule> requested) {
    List<Exclusions.Rule> rules = new ArrayList<>(requested.size());
    for (int i = 0; i < requested.size(); i++) {
      String at = pointer + "/rules/" + i;
      Exclusions.Rule rule = requested.get(i);
      @Nullable String zone = rule.zone() == null ? null : zone(at, rule.zone());
      try {
        rules.add(ScheduleCalculator.rule(rule.in(zone)));
      } catch (IllegalArgumentException e) {
        throw JobAdmission.bad(at + "/rrule", String.valueOf(e.getMessage()));
      }
    }
    return rules;
  }

  private static String zone(String at, String name) {
    return ZoneParser.name(name, ZoneNameParser.read(at + "/time_zone", name));
  }
}
