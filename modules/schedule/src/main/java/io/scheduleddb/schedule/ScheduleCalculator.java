package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.DstRules.Overlap;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.schedule.cron.CronDialect;
import io.scheduleddb.schedule.cron.CronExpressionCache;
import io.scheduleddb.schedule.cron.CronMistakes;
import io.scheduleddb.schedule.cron.CronNormalizer;
import io.scheduleddb.schedule.cron.CronTimes;
import io.scheduleddb.schedule.icalendar.CalendarFile;
import io.scheduleddb.schedule.recurrence.RecurringSpans;
import io.scheduleddb.schedule.recurrence.ZonedRecurrence;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes when a job is due. The results depend on this machine's time zone data, so use this
/// class only when proposing a command, never when applying a log entry.
public final class ScheduleCalculator {
  /// A placeholder for a job that has no ID yet.
  private static final JobId ANY_JOB = new JobId("any");

  private ScheduleCalculator() {}

  /// Checks the syntax of an expression. A valid expression may still never be due.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static void check(Schedule.Cron cron) {
    CronExpressionCache.read(cron, ANY_JOB);
  }

  /// Parses a client's expression, normalizing it if it uses notation that its dialect doesn't
  /// support. An expression that the dialect accepts is returned unchanged.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Schedule.Cron read(Schedule.Cron input) {
    try {
      check(input);
      return input;
    } catch (IllegalArgumentException e) {
      String plain = CronNormalizer.plain(input.dialect(), input.expression());
      Schedule.Cron cron = new Schedule.Cron(plain, input.zone(), input.dialect(), input.dst());
      check(cron);
      return cron;
    }
  }

  /// Parses a recurrence rule, computes its end, and converts it to canonical form.
  ///
  /// @param anchor the start of the rule, in whole seconds
  /// @throws IllegalArgumentException with a message for the user
  public static Schedule.Recurrence recurrence(String rule, Instant anchor, String zone) {
    return ZonedRecurrence.schedule(rule, anchor, zone);
  }

  /// Returns a job's expression in canonical form, without names, macros or random values. It is
  /// equivalent to the original expression in the same dialect.
  public static String canonical(Schedule.Cron cron, JobId job) {
    return CronDialect.of(cron.dialect()).write(CronExpressionCache.read(cron, job));
  }

  /// Returns warnings about a valid cron expression that probably doesn't mean what it should.
  public static List<String> warnings(Schedule.Cron cron, JobId job) {
    return CronMistakes.find(cron, job);
  }

  /// Returns the DST rules that apply to a recurrence rule. They aren't configurable.
  public static DstRules dst(Schedule.Recurrence recurrence) {
    return ZonedRecurrence.of(recurrence).dst();
  }

  /// Returns a job's effective DST rules, or null if its schedule has no configurable DST rules. In
  /// the result, [Overlap#UNSPECIFIED] is resolved to `ONCE` or `TWICE`.
  public static @Nullable DstRules dst(JobSpec job) {
    return switch (job.schedule()) {
      case Schedule.Cron cron -> dst(cron, CronExpressionCache.read(cron, job.id()));
      case Schedule.EveryPeriod every ->
          effective(every.dst(), every.dst().overlap() == Overlap.TWICE);
      case Schedule.Once once -> null;
      case Schedule.Every every -> null;
      case Schedule.FixedDelay _, Schedule.After _, Schedule.Manual _ -> null;
      case Schedule.Recurrence recurrence -> null;
    };
  }

  static DstRules dst(Schedule.Cron cron, CronTimes times) {
    return effective(cron.dst(), bothPasses(cron.dst(), times));
  }

  private static DstRules effective(DstRules dst, boolean bothPasses) {
    return new DstRules(dst.gap(), bothPasses ? Overlap.TWICE : Overlap.ONCE);
  }

  static boolean bothPasses(DstRules dst, CronTimes times) {
    return dst.overlap() == Overlap.UNSPECIFIED
        ? times.followsClock()
        : dst.overlap() == Overlap.TWICE;
  }

  /// Returns a job's first scheduled time after `after` and within its bounds, or null if there is
  /// none.
  public static @Nullable Instant next(JobSpec job, Instant after) {
    return next(job, after, List.of());
  }

  /// Explains which parts of a job's schedule match or don't match an instant, ignoring the job's
  /// bounds.
  public static List<Explanation.Reason> reasons(JobSpec job, Instant at) {
    return ScheduleExplainer.of(
        job, at, at.equals(new ScheduleTimes(job).unbounded(at.minusMillis(1))));
  }

  /// Returns the first scheduled time after `after` that isn't excluded, or null if there is none
  /// within 1,000 excluded spans.
  public static @Nullable Instant next(JobSpec job, Instant after, List<ExcludedTimes> excluded) {
    return new DueSearch(job, excluded).next(after);
  }

  /// Returns a job's first `count` scheduled times after `after`, or fewer if the schedule ends.
  public static List<Instant> next(
      JobSpec job, Instant after, List<ExcludedTimes> excluded, int count) {
    List<Instant> instants = new ArrayList<>(count);
    DueSearch search = new DueSearch(job, excluded);
    Instant due = after;
    while (instants.size() < count && (due = search.next(due)) != null) {
      instants.add(due);
    }
    return instants;
  }

  /// Returns the first `count` scheduled times after `after`, ignoring exclusions.
  public static List<Instant> next(JobSpec job, Instant after, int count) {
    return next(job, after, List.of(), count);
  }

  /// Parses an exclusion rule, computes its end, and converts it to canonical form.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Exclusions.Rule rule(Exclusions.Rule input) {
    return RecurringSpans.normal(input);
  }

  /// Parses an iCalendar file; see [io.scheduleddb.api.service.CalendarService#readFile].
  public static ImportedCalendar calendar(
      byte[] file, @Nullable Charset charset, @Nullable String zone, Instant now) {
    return CalendarFile.read(file, charset, zone, now);
  }
}
