package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.PinnedCommands;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Sends the dispatcher's own commands, and sends again what could not be logged. All of them may
/// be applied twice: the second time they are stale.
public final class CommandSender {
  /// How long to wait before sending again: the log is most likely electing.
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// How long the log is left alone with more of the same.
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /// About an entry of the log.
  private static final int MANY = 1_024;

  private final Replicator replicator;
  private final Inbox inbox;
  private final List<Command> unsent = new ArrayList<>();
  private final Queue<Command.SendNotices> refusedNotices = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unanswered = new AtomicInteger();
  private @Nullable Instant sendAgainAt;
  private long term;
  private boolean granting = true;

  /// Why the last command wasn't logged. There may be thousands at once, for one reason.
  private volatile @Nullable String trouble;

  private int untold;
  private Instant toldAt = Instant.EPOCH;

  public CommandSender(Replicator replicator, Inbox inbox) {
    this.replicator = replicator;
    this.inbox = inbox;
  }

  /// Whether so many commands are on their way that what isn't urgent should wait. More of them
  /// would only wait in the log; and once that takes longer than it may, all are sent again, and
  /// keep it busier still.
  public boolean isBusy() {
    return unanswered.get() >= MANY;
  }

  public void send(Command command) {
    long sentIn = term;
    unanswered.incrementAndGet();
    // The answer comes back through the inbox.
    var _ =
        PinnedCommands.submit(replicator, command)
            .whenComplete((reply, failure) -> {
              unanswered.decrementAndGet();
              if (failure instanceof ProblemException refusal) {
                trouble = refusal.problem().detail();
                inbox.put(new Inbox.Message.Unsent(command, sentIn));
              } else if (failure != null) {
                inbox.put(new Inbox.Message.Broken(command, failure));
              } else {
                answered(command, reply);
              }
            });
  }

  /// Returns the next command whose notifications a quota has refused; null if there is none.
  Command.@Nullable SendNotices pollRefusedNotices() {
    return refusedNotices.poll();
  }

  /// Sends something that may as well get lost: it will be sent again.
  public void mention(Command command) {
    var _ = replicator.submit(command);
  }

  private void answered(Command command, Reply reply) {
    switch (command) {
      case Command.PurgeHistory purge when reply instanceof Reply.Done done ->
          inbox.put(new Inbox.Message.Purged(done.count(), done.count() >= purge.limit()));
      case Command.Reckoned reckoned when !(reckoned.command() instanceof Command.Conditional) ->
          answered(reckoned.command(), reply);
      case Command.Conditional(_, _, Command.PauseJob pause) -> answered(pause, reply);
      case Command.Reckoned _, Command.Conditional _, Command.FollowCalendar _ ->
          inbox.put(new Inbox.Message.Rescheduled(command, reply));
      case Command.SkipOccurrences skip -> inbox.put(new Inbox.Message.Decided(skip.entry()));
      case Command.DeferOccurrence defer -> inbox.put(new Inbox.Message.Decided(defer.entry()));
      case Command.LineUp lineUp -> inbox.put(new Inbox.Message.Decided(lineUp.entry()));
      case Command.AdvanceJob advance ->
          inbox.put(new Inbox.Message.Advanced(advance.job(), advance.due()));
      case Command.PauseJob pause when reply instanceof Reply.Changed ->
          inbox.put(new Inbox.Message.PausedFor(pause.id(), pause.reason()));
      case Command.SendNotices send when reply instanceof Reply.Refused -> {
        refusedNotices.add(send);
        inbox.put(new Inbox.Message.NoticesWait());
      }
      case Command.ReleaseGrants _ -> inbox.put(new Inbox.Message.GrantsReleased());
      default -> {}
    }
  }

  /// Keeps a command to be sent again, unless it is of an earlier term: whatever it was to do, the
  /// present one finds and decides anew.
  public void unsent(Command command, long sentIn, Instant now) {
    if (sentIn == term && (granting || !(command instanceof Command.GrantSlot))) {
      unsent.add(command);
      sendAgainAt = now.plus(PAUSE);
    }
  }

  /// Sends again what waits for it; returns when to call again, null when nothing waits.
  ///
  /// A moment that is farther away than it was when it was set comes from a clock that went back.
  public @Nullable Instant sendAgain(Instant now) {
    boolean waits = sendAgainAt != null;
    if (waits && (!now.isBefore(sendAgainAt) || now.plus(PAUSE).isBefore(sendAgainAt))) {
      List<Command> again = List.copyOf(unsent);
      forget();
      // A leader that is shutting down expects the log to refuse commands during the transfer.
      if (granting) {
        tell(again.size(), now);
      }
      again.forEach(this::send);
    }
    return sendAgainAt;
  }

  private void tell(int more, Instant now) {
    untold += more;
    if (now.isBefore(toldAt) || !now.isBefore(toldAt.plus(SILENCE))) {
      Event.of("commands-sent-again")
          .with("count", untold)
          .with("reason", trouble)
          .warn("the log didn't take what the scheduler had decided");
      toldAt = now;
      untold = 0;
    }
  }

  /// Everything sent from here on is sent in `term`.
  public void begin(long term) {
    this.term = term;
  }

  /// From here on no grant is sent again: this node stops, and one that came into the log after all
  /// were given back would stay there.
  public void grantNoMore() {
    granting = false;
    unsent.removeIf(Command.GrantSlot.class::isInstance);
  }

  public void forget() {
    unsent.clear();
    sendAgainAt = null;
  }
}
