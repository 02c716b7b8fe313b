package io.scheduleddb.api.service;

import io.scheduleddb.api.step.StoredStep;
import java.time.Instant;
import java.util.Locale;

/// What an open execution is doing, as users see it.
public sealed interface ExecutionProgress {
  /// The states by which open executions can be listed.
  enum Kind {
    SCHEDULED,
    RUNNING,
    RETRYING,
    QUEUED,
    SLEEPING;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The first attempt starts at a future time.
  record NotDue(Instant startsAt) implements ExecutionProgress {}

  /// An attempt is in flight.
  record Running() implements ExecutionProgress {}

  /// An attempt has failed, and the next one starts at a future time.
  record Retrying(Instant startsAt) implements ExecutionProgress {}

  /// The next attempt is due but can't start yet.
  record Waiting(Obstacle.Kind obstacle) implements ExecutionProgress {}

  /// The attempt has no lease until a wait or snooze ends.
  ///
  /// @param awaited the first of `EVENT`, `CHILDREN` and `SLEEP` that applies
  /// @param until the earliest deadline
  record Suspended(StoredStep.Kind awaited, Instant until) implements ExecutionProgress {}

  /// It is suspended, and doesn't wake until its job is resumed.
  record SuspendedInPause() implements ExecutionProgress {}

  /// Returns the `state` in the API, which doesn't distinguish the two kinds of waiting.
  default String state() {
    return kind() == Kind.QUEUED || kind() == Kind.SLEEPING ? "waiting" : kind().text();
  }

  default Kind kind() {
    return switch (this) {
      case NotDue _ -> Kind.SCHEDULED;
      case Running _ -> Kind.RUNNING;
      case Retrying _ -> Kind.RETRYING;
      case Waiting _ -> Kind.QUEUED;
      case Suspended _, SuspendedInPause _ -> Kind.SLEEPING;
    };
  }
}
