package io.scheduleddb.api.log;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Port for applying the log. The scheduler implements it, and the replicator calls it.
public interface StateMachine {

  /// Returns the position of the last entry whose effects are in the store.
  LogPosition applied();

  /// Adds leader-only information to a command before it is appended. Called only on the leader, on
  /// the proposing thread, in log order. Must be quick and never throw.
  Command prepare(Command command);

  /// Lets this node append client commands of its own to a batch that it is about to forward or to
  /// log. They follow `batch` in the same log entry, unless that is full. Must be quick and never
  /// throw.
  ///
  /// @param append is like [Replicator#submit], and valid only during this call
  default void piggyback(List<Command> batch, Function<Command, CompletableFuture<Reply>> append) {}

  /// Returns how a client's command would use storage. Called only on the leader, on the proposing
  /// thread. It may read the store, so it is called only while a disk is over its limit.
  default StorageDemand demand(Command command) {
    return command.unwrapped() instanceof StoringCommand ? StorageDemand.DATA : StorageDemand.NONE;
  }

  /// Undoes the reservations of `prepare` for a command that will get no reply, because its append
  /// failed or has an unknown result. Called only on the leader.
  void abandoned(Command command);

  /// Applies entries in order, in one transaction, and returns one reply per command. On return,
  /// the store holds their effects and the last entry's position; after a crash, the log is
  /// replayed from that position or an earlier one. Called by one thread at a time. An exception is
  /// fatal to the node.
  List<List<Reply>> apply(List<LogEntry> entries);

  /// Called on the applying thread for a command of this process whose caller has already been told
  /// that it timed out. Returns a client command that undoes what only that caller could have used,
  /// or null. The replicator applies it at most once.
  default @Nullable Command compensation(Command command, Reply reply) {
    return null;
  }

  /// Returns whether the last [#apply] changed something that any node may be waiting for. If not,
  /// a follower without a waiting request may apply those entries a fraction of a second later.
  /// Called on the applying thread.
  default boolean hasUrgentEffects() {
    return true;
  }

  /// Called when this node has become the leader in `term` and has applied all entries of earlier
  /// terms.
  void leading(long term);

  /// Called when this node is no longer the leader. May be called repeatedly, on any thread.
  void following();

  /// Makes all applied entries durable against power loss, and returns the last position. The log
  /// can then be truncated up to that position.
  LogPosition checkpoint();

  /// Replaces this node's entire state with a copy from another node's `JobStore.copyTo`. Called on
  /// the apply thread, while no entries are being applied.
  void replaceWith(Path file);

  /// Like `JobStore.freeze`. Called on the apply thread, between transactions.
  FrozenState freeze();
}
