package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.leadership.CommitDelay;
import io.scheduleddb.consensus.leadership.CommitNotifier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ListenerSupport;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/// Replicates the log to a follower, and sends the commit index as its [CommitDelay] decides.
/// Ratis' own appender sends the index only with the next entry or heartbeat. On an idle cluster, a
/// follower would then wait hundreds of milliseconds before it could apply an entry and respond to
/// its client.
///
/// A follower that is stopped for lack of space gets only heartbeats.
final class PromptLogAppender extends GrpcLogAppender implements CommitNotifier.Follower {
  private final CommitNotifier commits;
  private final Predicate<String> isStopped;
  private final CommitDelay delay = new CommitDelay(System::nanoTime);
  private final AwaitForSignal signal;
  private final ListenerPacing pacing;

  /// The earliest time for the next snapshot notification.
  private long nextNotificationNanos = System.nanoTime();

  PromptLogAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      CommitNotifier commits,
      Predicate<String> isStopped) {
    super(server, state, follower);
    this.commits = commits;
    this.isStopped = isStopped;
    pacing = new ListenerPacing(server, follower.getId());
    signal = new LatchedSignal(follower.getName());
  }

  @Override
  public void start() {
    commits.add(getFollowerId().toString(), this);
    super.start();
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    commits.remove(getFollowerId().toString(), this);
    return super.stopAsync();
  }

  @Override
  public void sendCommits(Duration span) {
    delay.want(getRaftLog().getLastCommittedIndex(), span);
    if (owesCommit()) {
      signal.signal();
    }
  }

  /// Returns whether the commit index needs a heartbeat now. While entries are in flight, a
  /// heartbeat carries no log position, so the follower couldn't use the index.
  private boolean owesCommit() {
    return delay.isNew(getRaftLog().getLastCommittedIndex())
        && delay.isOver()
        && !hasPendingDataRequests()
        && !isStopped();
  }

  /// Wakes the thread only if it has something to send. Ratis calls this after every response and
  /// whenever the commit index of any member changes.
  @Override
  public void notifyLogAppender() {
    if (owesCommit() || !isRunning() || shouldSendAppendEntries()) {
      signal.signal();
    }
  }

  private boolean isStopped() {
    return isStopped.test(getFollowerId().toString());
  }

  @Override
  public boolean hasAppendEntries() {
    return !isStopped() && super.hasAppendEntries() && pacing.allows(getFollower().getNextIndex());
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  @Override
  public long getWaitTimeMs() {
    return isStopped()
        ? super.getWaitTimeMs()
        : Math.min(super.getWaitTimeMs(), delay.remainingMillis());
  }

  /// Ratis leaves a millisecond between two messages, which would delay most commands of a single
  /// caller. That pause remains for a follower that lacks more than the newest entry, because each
  /// of its responses can cause another message.
  @Override
  protected TimeDuration getRemainingWaitTime() {
    boolean keepsUp = getFollower().getMatchIndex() + 2 >= getRaftLog().getNextIndex();
    return keepsUp ? TimeDuration.ZERO : super.getRemainingWaitTime();
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
      throws RaftLogIOException {
    if (isStopped()) {
      return shouldSendAppendEntries() ? super.newAppendEntriesRequest(call, true) : null;
    }
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(call, heartbeat);
    if (request == null && owesCommit()) {
      request = super.newAppendEntriesRequest(call, true);
    }
    if (request != null && request.getInitializing()) {
      ListenerSupport.markCaughtUp(getServer(), getFollower());
    }
    if (request != null) {
      request = pacing.trim(request);
    }
    if (request == null || !request.hasPreviousLog()) {
      return request;
    }
    long end = request.getPreviousLog().getIndex() + request.getEntriesCount();
    long commit = Math.min(request.getLeaderCommit(), end);
    // A follower that is catching up applies its entries as they arrive.
    boolean mayDelay = request.getEntriesCount() > 0 && commit < end;
    long sent = mayDelay ? delay.withEntries(commit) : commit;
    // If the message is lost, the next heartbeat repeats the index.
    delay.sent(sent, end);
    return sent == commit ? request : request.toBuilder().setLeaderCommit(sent).build();
  }

  /// Limits the rate of snapshot notifications. Ratis repeats one as soon as the follower has
  /// responded, which keeps both nodes busy for the whole installation. The interval is short
  /// enough for heartbeats, which this thread also sends.
  @Override
  public InstallSnapshotRequestProto newInstallSnapshotNotificationRequest(TermIndex first) {
    LockSupport.parkNanos(this, nextNotificationNanos - System.nanoTime());
    long electionTimeout = getServer().properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS);
    nextNotificationNanos = System.nanoTime() + electionTimeout / 5;
    return super.newInstallSnapshotNotificationRequest(first);
  }
}
