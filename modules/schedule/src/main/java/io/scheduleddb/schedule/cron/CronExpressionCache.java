package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.Schedule.Dialect;
import io.scheduleddb.api.schedule.WorkMeter;
import org.jspecify.annotations.Nullable;

/// Caches parsed cron expressions. A job's next time is computed for every execution, and parsing
/// takes longer than that computation.
///
/// The cache is direct-mapped and lock-free: each expression hashes to one bucket, which holds the
/// entry that was parsed last. Entries are immutable, so a race at worst parses an expression
/// twice.
public final class CronExpressionCache {
  /// The number of buckets, which must be a power of two. An entry takes less than 1 KB.
  private static final int BUCKETS = 4_096;

  /// What parsing costs per character, in steps of [WorkMeter].
  private static final int CHARACTER_COST = 4;

  private static final @Nullable Entry[] ENTRIES = new Entry[BUCKETS];

  private record Entry(Dialect dialect, String expression, CronTimes times) {}

  private CronExpressionCache() {}

  /// Returns the parsed expression of a job.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static CronTimes read(Schedule.Cron cron, JobId job) {
    return read(cron.dialect(), resolved(cron, job.value()));
  }

  /// Returns a job's expression with its random values resolved.
  private static String resolved(Schedule.Cron cron, String job) {
    boolean random = cron.dialect() == Dialect.UNIX && CronRandomValues.isIn(cron.expression());
    if (random) {
      WorkMeter.current().charge(CHARACTER_COST * cron.expression().length());
    }
    return random ? CronRandomValues.resolve(cron.expression(), job) : cron.expression();
  }

  private static CronTimes read(Dialect dialect, String expression) {
    int hash = expression.hashCode() * 31 + dialect.ordinal();
    int bucket = (hash ^ (hash >>> 16)) & (BUCKETS - 1);
    Entry cached = ENTRIES[bucket];
    if (cached != null && cached.dialect == dialect && cached.expression.equals(expression)) {
      return cached.times;
    }
    WorkMeter.current().charge(CHARACTER_COST * expression.length());
    CronTimes times = CronDialect.of(dialect).read(expression);
    ENTRIES[bucket] = new Entry(dialect, expression, times);
    return times;
  }
}
