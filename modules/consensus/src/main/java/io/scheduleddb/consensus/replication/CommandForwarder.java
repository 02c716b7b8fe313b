package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Routes this node's commands to the leader: to the local [Proposer] or, for client commands, over
/// the peer link. Whenever the thread `forwarder` becomes free, it sends all waiting commands in
/// one message. A client command that was definitely not logged is retried until it times out, or
/// this node has lost its leader ([PendingRequests#giveUp]).
public final class CommandForwarder implements AutoCloseable {
  /// The reason for rejecting a request while this node is far behind after its start.
  public static final String CATCHING_UP =
      "this node has just started and is catching up with the leader";

  /// The delay before a retry, or before checking again for a leader.
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  /// The maximum number of unanswered messages. It is small, so that commands accumulate and share
  /// a message.
  private static final int MAX_MESSAGES_IN_FLIGHT = 2;

  /// Deferred messages have their own limit, because the leader is slow to answer them.
  private static final int MAX_DEFERRED_MESSAGES = 4;

  private final ConsensusOptions.Limits limits;
  private final String cluster;
  private final PendingRequests requests;
  private final Leadership leadership;
  private final Proposer proposer;
  private final MemberRoutes routes;
  private final FormatNegotiation formats;
  private final PeerLink link;
  private final Duration timeout;
  private final FatalErrors failure;
  private final BlockingQueue<PendingRequest> queue = new LinkedBlockingQueue<>();
  private final Thread thread;
  private volatile @Nullable StateMachine stateMachine;
  private volatile Supplier<CompletableFuture<Boolean>> farBehind =
      () -> CompletableFuture.completedFuture(false);
  private volatile boolean closed;

  /// Used only by the thread `forwarder`.
  private Permits permits = new Permits(Leadership.NONE);

  /// Limits the unanswered messages to the leader of one term. A frozen leader holds its permits
  /// until the messages time out, which must not delay its successor.
  private record Permits(long term, Semaphore immediate, Semaphore deferred) {
    Permits(long term) {
      this(term, new Semaphore(MAX_MESSAGES_IN_FLIGHT), new Semaphore(MAX_DEFERRED_MESSAGES));
    }
  }

  /// @param proposer the local proposer, which is used while this node is the leader
  public CommandForwarder(
      ConsensusOptions options,
      PendingRequests requests,
      Leadership leadership,
      Proposer proposer,
      MemberRoutes routes,
      FormatNegotiation formats,
      PeerLink link,
      FatalErrors failure) {
    this.limits = options.limits();
    this.cluster = options.cluster().toString();
    this.timeout = options.pace().request();
    this.requests = requests;
    this.leadership = leadership;
    this.proposer = proposer;
    this.routes = routes;
    this.formats = formats;
    this.link = link;
    this.failure = failure;
    this.thread = Thread.ofPlatform().name("forwarder").daemon().start(this::run);
  }

  /// Sets the check for whether this node is still far behind after its start. A command completes
  /// only when this node has applied it, so it is rejected in that case.
  public void rejectWhile(Supplier<CompletableFuture<Boolean>> farBehind) {
    this.farBehind = farBehind;
  }

  /// Offers each batch that this node forwards or logs to [StateMachine#piggyback].
  public void piggybackFrom(StateMachine stateMachine) {
    this.stateMachine = stateMachine;
    proposer.piggybackWith(
        (batch, append) -> piggyback(batch, request -> append.accept(proposal(request))));
  }

  private void piggyback(List<Command> batch, Consumer<PendingRequest> append) {
    StateMachine source = stateMachine;
    if (source != null && !closed) {
      source.piggyback(
          batch,
          command -> {
            PendingRequest request = requests.add(command);
            append.accept(request);
            return request.response();
          });
    }
  }

  /// Implements [io.scheduleddb.api.log.Replicator#submit] and its deferred form.
  public CompletableFuture<Reply> submit(Command command, boolean isDeferred) {
    PendingRequest request = requests.add(command, isDeferred);
    if (closed) {
      requests.refuse(request, unavailable("this node is shutting down"));
    } else if (leadership.term() != Leadership.NONE || !request.isFromClient()) {
      propose(request);
    } else if (queue.size() >= limits.waitingCommands()) {
      requests.refuse(request, unavailable("too many requests are waiting for a leader"));
    } else {
      queue.add(request);
    }
    return request.response();
  }

  /// Implements [io.scheduleddb.api.log.Replicator#together].
  public void together(Runnable submissions) {
    proposer.together(submissions);
  }

  /// Resends the requests that were sent in a term before `term` and never logged. Called after an
  /// entry of `term` was applied.
  public void reached(long term) {
    for (PendingRequest lost : requests.lostBefore(term)) {
      retry(lost, "the leader changed before the request was committed");
    }
  }

  private void propose(PendingRequest request) {
    proposer.offer(proposal(request));
  }

  private Proposal proposal(PendingRequest request) {
    return new Proposal(
        request.command(),
        request.weight(),
        requests.process(),
        request.number(),
        Proposal.ANY,
        request.isDeferred(),
        new LocalOutcome(request));
  }

  private void retry(PendingRequest request, String why) {
    if (closed || !request.isFromClient()) {
      requests.refuse(request, unavailable(why));
    } else {
      queue.add(request);
    }
  }

  private void run() {
    try {
      while (true) {
        forward(queue.take());
      }
    } catch (InterruptedException e) {
      // The forwarder was closed. `close` rejects the queued requests together with all other
      // pending ones.
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      failure.fail("cannot forward commands to the leader", e);
    }
  }

  /// Waits for a leader and sends `first` to it. Blocking here preserves the order of requests.
  private void forward(PendingRequest first) throws InterruptedException {
    while (!first.response().isDone()) {
      if (leadership.term() != Leadership.NONE) {
        propose(first);
        return;
      }
      MemberRoutes.Leader leader = routes.leader();
      if (leader != null && farBehind.get().join()) {
        collect(first).forEach(request -> requests.refuse(request, unavailable(CATCHING_UP)));
        return;
      }
      if (leader != null) {
        permits = permits.term == leader.term() ? permits : new Permits(leader.term());
        if (permits.immediate.tryAcquire(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
          send(leader, collect(first));
          return;
        }
        continue;
      }
      LockSupport.parkNanos(this, RETRY_DELAY.toNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  private List<PendingRequest> collect(PendingRequest first) {
    List<PendingRequest> batch = new ArrayList<>();
    int bytes = 0;
    @Nullable PendingRequest next = first;
    while (next != null) {
      if (!next.response().isDone()) {
        batch.add(next);
        bytes += next.weight();
      }
      boolean full = batch.size() >= limits.batchCommands() || bytes >= limits.batchBytes();
      next = full ? null : queue.poll();
    }
    return batch;
  }

  private void send(MemberRoutes.Leader leader, List<PendingRequest> batch) {
    piggyback(batch.stream().map(PendingRequest::command).toList(), batch::add);
    boolean isDeferred =
        batch.stream().allMatch(PendingRequest::isDeferred) && permits.deferred.tryAcquire();
    if (isDeferred) {
      permits.immediate.release();
    }
    Semaphore held = isDeferred ? permits.deferred : permits.immediate;
    ProtoWriter out = PeerMessages.beginPropose(cluster, leader.term(), requests.process());
    for (PendingRequest request : batch) {
      if (checkSupported(request, leader)) {
        request.trace().sentTo(leader.node());
        append(out, request, leader.term());
      }
    }
    byte[] message = PeerMessages.endPropose(out, isDeferred, routes.self());
    // The response lists only rejected commands; the others complete when they are applied.
    var _ =
        link.send(leader.address(), PeerLink.Topic.PROPOSE, message, timeout)
            .whenComplete((response, failure) -> {
              held.release();
              if (failure == null) {
                rejected(leader.term(), batch, PeerMessages.readProposed(response));
              } else {
                failed(leader.term(), batch, failure);
              }
            });
  }

  /// Returns whether the leader can read this command. If not, rejects it or schedules a retry.
  private boolean checkSupported(PendingRequest request, MemberRoutes.Leader leader) {
    Problem rejectionReason =
        formats.rejectionReason(request.command(), leader.term(), leader.node());
    if (rejectionReason != null && rejectionReason.kind() == Problem.Kind.UNAVAILABLE) {
      retryLater(request, rejectionReason.detail());
    } else if (rejectionReason != null) {
      requests.refuse(request, rejectionReason);
    }
    return rejectionReason == null;
  }

  /// Adds the request's command to `out`, unless the request was withdrawn. If the command can't be
  /// encoded, the request fails with the same error as it would on the leader.
  private void append(ProtoWriter out, PendingRequest request, long term) {
    int before = out.size();
    try {
      PeerMessages.append(
          out,
          request.number(),
          request.command(),
          routes.deadlines().forLeader(term, request.newCopyDeadline()));
      if (!requests.send(request, term)) {
        out.truncate(before);
      }
    } catch (RuntimeException e) {
      out.truncate(before);
      requests.fail(request, new IllegalStateException("cannot encode the command: " + e, e));
    }
  }

  private void rejected(
      long term, List<PendingRequest> batch, List<PeerMessages.Rejected> rejected) {
    if (rejected.isEmpty()) {
      return;
    }
    Map<Long, PendingRequest> byNumber = new HashMap<>();
    batch.forEach(request -> byNumber.put(request.number(), request));
    for (PeerMessages.Rejected each : rejected) {
      PendingRequest request = byNumber.get(each.number());
      if (request != null && request.unsent(term)) {
        if (each.problem() == null) {
          retryLater(request, each.why());
        } else {
          requests.refuse(request, each.problem());
        }
      }
    }
  }

  private void failed(long term, List<PendingRequest> batch, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    boolean notLogged =
        cause instanceof ProblemException
            || (cause instanceof PeerLinkException lost && !lost.sent());
    for (PendingRequest request : batch) {
      if (notLogged && request.unsent(term)) {
        retryLater(request, String.valueOf(cause.getMessage()));
      }
    }
  }

  /// Retries after a short delay, because an immediate retry would be rejected again.
  private void retryLater(PendingRequest request, String why) {
    CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> retry(request, why));
  }

  /// Stops accepting commands, and waits up to `timeout` for the pending ones to complete.
  public void drain(Duration timeout) {
    closed = true;
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!requests.isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(this, RETRY_DELAY.toNanos());
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    requests.close();
  }

  private static Problem unavailable(String why) {
    return Problem.of(Problem.Kind.UNAVAILABLE, why);
  }

  /// Tracks the outcome of a command that this node proposes for itself.
  private final class LocalOutcome implements Proposal.Listener {
    private final PendingRequest request;
    private volatile long term = Leadership.NONE;

    LocalOutcome(PendingRequest request) {
      this.request = request;
    }

    @Override
    public boolean sent(long term) {
      this.term = term;
      // After a pause of the process, this can run before the request is expired.
      return !request.isLate(System.nanoTime()) && requests.send(request, term);
    }

    @Override
    public void refused(Problem problem) {
      if (problem.kind() == Problem.Kind.INTERNAL) {
        requests.fail(request, new IllegalStateException(problem.detail()));
      } else {
        requests.refuse(request, problem);
      }
    }

    @Override
    public void onRetryableRejection(String why) {
      if (term == Leadership.NONE || request.unsent(term)) {
        if (request.isFromClient() && !closed) {
          retryLater(request, why);
        } else {
          requests.refuse(request, unavailable(why));
        }
      }
    }

    /// Fails a command of the scheduler as soon as its outcome is unknown. Such commands are
    /// idempotent, so the scheduler can resend one instead of waiting.
    @Override
    public void ended() {
      if (!request.isFromClient() && !request.response().isDone()) {
        requests.refuse(request, unavailable("this node lost leadership; the outcome is unknown"));
      }
    }
  }
}
