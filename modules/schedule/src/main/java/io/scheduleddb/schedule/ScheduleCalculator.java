package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.DstRules.Overlap;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.schedule.cron.CronDialect;
import io.scheduleddb.schedule.cron.CronExpressionCache;
import io.scheduleddb.schedule.cron.CronNormalizer;
import io.scheduleddb.schedule.cron.CronTimes;
import io.scheduleddb.schedule.recurrence.RecurringSpans;
import io.scheduleddb.schedule.recurrence.ZonedRecurrence;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// When a job is due. Reads the zone rules of this machine: only proposers may ask it, never the
/// application of a log entry.
public final class ScheduleCalculator {
  /// Stands for a job that has no id yet.
  private static final JobId ANY_JOB = new JobId("any");

  private ScheduleCalculator() {}

  /// Checks that an expression can be read. It may be never due all the same.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static void check(Schedule.Cron cron) {
    CronExpressionCache.read(cron, ANY_JOB);
  }

  /// The schedule of a client's expression, which may be written more freely than its dialect has
  /// it. What the dialect takes stays as it was written.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Schedule.Cron read(Schedule.Cron said) {
    try {
      check(said);
      return said;
    } catch (IllegalArgumentException e) {
      String plain = CronNormalizer.plain(said.dialect(), said.expression());
      Schedule.Cron cron = new Schedule.Cron(plain, said.zone(), said.dialect(), said.dst());
      check(cron);
      return cron;
    }
  }

  /// Reads a recurrence rule, works out where it ends, and writes it in its normal form.
  ///
  /// @param anchor the start of the rule, whole seconds
  /// @throws IllegalArgumentException with a message for the user
  public static Schedule.Recurrence recurrence(String rule, Instant anchor, String zone) {
    return ZonedRecurrence.schedule(rule, anchor, zone);
  }

  /// The expression of a job in canonical form: numbers only, no macros, nothing random. It reads,
  /// in the same dialect, as what the client wrote.
  public static String canonical(Schedule.Cron cron, JobId job) {
    return CronDialect.of(cron.dialect()).write(CronExpressionCache.read(cron, job));
  }

  /// What a recurrence rule does with changes of the clock; it has no choice.
  public static DstRules dst(Schedule.Recurrence recurrence) {
    return ZonedRecurrence.of(recurrence).dst();
  }

  /// The rules for changes of the clock that a job follows, never [Overlap#UNSAID]; null where it
  /// has none to choose.
  public static @Nullable DstRules dst(JobSpec job) {
    return switch (job.schedule()) {
      case Schedule.Cron cron -> dst(cron, CronExpressionCache.read(cron, job.id()));
      case Schedule.EveryPeriod every -> said(every.dst(), every.dst().overlap() == Overlap.TWICE);
      case Schedule.Once once -> null;
      case Schedule.Every every -> null;
      case Schedule.Recurrence recurrence -> null;
    };
  }

  static DstRules dst(Schedule.Cron cron, CronTimes times) {
    return said(cron.dst(), bothPasses(cron.dst(), times));
  }

  private static DstRules said(DstRules dst, boolean bothPasses) {
    return new DstRules(dst.gap(), bothPasses ? Overlap.TWICE : Overlap.ONCE);
  }

  static boolean bothPasses(DstRules said, CronTimes times) {
    return said.overlap() == Overlap.UNSAID
        ? times.followsClock()
        : said.overlap() == Overlap.TWICE;
  }

  /// The first due instant of a job after `after` and within its bounds; null when there is none.
  public static @Nullable Instant next(JobSpec job, Instant after) {
    return next(job, after, List.of());
  }

  /// Which rules of a job's schedule name an instant, or stand against it. Its bounds are left
  /// aside.
  public static List<Explanation.Reason> grounds(JobSpec job, Instant at) {
    return ScheduleExplainer.of(
        job, at, at.equals(new ScheduleTimes(job).unbounded(at.minusMillis(1))));
  }

  /// The first due instant after `after` that none of `excluded` excludes; null when there is none,
  /// or none is found in a thousand excluded spans.
  public static @Nullable Instant next(JobSpec job, Instant after, List<ExcludedTimes> excluded) {
    return new DueSearch(job, excluded).next(after);
  }

  /// The first `count` due instants of a job after `after`, fewer when it ends before.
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

  /// The same of a job without exclusions.
  public static List<Instant> next(JobSpec job, Instant after, int count) {
    return next(job, after, List.of(), count);
  }

  /// Reads a rule of exclusions, works out where it ends, and writes it in its normal form.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Exclusions.Rule rule(Exclusions.Rule said) {
    return RecurringSpans.normal(said);
  }

  /// When the spans of a rule begin, in order: from `from` on, before `to`, `most` of them at most.
  ///
  /// @throws IllegalArgumentException when the rule can't be read, with a message for the user
  public static List<LocalDateTime> beginnings(
      Exclusions.Rule said, LocalDateTime from, LocalDateTime to, int most) {
    ZoneId zone = said.zone() == null ? ZoneOffset.UTC : ZoneId.of(said.zone());
    return new RecurringSpans(RecurringSpans.normal(said)).beginnings(from, to, most, zone);
  }
}
