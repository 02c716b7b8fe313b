package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.PauseEnd;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Resumes jobs when their timed pauses end.
///
/// The end times are kept only in the store. This class remembers the earliest one, and reads the
/// store again at that time. Until a pause's `EndPause` command is applied, each read finds the
/// pause again, but the command is sent only once. The command includes the pause's end time, so
/// neither a late command nor a second leader can end a different pause of the same job.
public final class PauseTimer implements LeaderTask {
  private static final int BATCH_SIZE = 256;

  /// How soon to check again while the log hasn't applied the last commands.
  private static final Duration APPLY_POLL = Duration.ofMillis(50);

  /// Replaces it while more pauses have ended than a batch holds.
  private static final Duration BACKLOG_POLL = Duration.ofMillis(10);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Set<PauseEnd> sent = new HashSet<>();
  private Instant next = Instant.MIN;

  public PauseTimer(LeaderContext context) {
    this.reader = context.reader();
    this.commandSender = context.commandSender();
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    sent.clear();
    next = Instant.MIN;
  }

  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    return step(now);
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.Paused(Instant until) && until.isBefore(next)) {
      next = until;
    }
  }

  /// Ends the pauses that have expired at `now`. Returns when to call again, or null if no timed
  /// pause remains.
  @Override
  public @Nullable Instant step(Instant now) {
    if (now.isBefore(next)) {
      return next;
    }
    List<PauseEnd> first = reader.pauseEnds(1);
    List<PauseEnd> over =
        Front.upTo(now, BATCH_SIZE).readInTurn(reader::pauseEnds, PauseEnd::number);
    for (PauseEnd end : over) {
      if (sent.add(end)) {
        commandSender.send(new PauseCommand.EndPause(end.job(), end.until(), null, null));
      }
    }
    sent.retainAll(Set.copyOf(over));
    next =
        over.isEmpty()
            ? first.isEmpty() ? Instant.MAX : first.getFirst().until()
            : now.plus(over.size() < BATCH_SIZE ? APPLY_POLL : BACKLOG_POLL);
    return next.equals(Instant.MAX) ? null : next;
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }
}
