package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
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

  /// Returns the command that holds a job's key, if that takes turns, and otherwise its queue.
  ///
  /// @param isWholeQueue whether to hold the queue in any case
  public static QueueCommand.HoldQueue hold(
      QueuePlacement placement, boolean isWholeQueue, Instant from, Duration delay) {
    return new QueueCommand.HoldQueue(
        placement.name(),
        from.plus(delay.compareTo(LONGEST_HOLD) < 0 ? delay : LONGEST_HOLD),
        isWholeQueue ? null : placement.key());
  }

  /// Returns whether the holder of a lease has reported a rate limit. That is the user's own code
  /// asking for a retry, so neither `retry.on` nor `max_attempts: 1` prevents it.
  public static boolean isReported(Attempt.Result result) {
    return isThrottled(result) && result.errorType() == ErrorType.WORK_FAILED;
  }

  /// Returns whether the receiver responded with 429 and `Retry-After`.
  static boolean isThrottled(Attempt.Result result) {
    return result.httpStatus() == TOO_MANY_REQUESTS && result.retryAfter() != null;
  }

  /// Returns how many attempts of an execution count as failures, including the one with `result`.
  int failures(SlotEntry entry, Attempt.Result result) {
    int made = RetryBudget.countedAttempt(reader.notes(), entry);
    List<Attempt.Result> earlier =
        made == 1
            ? List.of()
            : inBudget(reader.attempts(entry.job(), entry.due()), entry, reader.notes());
    Instant end = endOfExemption(earlier, result);
    int exempt = isExempt(result, end) ? 1 : 0;
    return made - exempt - (int) earlier.stream().filter(each -> isExempt(each, end)).count();
  }

  /// Returns whether the attempt with `result` doesn't count as a failure.
  ///
  /// @param earlier the recorded attempts of the execution
  public static boolean isExempt(
      Attempt.Result result, SlotEntry entry, List<Attempt> earlier, NoteStore.Reader notes) {
    return isExempt(result, endOfExemption(inBudget(earlier, entry, notes), result));
  }

  private static List<Attempt.Result> inBudget(
      List<Attempt> attempts, SlotEntry entry, NoteStore.Reader notes) {
    int before = RetryBudget.attemptsBefore(notes, entry);
    return attempts.stream()
        .filter(attempt -> attempt.number() > before)
        .map(Attempt::result)
        .toList();
  }

  private static Instant endOfExemption(List<Attempt.Result> earlier, Attempt.Result result) {
    return (earlier.isEmpty() ? result : earlier.getFirst()).startedAt().plus(MAX_EXEMPTION);
  }

  private static boolean isExempt(Attempt.Result result, Instant end) {
    return isThrottled(result) && result.endedAt().isBefore(end);
  }
}
