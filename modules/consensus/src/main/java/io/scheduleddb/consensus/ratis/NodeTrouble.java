package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.replication.FatalErrors;
import java.util.function.Supplier;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// Finds the most important reason why this node can't do its work. Thread-safe.
public final class NodeTrouble {
  private final FatalErrors failure;
  private final RemovalSignal removal;
  private final KnownCommitIndex committed;
  private final SnapshotInstaller installer;
  private final ClusterClock clock;
  private final Supplier<@Nullable String> standing;
  private volatile Supplier<@Nullable String> other = () -> null;

  public NodeTrouble(
      FatalErrors failure,
      RemovalSignal removal,
      KnownCommitIndex committed,
      SnapshotInstaller installer,
      ClusterClock clock,
      Supplier<@Nullable String> standing) {
    this.failure = failure;
    this.removal = removal;
    this.committed = committed;
    this.installer = installer;
    this.clock = clock;
    this.standing = standing;
  }

  /// Sets a function that reports other problems. It is called only if the replicated log has no
  /// problem to report.
  public void also(Supplier<@Nullable String> trouble) {
    other = trouble;
  }

  /// Returns the reason, or null if there is none.
  ///
  /// @param noContact why this node has no contact with a leader; null if it has contact
  @Nullable String find(DivisionInfo info, @Nullable String noContact) {
    String trouble = ofLog(info, noContact);
    return trouble != null ? trouble : other.get();
  }

  private @Nullable String ofLog(DivisionInfo info, @Nullable String noContact) {
    String failed = failure.first();
    if (failed != null) {
      return failed;
    }
    if (removal.hasHappened()) {
      return "this node was removed from the cluster";
    }
    LifeCycle.State state = info.getLifeCycleState();
    if (state != LifeCycle.State.RUNNING) {
      return "the log is " + state;
    }
    if (noContact != null) {
      return noContact;
    }
    if (installer.isAtWork()) {
      return "this node is installing a snapshot from the leader";
    }
    String unfit = standing.get();
    if (unfit != null) {
      return unfit;
    }
    return committed.isReported() || info.isLeader()
        ? clock.trouble()
        : "the leader has not reported its commit index yet";
  }
}
