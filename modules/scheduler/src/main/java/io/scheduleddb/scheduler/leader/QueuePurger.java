package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Purges the successful executions that are older than their queue's `keep_completed`.
///
/// Each queue is swept in the order of its jobs, up to the first job that is too young. That needs
/// no index of its own, so completing a job costs nothing extra, and a changed setting or a moved
/// job needs no bookkeeping. Queues take turns, one window at a time. Every sweep rereads the old
/// jobs that have to stay, so a queue rests for longer the more of them it has.
public final class QueuePurger implements LeaderTask {
  private static final int WINDOW_ROWS = 500;
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration REST_PER_KEPT_ROW = Duration.ofNanos(200_000);
  private static final Duration REPLY_POLL = Duration.ofMillis(10);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Deque<Sweep> sweeps = new ArrayDeque<>();

  /// When the next sweep of a queue can begin; [Instant#MAX] during a sweep.
  private final Map<String, Instant> restsUntil = new HashMap<>();

  private CompletableFuture<?> reply = CompletableFuture.allOf();
  private Instant listedAt = Instant.MIN;

  /// @param began fixes the cutoff, so that a sweep ends even while new jobs keep expiring
  private record Sweep(
      String queue, Instant began, HistoryCommand.@Nullable Recorded after, long keptRows) {}

  public QueuePurger(JobStore.Reader reader, CommandSender commandSender) {
    this.reader = reader;
    this.commandSender = commandSender;
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    sweeps.clear();
    restsUntil.clear();
    reply = CompletableFuture.allOf();
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (!reply.isDone()) {
      return now.plus(REPLY_POLL);
    }
    if (now.isBefore(listedAt) || !now.isBefore(listedAt.plus(INTERVAL))) {
      beginSweeps(now);
    }
    Sweep sweep = sweeps.poll();
    if (sweep == null) {
      // Without such queues, the steps of the other tasks suffice to notice the first one.
      return restsUntil.isEmpty() ? null : listedAt.plus(INTERVAL);
    }
    purgeWindow(sweep, now);
    return now;
  }

  private void beginSweeps(Instant now) {
    listedAt = now;
    restsUntil.values().removeIf(end -> !end.isAfter(now));
    for (String queue : reader.earlyPurge().queuesWithRetention()) {
      if (restsUntil.putIfAbsent(queue, Instant.MAX) == null) {
        sweeps.add(new Sweep(queue, now, null, 0));
      }
    }
  }

  /// Purges the next window of a queue. If the command fails, the next sweep finds its executions
  /// again.
  private void purgeWindow(Sweep sweep, Instant now) {
    Queue queue = reader.queues().queue(sweep.queue);
    Duration keep = queue == null ? null : queue.keepCompleted();
    EarlyPurgeStore.Scan scan =
        keep == null
            ? new EarlyPurgeStore.Scan(List.of(), null)
            : reader
                .earlyPurge()
                .scanQueue(sweep.queue, sweep.after, sweep.began.minus(keep), now, WINDOW_ROWS);
    if (!scan.executions().isEmpty()) {
      reply = commandSender.submit(new HistoryCommand.PurgeSuccesses(scan.executions()));
    }
    if (scan.last() == null) {
      restsUntil.put(sweep.queue, now.plus(REST_PER_KEPT_ROW.multipliedBy(sweep.keptRows)));
    } else {
      sweeps.add(
          new Sweep(
              sweep.queue,
              sweep.began,
              scan.last(),
              sweep.keptRows + WINDOW_ROWS - scan.executions().size()));
    }
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  @Override
  public boolean isPeriodic() {
    return true;
  }
}
