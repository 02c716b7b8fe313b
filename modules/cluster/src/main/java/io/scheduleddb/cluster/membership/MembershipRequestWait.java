package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Waits for the controller to execute a request.
final class MembershipRequestWait {
  private MembershipRequestWait() {}

  /// Waits for `done` and rethrows its [ProblemException]. On timeout, throws a [ProblemException]
  /// of kind `UNAVAILABLE`; the request may still be executed later.
  static void until(CompletableFuture<Void> done, Duration timeout, MembershipRequest request) {
    try {
      done.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw refusal(e.getCause(), request);
    } catch (TimeoutException e) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "the request to %s is still in progress after %d s; retry it"
              .formatted(request.key(), timeout.toSeconds()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProblemException(Kind.UNAVAILABLE, "interrupted while waiting to " + request.key());
    }
  }

  /// Creates a new exception, because the original's stack trace belongs to the controller's
  /// thread.
  private static RuntimeException refusal(@Nullable Throwable cause, MembershipRequest request) {
    return cause instanceof ProblemException refused
        ? new ProblemException(refused.problem())
        : new IllegalStateException("failed to " + request.key(), cause);
  }
}
