package io.scheduleddb.web;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A replicator that provides only its view and read barriers.
public final class StubReplicator implements Replicator {
  public static final List<ClusterView.Member> MEMBERS =
      List.of(
          new ClusterView.Member(
              "n1~a", "n1:7000", "n1:8080", ClusterView.Role.LEADER, MemberStatus.UP, 42, null),
          new ClusterView.Member(
              "n2~b",
              "n2:7000",
              "n2:8080",
              ClusterView.Role.FOLLOWER,
              MemberStatus.LOW_DISK,
              41,
              Duration.ofMillis(30)));

  public volatile ClusterView view =
      new ClusterView(
          "n1", "n1~a", ClusterView.Role.LEADER, "n1~a", 3, 42, 42, MEMBERS, null, null, true);

  @Override
  public CompletableFuture<Long> reached(long index, Duration timeout) {
    return index <= view.appliedIndex()
        ? CompletableFuture.completedFuture(index)
        : CompletableFuture.failedFuture(
            new ProblemException(Problem.Kind.UNAVAILABLE, "applied " + view.appliedIndex()));
  }

  /// Whether a majority has recently confirmed this node as its leader.
  volatile boolean confirmed = true;

  @Override
  public boolean mayDeliver() {
    return confirmed;
  }

  /// Acts as a follower of `n2`, in a cluster whose third member has the status `third`.
  void follow(MemberStatus third) {
    confirmed = false;
    List<ClusterView.Member> members =
        List.of(
            member("n1~a", ClusterView.Role.FOLLOWER, MemberStatus.UP),
            member("n2~b", ClusterView.Role.LEADER, MemberStatus.UP),
            member("n3~c", ClusterView.Role.FOLLOWER, third));
    view =
        new ClusterView(
            "n1", "n1~a", ClusterView.Role.FOLLOWER, "n2~b", 4, 42, 42, members, null, null, true);
  }

  private static ClusterView.Member member(String id, ClusterView.Role role, MemberStatus status) {
    return new ClusterView.Member(id, "host:7000", "host:8080", role, status, -1, null);
  }

  @Override
  public ClusterView view() {
    return view;
  }

  @Override
  public CompletableFuture<Reply> submit(Command command) {
    throw new UnsupportedOperationException("the web submits nothing by itself");
  }

  /// The consistency of the last read that wasn't local.
  volatile @Nullable Consistency asked;

  /// A change that this node applies only when it next catches up, like a follower that lags.
  final AtomicReference<Runnable> unapplied = new AtomicReference<>(() -> {});

  /// Whether reads that need the leader succeed.
  public volatile boolean readable = true;

  @Override
  public CompletableFuture<Long> readable(Consistency consistency) {
    if (consistency != Consistency.LOCAL) {
      asked = consistency;
      unapplied.getAndSet(() -> {}).run();
    }
    if (!readable && consistency != Consistency.LOCAL) {
      return CompletableFuture.failedFuture(
          new ProblemException(Problem.Kind.UNAVAILABLE, "there is no leader"));
    }
    return CompletableFuture.completedFuture(view.appliedIndex());
  }

  private volatile Consumer<String> refusalListener = _ -> {};

  @Override
  public void whileRefusing(Consumer<String> listener) {
    refusalListener = listener;
  }

  @Override
  public boolean hasLeader() {
    return readable;
  }

  /// Acts as a node that has been without a leader for longer than an election.
  void loseLeader() {
    readable = false;
    refusalListener.accept("this node has no leader");
  }

  @Override
  public void close() {}
}
