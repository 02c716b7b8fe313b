package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Makes the calls that users request as tests. They bypass the dispatcher and its limits, so their
/// concurrency is limited here. Thread-safe.
public final class TestCallLimiter {
  private static final int MAX_CALLS_PER_NAMESPACE = 4;
  private static final int MAX_CALLS = 64;

  private final CallSender callSender;
  private final String subject;
  private final Map<NamespaceName, Integer> inFlight = new HashMap<>();

  /// @param subject the name of the calls in error messages, in the plural
  public TestCallLimiter(CallSender callSender, String subject) {
    this.callSender = callSender;
    this.subject = subject;
  }

  /// Makes one call on behalf of `namespace` and waits for its result.
  ///
  /// @throws ProblemException if too many tests are in progress
  public Attempt.Result call(NamespaceName namespace, CallSender.Delivery delivery) {
    CompletableFuture<Attempt.Result> result = new CompletableFuture<>();
    acquire(namespace, delivery.target().timeout());
    try {
      var _ = callSender.deliver(delivery, result::complete);
      return result.join();
    } finally {
      free(namespace);
    }
  }

  private synchronized void acquire(NamespaceName namespace, Duration retryAfter) {
    int all = inFlight.values().stream().mapToInt(Integer::intValue).sum();
    if (all >= MAX_CALLS || inFlight.getOrDefault(namespace, 0) >= MAX_CALLS_PER_NAMESPACE) {
      throw new ProblemException(
          Problem.limited(
              "too many %s are in progress: a node allows %d per namespace and %d in total"
                  .formatted(subject, MAX_CALLS_PER_NAMESPACE, MAX_CALLS),
              retryAfter));
    }
    inFlight.merge(namespace, 1, Integer::sum);
  }

  private synchronized void free(NamespaceName namespace) {
    inFlight.computeIfPresent(namespace, (_, calls) -> calls == 1 ? null : calls - 1);
  }
}
