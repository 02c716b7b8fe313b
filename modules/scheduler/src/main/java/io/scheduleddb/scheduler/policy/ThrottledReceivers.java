package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Exempts attempts that got a 429 with `Retry-After` from the attempt limit. They are identified
/// from the history, which stores `Retry-After`.
public record ThrottledReceivers(JobStore.Reader reader) {
  private static final int TOO_MANY_REQUESTS = 429;

  /// How long after an execution's first attempt the exemption applies.
  static final Duration MAX_EXEMPTION = Duration.ofDays(1);

  /// Returns whether the receiver responded with 429 and `Retry-After`.
  static boolean isThrottled(Attempt.Result result) {
    return result.httpStatus() == TOO_MANY_REQUESTS && result.retryAfter() != null;
  }

  /// Returns how many attempts of an execution count as failures, including the one with `result`.
  int failures(SlotEntry entry, Attempt.Result result) {
    int before = entry.cause().before();
    int made = ShutdownReturns.countedAttempt(reader.dependencies(), entry);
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
