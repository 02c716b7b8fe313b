package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.ZoneParser;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads [Exclusions] as a user said them into what is stored: zones exist, spans have a length,
/// and rules have their normal form.
///
/// @param pointer where they stand in the request
/// @param most how many times and rules there may be
record ExclusionsValidator(String pointer, int most) {
  /// In a calendar.
  static final int MOST = 10_000;

  /// In a job, which is read at each of its occurrences.
  static final int MOST_OF_A_JOB = 100;

  /// Dates in the `except` of all rules of a job, which are parsed whenever the job is read.
  private static final int MAX_EXCEPTIONS_OF_A_JOB = 1_000;

  /// Each is asked at each occurrence of each job.
  private static final int MOST_RULES = 200;

  /// @throws io.scheduleddb.api.Refusal naming the field
  Exclusions read(Exclusions said) {
    if (said.size() > most) {
      throw JobAdmission.bad(pointer, "has " + said.size() + " times and rules, more than " + most);
    }
    if (said.rules().size() > MOST_RULES) {
      throw JobAdmission.bad(
          pointer + "/rules", "are " + said.rules().size() + ", more than " + MOST_RULES);
    }
    int exceptions = said.rules().stream().mapToInt(rule -> rule.except().size()).sum();
    if (most == MOST_OF_A_JOB && exceptions > MAX_EXCEPTIONS_OF_A_JOB) {
      throw JobAdmission.bad(
          pointer + "/rules",
          "have %d entries in except, but a job allows %d in total; use a calendar instead"
              .formatted(exceptions, MAX_EXCEPTIONS_OF_A_JOB));
    }
    String zone = said.isInJobZone() ? said.zone() : zone(pointer, said.zone());
    for (int i = 0; i < said.hours().size(); i++) {
      Exclusions.Hours hours = said.hours().get(i);
      if (hours.from().equals(hours.to())) {
        throw JobAdmission.bad(pointer + "/hours/" + i, "end when they begin");
      }
    }
    for (int i = 0; i < said.periods().size(); i++) {
      if (!hasLength(said.periods().get(i))) {
        throw JobAdmission.bad(pointer + "/periods/" + i, "ends before it begins");
      }
    }
    return new Exclusions(
        zone,
        said.dates(),
        said.yearly(),
        said.weekdays(),
        said.hours(),
        said.periods(),
        rules(said.rules()));
  }

  private static boolean hasLength(Exclusions.Period period) {
    return switch (period) {
      case Exclusions.Period.Exact exact -> exact.from().isBefore(exact.to());
      case Exclusions.Period.Local local -> local.from().isBefore(local.to());
    };
  }

  private List<Exclusions.Rule> rules(List<Exclusions.Rule> said) {
    List<Exclusions.Rule> rules = new ArrayList<>(said.size());
    for (int i = 0; i < said.size(); i++) {
      String at = pointer + "/rules/" + i;
      Exclusions.Rule rule = said.get(i);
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
