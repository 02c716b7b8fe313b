package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.PauseEnd;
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
public final class PauseTimer {
  private static final int BATCH_SIZE = 1_000;

  /// How soon to check again while the log hasn't applied the last commands.
  private static final Duration APPLY_POLL = Duration.ofMillis(50);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Set<PauseEnd> sent = new HashSet<>();
  private Instant next = Instant.MIN;

  public PauseTimer(JobStore.Reader reader, CommandSender commandSender) {
    this.reader = reader;
    this.commandSender = commandSender;
  }

  /// Starts a new epoch. Commands that were sent earlier may have been lost.
  public void lead() {
    sent.clear();
    next = Instant.MIN;
  }

  /// Notes that a job was paused until `until`.
  public void paused(Instant until) {
    next = until.isBefore(next) ? until : next;
  }

  /// Ends the pauses that have expired at `now`. Returns when to call again, or null if no timed
  /// pause remains.
  public @Nullable Instant step(Instant now) {
    if (now.isBefore(next)) {
      return next;
    }
    List<PauseEnd> first = reader.pauseEnds(BATCH_SIZE);
    List<PauseEnd> over = first.stream().filter(end -> !end.until().isAfter(now)).toList();
    for (PauseEnd end : over) {
      if (sent.add(end)) {
        commandSender.send(new PauseCommand.EndPause(end.job(), end.until(), null, null));
      }
    }
    sent.retainAll(Set.copyOf(over));
    next =
        over.isEmpty()
            ? first.isEmpty() ? Instant.MAX : first.getFirst().until()
            : now.plus(APPLY_POLL);
    return next.equals(Instant.MAX) ? null : next;
  }
}
