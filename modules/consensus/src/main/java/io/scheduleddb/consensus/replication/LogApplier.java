package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.consensus.codec.RequestOrigin;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Applies the log in order on the thread `applier`, the only thread that applies entries to the
/// state machine. Entries that are waiting in the queue are applied in one transaction, and their
/// requests complete when it has committed. Steps come from Ratis' updater thread, which blocks
/// when the queue is full, and from the snapshot installer.
public final class LogApplier implements AutoCloseable {
  /// The capacity of the queue. A transaction takes at most half of it.
  private static final int QUEUED_STEPS = 64;

  /// The maximum total size of the entries that are queued or being applied. It equals the maximum
  /// size of one entry. The limit is needed because decoded entries take several times as much
  /// memory, and a node that is catching up can have a thousand entries pending.
  private static final int QUEUED_BYTES = ConsensusOptions.ENTRY_BYTES;

  private static final int TRANSACTION_ENTRIES = 32;
  private static final int TRANSACTION_COMMANDS = 4_096;

  private final StateMachine stateMachine;
  private final Telemetry.Log telemetry;
  private final FatalErrors failure;
  private final Checkpoints checkpoints;
  private final PendingRequests requests;
  private final ReplicaCheck replicaCheck;

  private final BlockingQueue<Step> steps = new ArrayBlockingQueue<>(QUEUED_STEPS);
  private final Semaphore bytePermits = new Semaphore(QUEUED_BYTES);
  private final Queue<Reader> readers = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile LogPosition applied;
  private volatile LongConsumer termReached = _ -> {};
  private volatile Runnable urgentEffects = () -> {};
  private volatile Consumer<Command> compensate = _ -> {};
  private volatile boolean closed;

  /// A unit of work for the applier thread.
  public sealed interface Step {
    /// A log entry.
    ///
    /// @param origins the requests that its commands belong to
    /// @param batch the original batch if this node proposed it; null otherwise
    /// @param done completed when the entry is applied
    /// @param moves whether the entry must be written to the store now, instead of with the next
    ///   transaction
    record Entry(
        LogEntry entry,
        List<RequestOrigin> origins,
        @Nullable ProposalBatch batch,
        int bytes,
        CompletableFuture<?> done,
        boolean moves)
        implements Step {
      /// Returns the number of byte permits that this entry holds.
      private int permits() {
        return Math.min(bytes, QUEUED_BYTES);
      }

      /// Returns whether the content must be checked right after this entry.
      boolean checks() {
        return entry.commands().stream().anyMatch(HistoryCommand.CheckContent.class::isInstance);
      }
    }

    /// An action to run once all earlier steps are applied.
    record Action(Runnable action) implements Step {}
  }

  private record Reader(long index, CompletableFuture<Long> future) {}

  public LogApplier(
      StateMachine stateMachine,
      Telemetry.Log telemetry,
      FatalErrors failure,
      Checkpoints checkpoints,
      PendingRequests requests,
      ReplicaCheck replicaCheck) {
    this.stateMachine = stateMachine;
    this.telemetry = telemetry;
    this.failure = failure;
    this.checkpoints = checkpoints;
    this.requests = requests;
    this.replicaCheck = replicaCheck;
    this.applied = stateMachine.applied();
    this.thread = Thread.ofPlatform().name("applier").daemon().unstarted(this::run);
    thread.start();
  }

  public LogPosition applied() {
    return applied;
  }

  /// Sets the listener that receives the term of the last applied entry after each transaction.
  public void onTerm(LongConsumer listener) {
    termReached = listener;
  }

  /// Sets the listener for transactions that all nodes should repeat immediately.
  public void onUrgentEffects(Runnable listener) {
    urgentEffects = listener;
  }

  /// Adds a step, blocking while the queue is full.
  public void add(Step step) {
    try {
      if (step instanceof Step.Entry entry) {
        bytePermits.acquire(entry.permits());
      }
      steps.put(step);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Completes when all earlier steps are applied. Never completes if the applier fails or is
  /// closed.
  public CompletableFuture<Void> drained() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    add(new Step.Action(() -> drained.complete(null)));
    return drained;
  }

  /// Records that a snapshot advanced the store to `position`. Must be called from a [Step.Action].
  public void jumped(LogPosition position) {
    requests.failSentRequests();
    applied = position;
    release();
    termReached.accept(position.term());
  }

  /// Completes with the applied index once the log is applied up to `index`. A caller that wants to
  /// stop waiting can complete the future itself, and the applier then discards it.
  public CompletableFuture<Long> reached(long index) {
    Reader reader = new Reader(index, new CompletableFuture<>());
    if (applied.index() >= index) {
      return CompletableFuture.completedFuture(applied.index());
    }
    readers.add(reader);
    release();
    return reader.future;
  }

  private void release() {
    long index = applied.index();
    readers.removeIf(
        reader -> reader.future.isDone() || reader.index <= index && reader.future.complete(index));
  }

  private void run() {
    try {
      List<Step> taken = new ArrayList<>();
      while (!closed) {
        taken.add(steps.take());
        steps.drainTo(taken, TRANSACTION_ENTRIES - 1);
        work(taken);
        taken.clear();
      }
    } catch (InterruptedException e) {
      failure.fail("the applier was interrupted", e);
    } catch (RuntimeException | Error e) {
      failure.fail("cannot apply the log after index " + applied.index(), e);
    }
  }

  private void work(List<Step> taken) {
    List<Step.Entry> run = new ArrayList<>();
    int commands = 0;
    for (Step step : taken) {
      switch (step) {
        case Step.Entry entry when entry.entry.position().index() <= applied.index() -> skip(entry);
        case Step.Entry entry -> {
          run.add(entry);
          commands += entry.entry.commands().size();
          boolean checks = entry.checks();
          if (commands >= TRANSACTION_COMMANDS || checks) {
            apply(run);
            commands = 0;
          }
          if (checks) {
            replicaCheck.look(stateMachine.freeze());
          }
        }
        case Step.Action(Runnable action) -> {
          apply(run);
          commands = 0;
          action.run();
        }
      }
    }
    apply(run);
  }

  /// Skips an entry that an installed snapshot already contains.
  private void skip(Step.Entry entry) {
    if (entry.batch != null) {
      entry.batch.abandon(stateMachine);
    }
    entry.done.complete(null);
    bytePermits.release(entry.permits());
  }

  private void apply(List<Step.Entry> run) {
    if (run.isEmpty()) {
      return;
    }
    long start = System.nanoTime();
    List<List<Reply>> replies =
        run.stream().anyMatch(Step.Entry::moves) ? transact(run) : List.of();
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    LogPosition last = run.getLast().entry.position();
    applied = last;
    if (stateMachine.hasUrgentEffects()) {
      urgentEffects.run();
    }
    for (int i = 0; i < replies.size(); i++) {
      respond(run.get(i), replies.get(i), took);
      ProposalBatch batch = run.get(i).batch;
      if (batch != null) {
        batch.ended(stateMachine, run.get(i).entry.commands().size());
      }
    }
    run.forEach(entry -> {
      entry.done.complete(null);
      bytePermits.release(entry.permits());
    });
    release();
    termReached.accept(last.term());
    checkpoints.applied(run.size(), run.stream().mapToLong(Step.Entry::bytes).sum());
    run.clear();
  }

  private void respond(Step.Entry step, List<Reply> replies, Duration took) {
    for (int unclaimed : requests.respond(step.origins, replies, step.entry.position(), took)) {
      Command compensation =
          stateMachine.compensation(step.entry.commands().get(unclaimed), replies.get(unclaimed));
      if (compensation != null) {
        compensate.accept(compensation);
      }
    }
  }

  /// Sets the function that submits a [StateMachine#compensation]. It must not block.
  public void compensateWith(Consumer<Command> submit) {
    compensate = submit;
  }

  private List<List<Reply>> transact(List<Step.Entry> run) {
    List<LogEntry> entries = run.stream().map(Step.Entry::entry).toList();
    int commands = entries.stream().mapToInt(entry -> entry.commands().size()).sum();
    long start = System.nanoTime();
    List<List<Reply>> replies = stateMachine.apply(entries);
    telemetry.applied(entries.size(), commands, Duration.ofNanos(System.nanoTime() - start));
    Invariant.check(replies.size() == entries.size(), "replies for entries", replies.size());
    for (int i = 0; i < replies.size(); i++) {
      boolean fits = replies.get(i).size() == entries.get(i).commands().size();
      Invariant.check(fits, "replies for the commands of entry", entries.get(i).position());
    }
    return replies;
  }

  /// Stops after the current transaction; queued entries are applied after the next startup.
  /// Doesn't interrupt the thread, because that would close the state machine's open files.
  @Override
  public void close() {
    closed = true;
    steps.offer(new Step.Action(() -> {}));
    try {
      thread.join(Duration.ofSeconds(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
