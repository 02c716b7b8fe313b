package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.schedule.WorkMeter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Limits the steps that searches take on the dispatcher's thread.
///
/// Each search has a few free steps, enough for an ordinary schedule. Further steps come out of an
/// allowance of the job's namespace, so many moderately expensive jobs cost the dispatcher no more
/// than one very expensive job. A calendar is never read from the store on this thread.
final class InlineBudget {
  /// The steps that every search may take. They cost about as much time as the rest of starting a
  /// call.
  static final int FREE_STEPS = 1_000;

  /// The allowance of each namespace, which amounts to a few milliseconds of work per window.
  static final int STEPS_PER_WINDOW = 100_000;

  private static final Duration WINDOW = Duration.ofMillis(100);

  private final Map<NamespaceName, Allowance> allowances = new HashMap<>();
  private Instant windowStart = Instant.EPOCH;

  private static final class Allowance {
    private long left = STEPS_PER_WINDOW;
  }

  /// Renews all allowances if the window has ended or the clock was set back.
  void advance(Instant now) {
    if (now.isBefore(windowStart) || !now.isBefore(windowStart.plus(WINDOW))) {
      windowStart = now;
      allowances.clear();
    }
  }

  /// Returns a meter for one search, which throws [SearchDeferredException] when the budget is used
  /// up.
  WorkMeter meter(JobId job, Supplier<Query> query) {
    WorkMeter outer = WorkMeter.current();
    return new WorkMeter() {
      private long left = FREE_STEPS;

      @Override
      public void charge(int steps) {
        left -= steps;
        if (left < 0) {
          Allowance allowance = allowances.computeIfAbsent(job.namespace(), _ -> new Allowance());
          long taken = Math.min(allowance.left, FREE_STEPS - left);
          allowance.left -= taken;
          left += taken;
          if (left < 0) {
            throw new SearchDeferredException(job, query.get());
          }
        }
        outer.charge(steps);
      }

      @Override
      public void loading() {
        throw new SearchDeferredException(job, query.get());
      }
    };
  }
}
