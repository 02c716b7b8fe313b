package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Briefly remembers that a namespace has reached a limit. Further requests are then rejected
/// without a log entry, so they don't slow down other namespaces.
final class RecentRefusals {
  /// The longest time for which a refusal is cached. It is short, because capacity may become
  /// available earlier than the refusal's `Retry-After` predicts.
  private static final Duration MAX_AGE = Duration.ofMillis(200);

  private final InstantSource clock;
  private final Map<NamespaceName, Refusal> refusals = new ConcurrentHashMap<>();

  private record Refusal(Problem problem, Instant end) {}

  RecentRefusals(InstantSource clock) {
    this.clock = clock;
  }

  /// Repeats the namespace's cached refusal, if there is one.
  ///
  /// @throws ProblemException if a job in this namespace was refused recently
  void check(NamespaceName namespace) {
    Refusal last = refusals.get(namespace);
    if (last == null) {
      return;
    }
    if (clock.instant().isBefore(last.end)) {
      throw new ProblemException(last.problem);
    }
    refusals.remove(namespace, last);
  }

  /// Records the result of creating a job.
  ///
  /// @param failure null if the job was stored
  void note(NamespaceName namespace, @Nullable Throwable failure) {
    Throwable refusal = failure instanceof CompletionException ? failure.getCause() : failure;
    if (refusal instanceof ProblemException known
        && known.problem().kind() == Problem.Kind.LIMITED
        && known.problem().retryAfter() != null
        // Don't cache a `max_bytes` refusal, because a smaller job may still fit.
        && known.problem().code() != Problem.Code.MAX_BYTES_REACHED) {
      Duration wait = known.problem().retryAfter();
      Duration age = wait.compareTo(MAX_AGE) < 0 ? wait : MAX_AGE;
      refusals.put(namespace, new Refusal(known.problem(), clock.instant().plus(age)));
    }
  }
}
