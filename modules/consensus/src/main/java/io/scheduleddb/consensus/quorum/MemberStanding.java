package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.Room;
import io.scheduleddb.consensus.leadership.IndexHistory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Whether this node should serve requests, given the leader's [Room] and its own lag.
///
/// It is also the [Capacity] by which this node judges requests before it forwards them. That
/// ignores its own disk while a majority has room. One thread calls [#look]; the rest is
/// thread-safe.
public final class MemberStanding implements Capacity {
  /// A leader's decision outlasts an election.
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  /// The fraction of this node's store below which a copy of the leader's makes room.
  private static final double SMALLER_STORE = 0.9;

  private final String self;
  private final Capacity own;
  private final Duration maxLag;
  private final LongSupplier applied;
  private final LongSupplier nanoTime;
  private final IndexHistory commits;
  private volatile Heard latest;
  private volatile long overdueIndex = -1;

  private record Heard(Room room, long nanos) {}

  /// @param maxLag the timeout of a request, which completes only when this node has applied it
  /// @param applied supplies this node's applied index
  public MemberStanding(
      String self, Capacity own, Duration maxLag, LongSupplier applied, LongSupplier nanoTime) {
    this.self = self;
    this.own = own;
    this.maxLag = maxLag;
    this.applied = applied;
    this.nanoTime = nanoTime;
    commits = new IndexHistory(maxLag);
    latest = new Heard(Room.UNKNOWN, nanoTime.getAsLong());
  }

  void observe(Room room) {
    latest = new Heard(room, nanoTime.getAsLong());
  }

  /// Samples the leader's commit index. A leader serves requests however far it lags.
  public void look(long committed, boolean leads) {
    long old = commits.advance(committed, nanoTime.getAsLong());
    overdueIndex = leads ? -1 : old;
  }

  Room room() {
    Heard heard = latest;
    return nanoTime.getAsLong() - heard.nanos < MAX_AGE.toNanos() ? heard.room : Room.UNKNOWN;
  }

  /// Returns why this node isn't ready, or null.
  public @Nullable String trouble() {
    if (room().excluded().contains(self)) {
      return "this node is short of disk space, so the cluster continues without it; enlarge its volume or free space on it";
    }
    return isLagging()
        ? "this node is more than %d s behind the leader".formatted(maxLag.toSeconds())
        : null;
  }

  /// Starts a request, unless it would only time out here. Its client can then try another node.
  public <T> CompletableFuture<T> unlessBehind(Supplier<CompletableFuture<T>> request) {
    String reason = isBehind() ? trouble() : null;
    return reason == null
        ? request.get()
        : CompletableFuture.failedFuture(new ProblemException(Problem.Kind.UNAVAILABLE, reason));
  }

  public boolean isBehind() {
    return isStopped() || isLagging();
  }

  private boolean isLagging() {
    return applied.getAsLong() < overdueIndex;
  }

  public boolean isStopped() {
    return room().stopped().contains(self);
  }

  /// Returns whether this node is stopped, and the others have since deleted data. It can't get to
  /// those deletions through the log, because the entries before them need room.
  public boolean gainsRoomByCopy() {
    return isStopped() && room().storeBytes() < own.storeBytes() * SMALLER_STORE;
  }

  @Override
  public @Nullable String shortage() {
    return room().ignores(self) ? null : own.shortage();
  }

  @Override
  public Headroom headroom() {
    return room().ignores(self) ? Headroom.UNUSED : own.headroom();
  }

  @Override
  public long limitBytes() {
    return own.limitBytes();
  }
}
