package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// Measures how long retries were due but couldn't start, as during a pause or without a worker.
/// That time doesn't count toward `give_up_after`, or a long pause would leave a single attempt.
final class RetryDelays {
  private RetryDelays() {}

  /// Returns the sum of the gaps between attempts, beyond the longest delay that each could have
  /// had. Ordinary lateness is ignored.
  ///
  /// @param currentStart when the attempt after `failures` began
  /// @param current the number of that attempt within its retry budget
  static Duration total(
      RetryPolicy policy, List<Attempt.Result> failures, Instant currentStart, int current) {
    Duration total = Duration.ZERO;
    for (int i = 0; i < failures.size(); i++) {
      Attempt.Result failure = failures.get(i);
      Duration requested = Objects.requireNonNullElse(failure.retryAfter(), Duration.ZERO);
      Duration backoff = policy.backoff(current - failures.size() + i);
      Instant latestDue = failure.endedAt().plus(Collections.max(List.of(backoff, requested)));
      Instant start = i + 1 < failures.size() ? failures.get(i + 1).startedAt() : currentStart;
      Duration late = Duration.between(latestDue, start);
      total = MisfireRules.isBacklog(late) ? total.plus(late) : total;
    }
    return total;
  }
}
