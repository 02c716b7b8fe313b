package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// An in-memory log without replicas. Submitted commands are logged and applied in [#work]. Any
/// thread may submit, but only one may call `work`.
public final class SingleNodeLog implements Replicator {
  private final InstantSource clock;
  private final Peer self;
  private final Runnable wake;
  private final List<Waiting> waiting = new ArrayList<>();
  private boolean closed;
  private volatile long term;
  private volatile long index;

  private record Waiting(Command command, CompletableFuture<Reply> reply) {}

  /// Creates a log.
  ///
  /// @param wake signals that there is work; it may run on any thread and must not block
  public SingleNodeLog(InstantSource clock, Peer self, Runnable wake) {
    this.clock = clock;
    this.self = self;
    this.wake = wake;
  }

  /// Starts a new term with `node` as the leader, and drops the pending commands.
  public void elect(StateMachine node) {
    take();
    long next = term + 1;
    term = next;
    node.leading(next);
  }

  private synchronized List<Waiting> take() {
    List<Waiting> batch = List.copyOf(waiting);
    waiting.clear();
    return batch;
  }

  /// Logs and applies the pending commands; returns whether there were any.
  public boolean work(StateMachine node) {
    List<Waiting> batch = new ArrayList<>(take());
    if (batch.isEmpty()) {
      return false;
    }
    node.piggyback(
        batch.stream().map(Waiting::command).toList(),
        command -> {
          batch.add(new Waiting(command, new CompletableFuture<>()));
          return batch.getLast().reply();
        });
    List<Command> commands = batch.stream().map(each -> node.prepare(each.command())).toList();
    LogPosition position = new LogPosition(term, index + 1);
    List<Reply> replies =
        node.apply(List.of(new LogEntry(position, clock.instant(), commands))).getFirst();
    index = position.index();
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).reply().complete(replies.get(i));
    }
    return true;
  }

  @Override
  public CompletableFuture<Reply> submit(Command command) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(stopped());
      }
      waiting.add(new Waiting(command, reply));
    }
    wake.run();
    return reply;
  }

  private static ProblemException stopped() {
    return new ProblemException(Problem.Kind.UNAVAILABLE, "this node has stopped");
  }

  @Override
  public CompletableFuture<Long> readable(Consistency consistency) {
    return CompletableFuture.completedFuture(index);
  }

  @Override
  public CompletableFuture<Long> reached(long wanted, Duration timeout) {
    return CompletableFuture.completedFuture(index);
  }

  @Override
  public boolean mayDeliver() {
    return true;
  }

  @Override
  public ClusterView view() {
    ClusterView.Role leads = ClusterView.Role.LEADER;
    ClusterView.Member member =
        new ClusterView.Member(
            self.id(),
            self.raftAddress(),
            self.httpAddress(),
            leads,
            MemberStatus.UP,
            index,
            Duration.ZERO);
    return new ClusterView(
        self.node(),
        self.id(),
        leads,
        self.id(),
        term,
        index,
        index,
        List.of(member),
        null,
        null,
        true);
  }

  /// Refuses all pending and future commands.
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    take().forEach(each -> each.reply().completeExceptionally(stopped()));
  }
}
