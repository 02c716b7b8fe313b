package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// The dispatcher's ordered queue of events. Any thread can add a message; only the dispatcher's
/// thread takes them.
///
/// Messages from the state machine are added after the commit and in log order. The dispatcher
/// relies on this to distinguish a new entry from one that it has already read.
public final class Inbox {

  /// An event for the dispatcher.
  public sealed interface Message {
    /// A message for the leader's background tasks.
    sealed interface ForTasks extends Message {}

    /// A message about the entries in the dispatcher's memory, or about their calls.
    sealed interface ForEntries extends Message {}

    /// This node is the leader and has applied all entries of earlier terms. `since` is the time of
    /// the last such entry; anything that is logged after that time is unknown to all earlier
    /// leaders.
    record Leading(long term, Instant since) implements Message {}

    /// This node is not, or is no longer, the leader.
    record Following() implements Message {}

    /// A slot was granted.
    record Granted(Grant grant) implements Message {}

    /// A slot entry was stored.
    ///
    /// @param job the entry's job, or null if it must be read again. Large jobs are omitted,
    ///   because one transaction can advance thousands of them
    record Added(SlotEntry entry, @Nullable Job job) implements Message {
      private static final int MAX_JOB_CHARACTERS = 4_096;

      public static Added of(SlotEntry entry, Job job) {
        return new Added(entry, job.spec().length() > MAX_JOB_CHARACTERS ? null : job);
      }
    }

    /// A slot entry was removed, because its result was recorded or its attempt is no longer
    /// needed.
    record Removed(SlotEntry entry) implements ForEntries {}

    /// The state or spec of an entry's job has changed, and the entry remains.
    record Changed(SlotEntry entry) implements ForEntries {}

    /// A command that locked a job has been applied, or is known never to be applied, so the lock
    /// can be released. This message follows the messages for the command's effects. If it came
    /// first, the dispatcher could start an entry that the command had removed.
    record Settled(Command command) implements ForEntries {}

    /// The log has applied a command that skips, defers, queues or claims an entry. This message
    /// follows the messages for the command's effects.
    record Decided(SlotEntry entry) implements ForEntries {}

    /// A dispatcher command that was sent in `term` could not be logged.
    record Unsent(Command command, long term) implements Message {}

    /// A dispatcher command can never be logged, which indicates a bug.
    record Broken(Command command, Throwable failure) implements Message {}

    /// Rows were purged. `all` is true if the purge reached its limit, so more rows may remain.
    record Purged(int rows, boolean all) implements ForTasks {}

    /// A purge has kept expired executions, of which `last` has ended last.
    record Kept(HistoryCommand.Recorded last) implements ForTasks {}

    /// A request for `jobs` new jobs has reached the `max_jobs` of a namespace or, if that is null,
    /// the limit of the cluster.
    ///
    /// @param mayOverdraw whether they may exceed the limit, as children do
    record RoomWanted(@Nullable NamespaceName namespace, int jobs, boolean mayOverdraw)
        implements ForTasks {}

    /// An execution needs more than the `max_bytes` of its namespace.
    record BytesOverdrawn(NamespaceName namespace) implements ForTasks {}

    /// The settings of a namespace have changed.
    record NamespacesChanged() implements ForEntries {}

    /// Deliveries were paused or resumed.
    record DeliveryStateChanged() implements Message {}

    /// A calendar was stored or deleted.
    record CalendarsChanged(String name) implements ForTasks {}

    /// Individual jobs were marked for rescheduling because of a calendar change.
    record JobsBehind() implements ForTasks {}

    /// The log has settled a command of the `JobUpgrader`.
    record JobsUpgraded() implements ForTasks {}

    /// The log has settled a command of the `CalendarRescheduler`.
    record Rescheduled(Command command, Reply reply) implements ForTasks {}

    /// A queue has waiting executions, and can start them at `at` or later.
    record Waiting(String queue, Instant at) implements ForTasks {}

    /// Workers can lease from a queue, as of the log time `at`. Every node wakes its pollers.
    ///
    /// @param isNew false if no poll can have been waiting for this work before the log entry
    record WorkReady(String queue, Instant at, boolean isNew) implements ForTasks {}

    /// The write budget was replaced. Every node wakes the pollers that it held back.
    record WriteBudgetSet() implements ForTasks {}

    /// A worker has polled, or has reported on a lease.
    ///
    /// @param handlers the handlers that it offers; null if it hasn't just polled
    record WorkerActive(String queue, @Nullable String worker, @Nullable List<String> handlers)
        implements ForTasks {}

    /// A lease has failed or expired. The leader logs this as it does for a call.
    record LeaseFailed(Job job, SlotEntry entry, Attempt attempt, Verdict verdict)
        implements Message {}

    /// A lease, or an execution's wait for a worker, ends at `at`.
    ///
    /// @param loggedAt the time of the log entry that set the deadline
    record LeaseDeadline(Instant at, Instant loggedAt) implements ForTasks {}

    /// A job was paused and resumes automatically at `until`.
    record Paused(Instant until) implements ForTasks {}

    /// A user has cancelled an execution whose call may be in flight.
    record AbortCall(SlotEntry entry, String reason) implements Message {}

    /// The dispatcher has paused a job for `reason`.
    record PausedFor(JobId job, @Nullable String reason) implements Message {}

    /// Outcomes are waiting to be passed to dependent jobs.
    record SignalsWait() implements ForTasks {}

    /// The log has applied a command of the `DependentUnblocker`.
    record SignalsPassed() implements ForTasks {}

    /// Notifications are waiting to be sent.
    record NotificationsPending() implements ForTasks {}

    /// The call for the execution at `due` has started, and the job has since advanced to its next
    /// due time, or has no further execution.
    record Advanced(long job, Instant due) implements ForEntries {}

    /// A call ended.
    ///
    /// @param sent whether a byte of the request may have been sent
    /// @param node the delegate that made the call, or null if this node did
    record Ended(InFlightAttempt flight, Attempt.Result result, boolean sent, @Nullable String node)
        implements ForEntries {}

    /// The leader lost contact with the delegate of a call. The delegate may have made the call,
    /// but can no longer start it.
    record Lost(InFlightAttempt flight) implements ForEntries {}

    /// The request of a call was written at `at`. See [InFlightAttempt#reportsSending].
    record Sent(InFlightAttempt flight, Instant at) implements ForEntries {}

    /// A call was not made, for example because the fence had closed by the time that the
    /// connection was established.
    record Withheld(InFlightAttempt flight) implements ForEntries {}

    /// The grants were relinquished.
    record GrantsRelinquished() implements Message {}

    /// No new call may start.
    record Stop() implements Message {}

    /// The grants must be relinquished, even if calls are in flight.
    record GiveBack() implements Message {}
  }

  private final ConcurrentLinkedQueue<Message> messages = new ConcurrentLinkedQueue<>();
  private volatile Runnable wake = () -> {};

  /// Sets the callback for new messages, which must be fast and thread-safe.
  public void onMessage(Runnable wake) {
    this.wake = wake;
  }

  public void put(Message message) {
    messages.add(message);
    wake.run();
  }

  public void putAll(List<Message> effects) {
    if (!effects.isEmpty()) {
      messages.addAll(effects);
      wake.run();
    }
  }

  public @Nullable Message poll() {
    return messages.poll();
  }
}
