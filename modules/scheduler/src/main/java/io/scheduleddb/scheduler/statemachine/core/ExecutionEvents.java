package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The events that the current command has raised, and their subscribers.
///
/// Subscribers run in the command's transaction, but only where no transition is holding an
/// unwritten copy of a job: after [ExecutionTransitions#end], and after the command. They may end
/// further executions, whose events are published in the same loop.
public final class ExecutionEvents {
  /// An execution has received its outcome.
  ///
  /// @param concluded true if an attempt or a policy decided on this very execution, and false if
  ///   it was dropped by an operation on its job, or skipped together with others
  public record Ended(
      long job,
      Instant due,
      SlotEntry.Cause cause,
      Outcome outcome,
      @Nullable String reason,
      boolean concluded) {

    /// Returns whether the next scheduled time has ended the execution's retries.
    public boolean isSuperseded() {
      return outcome == Outcome.FAILED && StoredReason.of(reason) == StoredReason.RETRIES_ENDED;
    }
  }

  /// The scheduled times of one job that the command has dropped.
  public static final class Drops {
    public Instant first = Instant.MAX;
    public Instant last = Instant.MIN;
    public int count;

    /// Whether the job's incident reports them, because the first counts as a failure.
    public boolean isFailure;
  }

  /// The dropped times by job number, in a deterministic order.
  public final Map<Long, Drops> dropped = new TreeMap<>();

  public final Deque<Ended> ended = new ArrayDeque<>();

  /// The entries that were removed, with or without an outcome. Some may have been restored.
  public final Deque<SlotEntry> removed = new ArrayDeque<>();

  /// The queues and keys in which an execution may be promoted.
  public final Deque<QueuePlacement> freed = new ArrayDeque<>();

  /// The queues in which the log entry may have made a lease possible.
  public final Set<String> offered = new HashSet<>();

  /// The queues in which the log entry has made a ticket ready for a handler that had none.
  public final Set<String> queuesWithFirstTicket = new HashSet<>();

  /// The handlers for which the log entry has made a ticket ready. Only the first needs a query.
  final Set<QueueHandler> readyHandlers = new HashSet<>();

  /// The workers that have sent the commands of the log entry.
  public final Set<Inbox.Message.WorkerActive> activeWorkers = new LinkedHashSet<>();

  private Instant earliestDeadline = Instant.MAX;
  private final List<BiConsumer<Ended, ApplyContext>> subscribers;
  private boolean publishing;

  /// The signals that were raised for dependent jobs, and the step operations that have begun.
  public final Deque<OutcomeSignal> signals = new ArrayDeque<>();

  /// How much more work the log entry may do for dependent jobs and step operations.
  public int workUnits;

  public ExecutionEvents(List<BiConsumer<Ended, ApplyContext>> subscribers, int workUnits) {
    this.subscribers = subscribers;
    this.workUnits = workUnits;
  }

  /// Notes that a recurring job drops a scheduled time, although no user has requested that.
  public void drop(long job, Instant due) {
    Drops drops = dropped.computeIfAbsent(job, _ -> new Drops());
    drops.first = due.isBefore(drops.first) ? due : drops.first;
    drops.last = due.isAfter(drops.last) ? due : drops.last;
    drops.count++;
  }

  /// Returns the earliest time that was passed to [#expiresAt], or [Instant#MAX].
  public Instant earliestDeadline() {
    return earliestDeadline;
  }

  /// Notes that a lease, or the wait for one, ends at `deadline`.
  public void expiresAt(Instant deadline) {
    earliestDeadline = deadline.isBefore(earliestDeadline) ? deadline : earliestDeadline;
  }

  /// Passes the [Ended] events to their subscribers.
  public void publish(ApplyContext context) {
    if (!publishing) {
      publishing = true;
      for (Ended event = ended.poll(); event != null; event = ended.poll()) {
        for (BiConsumer<Ended, ApplyContext> subscriber : subscribers) {
          subscriber.accept(event, context);
        }
      }
      publishing = false;
    }
  }
}
