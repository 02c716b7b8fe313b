package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the dispatcher's commands to the log, and resends those that could not be logged. Each
/// command may be applied twice; the second time, it is stale and has no effect.
public final class CommandSender {
  /// The delay before resending. The most likely cause of a failure is an election in progress.
  private static final Duration RESEND_DELAY = Duration.ofMillis(100);

  /// The minimum time between two warnings about resent commands.
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

  /// The number of commands in flight at which the log counts as busy. It is roughly the number
  /// that fit into one log entry.
  private static final int BUSY_THRESHOLD = 1_024;

  /// The number of commands in flight at which no more calls start.
  private static final int SATURATED_THRESHOLD = 2 * BUSY_THRESHOLD;

  /// With more commands in flight, they share log entries anyway.
  private static final int QUIET_THRESHOLD = 8;

  /// The number of unlogged notifications at which further ones wait. Each can take 40 KB.
  private static final int MAX_NOTIFICATIONS = 256;

  private final Replicator replicator;
  private final Inbox inbox;
  private final Function<Command, CompletableFuture<Reply>> whenQuiet;
  private final List<Command> unsent = new ArrayList<>();
  private final Queue<NotificationCommand.SendNotifications> refusedNotifications =
      new ConcurrentLinkedQueue<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger notificationsInFlight = new AtomicInteger();
  private @Nullable Instant sendAgainAt;
  private long term;
  private boolean granting = true;

  /// Why the last command wasn't logged. Thousands can fail at once for the same reason.
  private volatile @Nullable String lastFailure;

  private int unreported;
  private Instant reportedAt = Instant.EPOCH;

  /// @param whenQuiet submits a command while few others are in flight
  public CommandSender(
      Replicator replicator, Inbox inbox, Function<Command, CompletableFuture<Reply>> whenQuiet) {
    this.whenQuiet = whenQuiet;
    this.replicator = replicator;
    this.inbox = inbox;
  }

  /// Returns whether so many commands are in flight that non-urgent work should wait. More commands
  /// would only queue up in the log, time out and be resent, which adds to the load.
  public boolean isBusy() {
    return inFlight.get() >= BUSY_THRESHOLD;
  }

  /// Returns whether even on-time entries must wait. Their commands share the log's queue with
  /// those of clients, which would otherwise time out behind them on an overloaded node.
  public boolean isSaturated() {
    return inFlight.get() >= SATURATED_THRESHOLD;
  }

  /// Returns whether the log keeps up with notifications. Other commands never delay them.
  boolean hasRoomForNotifications() {
    return notificationsInFlight.get()
            + unsent.stream().mapToInt(CommandSender::notifications).sum()
        < MAX_NOTIFICATIONS;
  }

  private static int notifications(Command command) {
    return command instanceof NotificationCommand.SendNotifications send
        ? Math.max(1, send.jobs().size())
        : 0;
  }

  public void send(Command command) {
    notificationsInFlight.addAndGet(notifications(command));
    long sentIn = term;
    boolean isQuiet = inFlight.incrementAndGet() <= QUIET_THRESHOLD;
    // The reply arrives through the inbox.
    var _ =
        (isQuiet ? whenQuiet.apply(command) : replicator.submit(command))
            .whenComplete((reply, failure) -> {
              inFlight.decrementAndGet();
              notificationsInFlight.addAndGet(-notifications(command));
              if (failure instanceof ProblemException refusal) {
                lastFailure = refusal.problem().detail();
                inbox.put(new Inbox.Message.Unsent(command, sentIn));
              } else if (failure != null) {
                inbox.put(new Inbox.Message.Broken(command, failure));
              } else {
                replied(command, reply);
              }
            });
  }

  /// Returns the next `SendNotifications` command that was refused because of a quota, or null if
  /// there is none.
  NotificationCommand.@Nullable SendNotifications pollRefusedNotifications() {
    return refusedNotifications.poll();
  }

  /// Sends a command without resending it on failure. Use this for commands that are optional or
  /// that the caller repeats anyway.
  public void sendOnce(Command command) {
    var _ = replicator.submit(command);
  }

  /// Like [#sendOnce], and returns the reply.
  public CompletableFuture<Reply> submit(Command command) {
    return replicator.submit(command);
  }

  private void replied(Command command, Reply reply) {
    switch (command.unwrapped()) {
      case HistoryCommand.PurgeHistory purge when reply instanceof Reply.Purged(int rows) ->
          inbox.put(new Inbox.Message.Purged(rows, rows >= purge.limit()));
      case CalendarCommand.RescheduleJob _, CalendarCommand.FollowCalendar _ ->
          inbox.put(new Inbox.Message.Rescheduled(command, reply));
      case ExecutionCommand.SkipExecutions skip ->
          inbox.put(new Inbox.Message.Decided(skip.entry()));
      case ExecutionCommand.DeferExecution defer ->
          inbox.put(new Inbox.Message.Decided(defer.entry()));
      case SlotCommand.ClaimCall claim -> inbox.put(new Inbox.Message.Decided(claim.entry()));
      case QueueCommand.Enqueue enqueue -> inbox.put(new Inbox.Message.Decided(enqueue.entry()));
      case ExecutionCommand.AdvanceJob advance ->
          inbox.put(new Inbox.Message.Advanced(advance.job(), advance.due()));
      case PauseCommand.PauseJob pause when reply instanceof Reply.Changed ->
          inbox.put(new Inbox.Message.PausedFor(pause.id(), pause.reason()));
      case NotificationCommand.SendNotifications send when reply instanceof Reply.Refused -> {
        refusedNotifications.add(send);
        inbox.put(new Inbox.Message.NotificationsPending());
      }
      case DependencyCommand _ -> inbox.put(new Inbox.Message.SignalsPassed());
      case SlotCommand.RelinquishGrants _ -> inbox.put(new Inbox.Message.GrantsRelinquished());
      // The dispatcher learns the effects of the other commands from the state machine.
      case JobCommand _,
          PauseCommand _,
          ManualRunCommand _,
          SlotCommand _,
          ExecutionCommand _,
          QueueCommand _,
          LeaseCommand _,
          CalendarCommand _,
          NamespaceCommand _,
          CredentialCommand _,
          NotificationCommand _,
          IncidentCommand _,
          HistoryCommand _,
          Envelope _ -> {}
    }
  }

  /// Queues a command for resending, unless it is from an earlier term. In that case, the
  /// dispatcher finds the entry in the store again and makes a new decision.
  public void unsent(Command command, long sentIn, Instant now) {
    if (sentIn == term && (granting || !(command instanceof SlotCommand.GrantSlot))) {
      unsent.add(command);
      sendAgainAt = now.plus(RESEND_DELAY);
    }
  }

  /// Resends the queued commands if it is time. Returns when to call again, or null if none are
  /// queued.
  ///
  /// If the resend time is more than [#RESEND_DELAY] in the future, the clock was set back, and the
  /// commands are resent immediately.
  public @Nullable Instant sendAgain(Instant now) {
    boolean waits = sendAgainAt != null;
    if (waits && (!now.isBefore(sendAgainAt) || now.plus(RESEND_DELAY).isBefore(sendAgainAt))) {
      List<Command> again = List.copyOf(unsent);
      forget();
      // A leader that is shutting down expects the log to refuse commands during the transfer.
      if (granting) {
        logResends(again.size(), now);
      }
      again.forEach(this::send);
    }
    return sendAgainAt;
  }

  private void logResends(int more, Instant now) {
    unreported += more;
    if (now.isBefore(reportedAt) || !now.isBefore(reportedAt.plus(WARNING_INTERVAL))) {
      Event.of("commands-sent-again")
          .with("count", unreported)
          .with("reason", lastFailure)
          .warn("the log did not accept the scheduler's commands; resending them");
      reportedAt = now;
      unreported = 0;
    }
  }

  /// Sets the term of the commands that are sent from now on.
  public void begin(long term) {
    this.term = term;
  }

  /// Stops resending grants because this node is shutting down. A grant that was logged after
  /// `RelinquishGrants` would never be relinquished.
  public void stopGranting() {
    granting = false;
    unsent.removeIf(SlotCommand.GrantSlot.class::isInstance);
  }

  public void forget() {
    unsent.clear();
    sendAgainAt = null;
  }
}
