package io.scheduleddb.api.cluster;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Port for sending requests to other nodes at their HTTP addresses (`host:port`). Thread-safe.
///
/// A request that gets no response fails with a [PeerLinkException]. A request that the other node
/// rejects fails with that node's `ProblemException`.
public interface PeerLink extends AutoCloseable {

  /// Returns a node's status. Blocks for at most two seconds.
  PeerStatus self(String address);

  /// Asks to join the cluster of the node at `address`, which forwards the request to the leader.
  /// Blocks until the peer is a member, for at most `timeout`.
  void join(String address, JoinRequest request, Duration timeout);

  /// Asks the leader at `address` to remove a member. Blocks.
  void remove(String address, String id, Duration timeout);

  /// Asks the leader at `address` to transfer leadership to `id`, or to any suitable node if `id`
  /// is null. Blocks.
  void lead(String address, @Nullable String id, Duration timeout);

  /// Sends a message of the internal protocol without blocking. The future completes with the
  /// response.
  CompletableFuture<byte[]> send(String address, Topic topic, byte[] message, Duration timeout);

  /// Downloads a consistent copy of the store from the node at `address`, checks its hash, and
  /// returns the copy's log position. Blocks for as long as data keeps arriving.
  LogPosition download(String address, Path into);

  /// Like [#download], but lets the other node skip the verification of its rows and indexes. The
  /// caller must verify the copy, and use [#download] if it is damaged, so that a damaged node
  /// stops.
  default LogPosition downloadUnverified(String address, Path into) {
    return download(address, into);
  }

  @Override
  void close();

  /// The type of a message.
  enum Topic {
    /// Commands for the leader to append to the log.
    PROPOSE,
    /// Asks the leader for the log index that must be applied before a read.
    READ,
    /// The leader confirms its leadership and exchanges status with a member.
    PULSE,
    /// A newly started node announces its IP address and asks for those of the others.
    PLACES,
    /// Before transferring leadership, the leader asks a member which nodes it can reach.
    REACH,
    /// A member asks the leader for calls to make, and reports the results of earlier calls.
    CALLS,
    /// A damaged node asks the leader to verify the leader's whole store, and then to confirm that
    /// it is still the leader. The message is the cluster ID as text.
    VERIFY,
    /// A node asks a member which encryption keys for secrets that member has. The message is the
    /// cluster ID as text.
    KEYS,
    /// A node asks a member which workers have polled it for some queues.
    WORKERS
  }

  /// The receiving side of [#send]. Doesn't block, and rejects a message by failing the future with
  /// a `ProblemException`.
  @FunctionalInterface
  interface Handler {
    CompletableFuture<byte[]> respond(Topic topic, byte[] message);
  }

  /// A node's request to become a member.
  ///
  /// @param cluster the ID of the cluster to join
  record JoinRequest(Peer peer, String clusterName, UUID cluster, Duration slotGap) {}
}
