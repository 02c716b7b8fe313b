package io.scheduleddb.api.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Port for communication between the leader and the nodes that make calls on its behalf.
/// Thread-safe and non-blocking.
public interface CallExchange {
  /// The term reported when there is no leader to follow.
  long NOBODY = -1;

  /// The exchange for a node that has no peers.
  CallExchange NONE = new Alone();

  /// Returns the term of the leader that this node follows, or [#NOBODY] if it knows no leader or
  /// is the leader itself.
  long leader();

  /// Sends a message to the leader. The future completes with the response, or fails within
  /// `timeout`.
  CompletableFuture<byte[]> ask(byte[] message, Duration timeout);

  /// Returns the names of the other members.
  List<String> others();

  /// Returns the remaining time, in nanoseconds, during which this leader may start calls without
  /// another confirmation from a majority. Zero means that it may not start any.
  long confirmedFor();

  /// Returns a monotonic time in nanoseconds, which keeps advancing while the machine is suspended.
  long nanos();

  /// An exchange with no peers.
  final class Alone implements CallExchange {
    private Alone() {}

    @Override
    public long leader() {
      return NOBODY;
    }

    @Override
    public CompletableFuture<byte[]> ask(byte[] message, Duration timeout) {
      return CompletableFuture.failedFuture(new PeerLinkException("there is no leader", true));
    }

    @Override
    public List<String> others() {
      return List.of();
    }

    @Override
    public long confirmedFor() {
      return 0;
    }

    @Override
    public long nanos() {
      return 0;
    }
  }
}
