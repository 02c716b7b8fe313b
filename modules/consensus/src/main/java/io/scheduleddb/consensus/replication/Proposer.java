package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.Leadership;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Makes entries out of commands, while this node leads. Whatever has come in while the entry
/// before was on its way to the disks of a majority goes into the next one: a lone command leaves
/// at once, and under load an entry carries hundreds, which share the messages to other nodes and
/// the syncs of all logs. The next one leaves while this one is being applied. The thread
/// `proposer` alone takes from the queue, so the order of submission is the order of the log.
public final class Proposer implements AutoCloseable {
  private final ConsensusOptions.Limits limits;
  private final StateMachine stateMachine;
  private final EntryStamper stamper;
  private final CommandAdmission admission;
  private final FatalErrors failure;
  private final Function<ProposalBatch, CompletableFuture<?>> log;

  private final BlockingQueue<Proposal> queue = new LinkedBlockingQueue<>();
  private final AtomicInteger waitingClients = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final Semaphore room;
  private final Semaphore uncommitted = new Semaphore(1);
  private final Thread thread;
  private volatile boolean closed;

  /// @param log appends a batch before it returns; the future ends when the batch is applied, or
  ///   fails when that isn't known, or with [NotAppendedException] when it certainly won't be
  public Proposer(
      ConsensusOptions.Limits limits,
      StateMachine stateMachine,
      EntryStamper stamper,
      CommandAdmission admission,
      FatalErrors failure,
      Function<ProposalBatch, CompletableFuture<?>> log) {
    this.limits = limits;
    this.stateMachine = stateMachine;
    this.stamper = stamper;
    this.admission = admission;
    this.failure = failure;
    this.log = log;
    this.room = new Semaphore(limits.batchesInFlight());
    this.thread = Thread.ofPlatform().name("proposer").daemon().start(this::run);
  }

  /// Takes a command to be logged; tells its fate, refused perhaps before this returns.
  void offer(Proposal proposal) {
    if (closed) {
      proposal.fate().turnedAway("this node stops");
    } else if (proposal.command().isClients() && !reserve(proposal.weight())) {
      proposal.fate().refused(unavailable("too many requests wait to be written"));
    } else {
      queue.add(proposal);
    }
  }

  private boolean reserve(int weight) {
    int commands = waitingClients.incrementAndGet();
    long bytes = waitingBytes.addAndGet(weight);
    boolean fits = commands <= limits.waitingCommands() && bytes <= limits.waitingBytes();
    if (!fits) {
      unreserve(weight);
    }
    return fits;
  }

  private void unreserve(int weight) {
    waitingClients.decrementAndGet();
    waitingBytes.addAndGet(-weight);
  }

  private void run() {
    try {
      while (true) {
        Proposal first = queue.take();
        room.acquire();
        uncommitted.acquire();
        propose(collect(first, stamper.begin()));
      }
    } catch (InterruptedException e) {
      for (Proposal left; (left = queue.poll()) != null; ) {
        left.fate().turnedAway("this node stops");
      }
    } catch (RuntimeException | Error e) {
      failure.fail("commands can't be proposed", e);
    }
  }

  private ProposalBatch collect(Proposal first, ProposalBatch.Builder batch) {
    @Nullable Proposal next = first;
    while (next != null) {
      if (next.command().isClients()) {
        unreserve(next.weight());
      }
      add(batch, next);
      boolean full =
          batch.commands() >= limits.batchCommands() || batch.bytes() >= limits.batchBytes();
      next = full ? null : queue.poll();
    }
    return batch.build();
  }

  private void add(ProposalBatch.Builder batch, Proposal next) {
    long term = batch.term();
    if (term == Leadership.NONE || (next.term() != Proposal.ANY && next.term() != term)) {
      next.fate().turnedAway("this node doesn't lead");
      return;
    }
    Problem objection = admission.objection(next.command(), batch.format(), stateMachine);
    if (objection != null) {
      refuse(next, objection);
      return;
    }
    if (!next.fate().sent(term)) {
      return;
    }
    Command prepared = stateMachine.prepare(next.command());
    try {
      batch.add(prepared, next, limits.commandBytes());
    } catch (ProblemException e) {
      refuse(prepared, next, e.problem());
    } catch (RuntimeException e) {
      refuse(prepared, next, Problem.of(Problem.Kind.INTERNAL, "can't be logged: " + e));
    }
  }

  /// What can't be done now may be possible in a moment: it goes back to where it came from.
  private static void refuse(Proposal proposal, Problem objection) {
    if (objection.kind() == Problem.Kind.UNAVAILABLE) {
      proposal.fate().turnedAway(objection.detail());
    } else {
      proposal.fate().refused(objection);
    }
  }

  private void refuse(Command prepared, Proposal proposal, Problem problem) {
    stateMachine.abandoned(prepared);
    proposal.fate().refused(problem);
  }

  private void propose(ProposalBatch batch) {
    if (batch.content().commands().isEmpty()) {
      uncommitted.release();
      room.release();
      return;
    }
    var _ = batch.committed().thenRun(uncommitted::release);
    var _ = log.apply(batch).whenComplete((done, why) -> ended(batch, why));
  }

  private void ended(ProposalBatch batch, @Nullable Throwable why) {
    batch.commit();
    room.release();
    Throwable cause =
        why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
    if (cause instanceof NotAppendedException) {
      batch.turnAway(stateMachine, String.valueOf(cause.getMessage()));
    } else if (cause != null) {
      batch.abandon(stateMachine);
    }
  }

  /// Takes no more; what waits is turned away.
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private static Problem unavailable(String why) {
    return Problem.of(Problem.Kind.UNAVAILABLE, why);
  }
}
