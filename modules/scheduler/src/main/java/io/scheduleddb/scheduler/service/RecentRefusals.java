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

/// Remembers for a moment that a namespace has reached a limit, so that whoever goes on asking
/// costs the log nothing, and the others no time.
final class RecentRefusals {
  /// There may be room sooner than anybody could tell.
  private static final Duration LONGEST = Duration.ofMillis(200);

  private final InstantSource clock;
  private final Map<NamespaceName, Refusal> refusals = new ConcurrentHashMap<>();

  private record Refusal(Problem problem, Instant end) {}

  RecentRefusals(InstantSource clock) {
    this.clock = clock;
  }

  /// @throws ProblemException when a job of this namespace was refused a moment ago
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

  /// What came of a job.
  ///
  /// @param failure null: it was stored
  void note(NamespaceName namespace, @Nullable Throwable failure) {
    Throwable refusal = failure instanceof CompletionException ? failure.getCause() : failure;
    if (refusal instanceof ProblemException known
        && known.problem().kind() == Problem.Kind.LIMITED
        && known.problem().retryAfter() != null
        // A smaller job may still fit.
        && !known.problem().detail().startsWith("max_bytes")) {
      Duration wait = known.problem().retryAfter();
      Duration pause = wait.compareTo(LONGEST) < 0 ? wait : LONGEST;
      refusals.put(namespace, new Refusal(known.problem(), clock.instant().plus(pause)));
    }
  }
}
