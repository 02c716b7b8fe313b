package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// What has happened that the dispatcher must know, in order. Any thread puts, the dispatcher's
/// takes.
///
/// Messages that applying the log causes are put after the commit and in log order: the dispatcher
/// relies on it to tell an entry that it knows already from a new one.
public final class Inbox {

  /// One thing that has happened.
  public sealed interface Message {
    /// This node leads, and has applied all of earlier terms. `since` is the time of the last of
    /// it: what was logged later isn't known to any earlier leader.
    record Leading(long term, Instant since) implements Message {}

    /// This node doesn't lead (any more).
    record Following() implements Message {}

    /// A slot was granted.
    record Granted(Grant grant) implements Message {}

    /// A slot entry was stored.
    ///
    /// @param job of the entry; null when it is to be read again: of large ones, the thousands that
    ///   a transaction may advance would fill the memory
    record Added(SlotEntry entry, @Nullable Job job) implements Message {
      private static final int MOST_CHARACTERS = 4_096;

      public static Added of(SlotEntry entry, Job job) {
        return new Added(entry, job.spec().length() > MOST_CHARACTERS ? null : job);
      }
    }

    /// A slot entry was removed: its attempt is settled, or no longer wanted.
    record Removed(SlotEntry entry) implements Message {}

    /// The state or the spec of the job of a slot entry has changed, and the entry stays.
    record Changed(SlotEntry entry) implements Message {}

    /// A command that took a hold was applied, or never will be: the hold can go. Comes after the
    /// effects of the command, so that an entry which it removed isn't started in between.
    record Settled(Command command) implements Message {}

    /// The log has applied what was to become of an entry in the place of a call. Comes after the
    /// effects of that command.
    record Decided(SlotEntry entry) implements Message {}

    /// A command of the dispatcher's own could not be logged; `term` is the one it was sent in.
    record Unsent(Command command, long term) implements Message {}

    /// A command of the dispatcher's own can't be logged at all: a bug.
    record Broken(Command command, Throwable failure) implements Message {}

    /// So many rows were purged: `all` when that was as many as were asked for, so that more may be
    /// left.
    record Purged(int rows, boolean all) implements Message {}

    /// Something else is set for namespaces.
    record NamespacesChanged() implements Message {}

    /// Deliveries were paused or resumed.
    record DeliveryStateChanged() implements Message {}

    /// A calendar was stored or deleted.
    record CalendarsChanged(String name) implements Message {}

    /// Single jobs may not stand where their calendars have them.
    record JobsBehind() implements Message {}

    /// The log has settled a command of the `CalendarRescheduler`.
    record Rescheduled(Command command, Reply reply) implements Message {}

    /// Somebody waits for a queue that has room for him from `at` on.
    record Waiting(String queue, Instant at) implements Message {}

    /// A job was paused, and goes on by itself at this instant.
    record Paused(Instant until) implements Message {}

    /// The dispatcher has had a job paused, for this reason.
    record PausedFor(JobId job, @Nullable String reason) implements Message {}

    /// Somebody is to be told something.
    record NoticesWait() implements Message {}

    /// An occurrence that started has its successor, or needs none.
    record Advanced(long job, Instant due) implements Message {}

    /// A call ended.
    ///
    /// @param sent whether a byte of its request may have left
    /// @param node the other node that made it; null: this one did
    record Ended(InFlightAttempt flight, Attempt.Result result, boolean sent, @Nullable String node)
        implements Message {}

    /// Another node was to make a call, and isn't heard of any more: it may have done so, and can't
    /// start it any more.
    record Lost(InFlightAttempt flight) implements Message {}

    /// The connection of a call stood at `at`, and its request was written. Told of those alone
    /// whose queue has a rate.
    record Sent(InFlightAttempt flight, Instant at) implements Message {}

    /// A call was not made, because the fence was closed when its connection stood.
    record Withheld(InFlightAttempt flight) implements Message {}

    /// The grants were given back.
    record GrantsReleased() implements Message {}

    /// No new call may start.
    record Stop() implements Message {}

    /// The grants are to be given back, whatever is under way.
    record GiveBack() implements Message {}
  }

  private final ConcurrentLinkedQueue<Message> messages = new ConcurrentLinkedQueue<>();
  private volatile Runnable wake = () -> {};

  /// Sets what to call when a message has come; it must be quick and callable from any thread.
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
