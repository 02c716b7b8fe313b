package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.MisfireRules;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Counts the scheduled times that a job has lost to an execution that has been idle since a time:
/// those that were dropped or wait behind it, and those that the job can't even reach.
record LostTimes(OpenExecution open, Instant since, Instant now, Deadlines deadlines) {

  boolean reach(int count) {
    return reach(count, period());
  }

  /// Like [#reach], but a job without a next time loses one each day. It would otherwise never
  /// reach the `after` of its rule.
  boolean reachWithDays(int count) {
    Duration period = period();
    boolean countsDays =
        open.job().nextDue() == null && !(open.job().spec().schedule() instanceof Schedule.After);
    return reach(count, period == null && countsDays ? JobHealth.LONGEST_WAIT : period);
  }

  private boolean reach(int count, @Nullable Duration period) {
    long missing = (long) count - open.job().healthRecord().lostTimes();
    if (missing > 0) {
      missing -=
          OpenExecutions.of(open.reader(), open.job().number())
              .regular()
              .after(open.entry().due())
              .before(now)
              .stream()
              .limit(missing)
              .count();
    }
    return missing <= 0
        || (period != null && deadlines.hasPassed(since.plus(period.multipliedBy(missing))));
  }

  /// Returns the period that counts as a lost time because the schedule doesn't advance, or null.
  private @Nullable Duration period() {
    Job job = open.job();
    Instant next = job.nextDue();
    boolean advances =
        next != null
            && !deadlines.hasPassed(job.spec().startOf(next).plus(MisfireRules.GRACE))
            && !next.equals(open.entry().due());
    if (advances || job.spec().schedule() instanceof Schedule.After) {
      return null;
    }
    return job.spec().schedule() instanceof Schedule.FixedDelay(Duration delay)
        ? delay
        : next == null ? null : JobHealth.PATIENCE;
  }
}
