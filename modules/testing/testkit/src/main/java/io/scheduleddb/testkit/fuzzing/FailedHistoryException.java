package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.promises.BrokenPromiseException;
import java.time.Instant;
import java.util.List;

/// Reports a broken promise, with the seed that reproduces it, the time and the preceding events.
public final class FailedHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final HistoryKind kind;
  private final long seed;

  FailedHistoryException(
      HistoryKind kind, long seed, Instant at, Throwable failure, List<String> last) {
    super(
        "%s%n%nseed %d at %s: %s%nto reproduce: scripts/simulate --trace --seed %d --only %s"
            .formatted(String.join("\n", last), seed, at, what(failure), seed, kind.text()),
        failure);
    this.kind = kind;
    this.seed = seed;
  }

  private static String what(Throwable failure) {
    return failure instanceof BrokenPromiseException
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }

  HistoryKind kind() {
    return kind;
  }

  public long seed() {
    return seed;
  }

  /// Returns the name of the broken promise, or `Invariant` if the product detected the failure.
  public String promise() {
    return getCause() instanceof BrokenPromiseException broken ? broken.promise() : "Invariant";
  }
}
