package io.scheduleddb.web.http;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.NamespacePermits;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schedule.WorkPacer;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Paces and limits the schedule calculations of requests. Thread-safe.
///
/// A request that calculates a lot, or reads large calendars, is *expensive*. Only a few expensive
/// requests per namespace run at a time, which bounds their memory and leaves room for other
/// requests.
public final class RequestWork {
  /// About five seconds of CPU time.
  static final long MAX_STEPS = 200_000_000;

  static final int MAX_EXPENSIVE = 2;

  private static final long EXPENSIVE_STEPS = 10_000_000;
  private static final long EXPENSIVE_BYTES = 256 << 10;
  private static final int MAX_WAITING = 32;
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private final WorkPacer pacer = new WorkPacer();
  private final NamespacePermits expensive = new NamespacePermits(MAX_EXPENSIVE);

  /// Runs `request` on the calling thread. A calculation in it throws a [ProblemException] when a
  /// limit is reached.
  ///
  /// @param namespace null for a request across all namespaces
  public <T> T run(@Nullable NamespaceName namespace, Supplier<T> request) {
    try (Meter meter = new Meter(Objects.requireNonNullElse(namespace, NamespaceName.DEFAULT))) {
      return meter.measure(request);
    }
  }

  private final class Meter implements WorkMeter, AutoCloseable {
    private final NamespaceName namespace;
    private final WorkMeter paced;
    private long steps;
    private long loadedBytes;
    private boolean hasPermit;
    private @Nullable ProblemException refusal;

    Meter(NamespaceName namespace) {
      this.namespace = namespace;
      this.paced = pacer.meter(namespace);
    }

    @Override
    public void charge(int more) {
      steps += more;
      if (steps > MAX_STEPS && refusal == null) {
        refusal =
            new ProblemException(
                Problem.Kind.INVALID_REQUEST,
                ("the request needs more than %,d steps of schedule calculation: ask for fewer jobs"
                        + " or times, or use fewer or simpler rules")
                    .formatted(MAX_STEPS));
      }
      check();
      paced.charge(more);
    }

    @Override
    public void loading() {
      check();
    }

    @Override
    public void loaded(long bytes) {
      loadedBytes += bytes;
      check();
    }

    /// Enforces the limits. Once the request has been refused, it stays refused, so the remaining
    /// jobs of a batch fail without waiting again.
    private void check() {
      boolean isExpensive = steps > EXPENSIVE_STEPS || loadedBytes > EXPENSIVE_BYTES;
      if (isExpensive && !hasPermit && refusal == null) {
        hasPermit = expensive.tryAcquire(namespace, MAX_WAITING, MAX_WAIT);
        if (!hasPermit) {
          refusal =
              new ProblemException(
                  Problem.Kind.UNAVAILABLE,
                  "too many expensive schedule calculations are running in this namespace");
        }
      }
      if (refusal != null) {
        throw refusal;
      }
    }

    @Override
    public void close() {
      if (hasPermit) {
        expensive.free(namespace);
      }
    }
  }
}
