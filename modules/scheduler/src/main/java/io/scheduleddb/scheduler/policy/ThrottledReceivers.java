package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Exempts attempts that got a 429 with `Retry-After` from the attempt limit. They are identified
/// from the history, which stores `Retry-After`.
public record ThrottledReceivers(JobStore.Reader reader) {
  /// Also the recorded status of a lease whose holder has reported a rate limit.
  public static final int TOO_MANY_REQUESTS = 429;

  /// The longest time for which one response or report holds a queue or key.
  private static final Duration LONGEST_HOLD = Duration.ofHours(1);

  /// How long after an execution's first attempt the exemption applies.
  static final Duration MAX_EXEMPTION = Duration.ofDays(1);

  /// Returns the command that holds a job's queue or key.
  ///
  /// @param onlyKey whether to hold only the job's key, if it has one
  public static QueueCommand.HoldQueue hold(
      QueuePlacement placement, boolean onlyKey, Instant from, Duration delay) {
    return new QueueCommand.HoldQueue(
        placement.name(),
        from.plus(delay.compareTo(LONGEST_HOLD) < 0 ? delay : LONGEST_HOLD),
        onlyKey ? placement.key() : null);
  }

  /// Returns whether the holder of a lease has reported a rate limit. That is the user's own code
  /// asking for a retry, so neither `retry.on` nor `max_attempts: 1` prevents it.
  static boolean isReported(Attempt.Result result) {
    return isThrottled(result) && result.errorType() == ErrorType.WORK_FAILED;
  }

  /// Returns whether the receiver responded with 429 and `Retry-After`.
  static boolean isThrottled(Attempt.Result result) {
    return result.httpStatus() == TOO_MANY_REQUESTS && result.retryAfter() != null;
  }

  /// Returns how many attempts of an execution count as failures, including the one with `result`.
  int failures(SlotEntry entry, Attempt.Result result) {
    int before = ShutdownReturns.beforeBudget(reader.notes(), entry);
    int made = ShutdownReturns.countedAttempt(reader.notes(), entry);
    List<Attempt.Result> earlier =
        made == 1
            ? List.of()
            : reader.attempts(entry.job(), entry.due()).stream()
                .filter(attempt -> attempt.number() > before)
                .map(Attempt::result)
                .toList();
    Instant first = earlier.isEmpty() ? result.startedAt() : earlier.getFirst().startedAt();
    Instant end = first.plus(MAX_EXEMPTION);
    int exempt = isExempt(result, end) ? 1 : 0;
    return made - exempt - (int) earlier.stream().filter(each -> isExempt(each, end)).count();
  }

  private static boolean isExempt(Attempt.Result result, Instant end) {
    return isThrottled(result) && result.endedAt().isBefore(end);
  }
}
