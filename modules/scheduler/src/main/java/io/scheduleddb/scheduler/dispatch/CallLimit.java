package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A limit on starting calls: that of a queue, a namespace or a host. [CallLimiter] applies them in
/// this order.

interface CallLimit {
  /// Whether a call may start.
  sealed interface Admission {
    Admission ADMITTED = new Admitted();

    /// The call may start, and holds any permit that it needs.
    record Admitted() implements Admission {}

    /// A rate limit lets the call start at `at`.
    record NotBefore(Instant at) implements Admission {}

    /// The call must wait for a permit of a host or namespace.
    record NoPermit(String scope) implements Admission {}
  }

  Admission admit(InFlightAttempt flight, Instant now);

  /// Counts the start of an admitted call against the rate limit.
  default void started(InFlightAttempt flight, Instant now) {}

  /// Frees an admitted call that has ended or didn't start. Returns the scope of the permit that it
  /// held, or null if it held none.
  @Nullable String free(InFlightAttempt flight);
}
