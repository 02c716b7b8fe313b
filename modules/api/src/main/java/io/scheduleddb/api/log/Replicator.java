package io.scheduleddb.api.log;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Port for appending commands to the replicated log, in submission order.
public interface Replicator extends AutoCloseable {

  /// The longest time for which [#submitDeferred] holds a command back.
  Duration MAX_DEFERRAL = Duration.ofMillis(100);

  /// Proposes a command. The future completes once the command is on the disks of a majority and
  /// has been applied locally. A command that the state machine rejects still gets an ordinary
  /// reply.
  ///
  /// The future fails with a `ProblemException` of kind `UNAVAILABLE` if there is no leader or too
  /// many [ClientCommand]s are pending. The command may then still take effect.
  ///
  /// Thread-safe and non-blocking. The future completes on the apply thread, so dependent actions
  /// must be quick.
  CompletableFuture<Reply> submit(Command command);

  /// Like [#submit], but the leader may hold the command back until another one needs a log entry.
  /// The order of commands is the same.
  default CompletableFuture<Reply> submitDeferred(Command command) {
    return submit(command);
  }

  /// Notifies the leader that a request on this node waits for the effect of a command from any
  /// node, so that it defers none until shortly after `end` has completed. Best effort and
  /// non-blocking.
  default void expedite(CompletableFuture<?> end) {}

  /// Runs `submissions`, and may hold back the commands that it submits until it ends, so that they
  /// share a log entry. It must therefore not wait for their replies.
  default void together(Runnable submissions) {
    submissions.run();
  }

  /// Completes with the applied index once this node's store reflects every write that any node
  /// acknowledged before this call. With `LOCAL`, it completes immediately.
  CompletableFuture<Long> readable(Consistency consistency);

  /// Begins a check that can replace a linearizable read before a write. Returns null if the leader
  /// can't make it. Cheap and thread-safe.
  default @Nullable SettingsCheck beginSettingsCheck() {
    return null;
  }

  /// Completes with the applied index once this node has applied the log up to `index`. Fails with
  /// a `ProblemException` of kind `UNAVAILABLE` after `timeout`.
  CompletableFuture<Long> reached(long index, Duration timeout);

  /// Returns the committed entries that follow `after`, as far as they fit into a chunk. Blocks for
  /// a linearizable read, but delays neither writes nor compaction. Throws a `ProblemException` of
  /// kind `CONFLICT` if this node's log doesn't continue from there.
  ///
  /// @param after null for an empty chunk at the current position
  default LogChunk committedAfter(@Nullable LogPosition after) {
    throw new ProblemException(Problem.Kind.NOT_FOUND, "this node keeps no log");
  }

  /// Returns whether this node may start a delivery now. That requires that it is the leader, and
  /// that a majority has confirmed its leadership within the fence window. A new leader waits for
  /// that window to pass before it takes over. Cheap and thread-safe; called immediately before
  /// each delivery starts.
  boolean mayDeliver();

  /// Returns whether the cluster's disks are under pressure. Only the leader knows about other
  /// nodes. Cheap and thread-safe.
  default boolean isUnderDiskPressure() {
    return false;
  }

  /// Returns the headroom that applies to the cluster. Only the leader knows about other nodes.
  /// Cheap and thread-safe.
  default Headroom headroom() {
    return Headroom.UNUSED;
  }

  /// Returns whether this node leads, or knows a leader and keeps up with it. Cheap and
  /// thread-safe.
  default boolean hasLeader() {
    return true;
  }

  /// Passes the reason to `listener` twice a second while this node refuses requests, because it
  /// has been without a leader for longer than an election takes. The listener must not block.
  default void whileRefusing(Consumer<String> listener) {}

  /// Returns this node's current view of the cluster. Never blocks.
  ClusterView view();

  /// Transfers leadership if possible, then syncs and closes the log.
  @Override
  void close();

  /// The consistency level of a read.
  enum Consistency {
    /// Reflects every write that was acknowledged before the read began.
    LINEARIZABLE,
    /// May be stale if the leader has lost its majority without noticing yet.
    LEADER,
    /// May miss writes that this node hasn't applied yet.
    LOCAL
  }
}
