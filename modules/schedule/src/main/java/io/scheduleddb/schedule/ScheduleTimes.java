package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.schedule.cron.CronExpressionCache;
import io.scheduleddb.schedule.cron.CronTimes;
import io.scheduleddb.schedule.localtime.IntervalTimes;
import io.scheduleddb.schedule.localtime.NextInstantSearch;
import io.scheduleddb.schedule.recurrence.ZonedRecurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The instants of a job's schedule, without its exclusions. Parses the schedule once.
final class ScheduleTimes {
  /// The last time that can be scheduled, because RFC 3339 has no five-digit years.
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");

  private final Bounds bounds;
  private final @Nullable Instant start;
  private final Successor successor;

  @FunctionalInterface
  private interface Successor {
    @Nullable Instant of(Instant after);
  }

  ScheduleTimes(JobSpec job) {
    bounds = job.bounds();
    start = start(job);
    successor =
        switch (job.schedule()) {
          case Schedule.Once once -> after -> once.due().isAfter(after) ? once.due() : null;
          case Schedule.Cron cron -> successor(cron, job.id());
          case Schedule.Every every -> after -> next(every, after);
          case Schedule.FixedDelay _, Schedule.After _, Schedule.Manual _ -> _ -> null;
          case Schedule.EveryPeriod every -> after -> next(every, after);
          case Schedule.Recurrence recurrence -> ZonedRecurrence.of(recurrence)::next;
        };
  }

  /// Returns the later of the job's start and the period with which an edited schedule begins.
  private static @Nullable Instant start(JobSpec job) {
    Instant start = job.bounds().start();
    Instant begins = job.edit() == null ? null : job.edit().begins();
    return begins == null || (start != null && start.isAfter(begins)) ? start : begins;
  }

  /// Returns the first instant after `after` and within the job's bounds, or null if there is none.
  @Nullable Instant next(Instant after) {
    Instant due = unbounded(start != null && start.isAfter(after) ? start.minusNanos(1) : after);
    Instant last = Objects.requireNonNullElse(bounds.last(), LAST);
    return due != null && (due.isAfter(last) || due.isAfter(LAST)) ? null : due;
  }

  /// Returns the first instant after `after`, ignoring the job's bounds.
  @Nullable Instant unbounded(Instant after) {
    return successor.of(after);
  }

  private static Successor successor(Schedule.Cron cron, JobId job) {
    CronTimes times = CronExpressionCache.read(cron, job);
    NextInstantSearch search =
        search(cron.zone(), cron.dst().gap(), ScheduleCalculator.bothPasses(cron.dst(), times));
    return after -> search.next(after, times);
  }

  private static NextInstantSearch search(String zone, DstRules.Gap gap, boolean bothPasses) {
    return new NextInstantSearch(ZoneId.of(zone).getRules(), gap, bothPasses);
  }

  private static Instant next(Schedule.Every every, Instant after) {
    Duration since = Duration.between(every.anchor(), after);
    long interval = every.interval().toMillis();
    return since.isNegative()
        ? every.anchor()
        : every.anchor().plusMillis((since.toMillis() / interval + 1) * interval);
  }

  /// Returns the next instant of a calendar interval. The anchor itself is always due, regardless
  /// of DST rules, because it is an instant and not a local time.
  private static @Nullable Instant next(Schedule.EveryPeriod every, Instant after) {
    if (after.isBefore(every.anchor())) {
      return every.anchor();
    }
    boolean bothPasses = every.dst().overlap() == DstRules.Overlap.TWICE;
    return search(every.zone(), every.dst().gap(), bothPasses).next(after, IntervalTimes.of(every));
  }
}
