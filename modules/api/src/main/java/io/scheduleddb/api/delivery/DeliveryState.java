package io.scheduleddb.api.delivery;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Whether the cluster is delivering calls or an operator has paused all deliveries.
public sealed interface DeliveryState {
  /// Returns the state of a cluster that has never been paused.
  static DeliveryState initial() {
    return new Active(null);
  }

  /// Returns whether an attempt planned for `at` is, or was, held back by the latest pause. Such an
  /// attempt is late on purpose, so it doesn't indicate a slow cluster.
  default boolean heldBack(Instant at) {
    return switch (this) {
      case Paused _ -> true;
      case Active(Instant resumedAt) -> resumedAt != null && at.isBefore(resumedAt);
    };
  }

  /// Due attempts are started.
  ///
  /// @param resumedAt when the latest pause ended; null if there has been none
  record Active(@Nullable Instant resumedAt) implements DeliveryState {}

  /// No attempt is started.
  ///
  /// @param term the Raft term in which the pause was logged
  /// @param startedUntil an upper bound on the planned start times of the attempts that the leader
  ///   had in flight when the pause began; null if it had none
  record Paused(Instant since, @Nullable String reason, long term, @Nullable Instant startedUntil)
      implements DeliveryState {}
}
