package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.scheduler.policy.ProgressRules;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Cancels the waiting executions of a queue. Each gets its own command, which locks the job and
/// checks that the execution is still waiting.
record QueueEmptier(
    CommandClient commandClient,
    ProgressRules rules,
    String reason,
    @Nullable Consumer<ExecutionService.Snapshot> preview) {
  /// The commands of a batch are submitted together, so that they share log entries.
  private static final int BATCH = 250;

  private static final int DRY_RUN_BATCH = 2_000;
  private static final int MAX_LEASES_READ = 2_000;

  QueueBacklog.Emptied run(QueueBacklog.Selection selection, BooleanSupplier hasTime) {
    int cancelled = 0;
    int recurring = 0;
    int left = 0;
    QueueBacklog.Position next = selection.before();
    // A lease that is released during the scan returns to a place that the scan may have passed.
    boolean hadHeldLeases = hasHeldLeases(selection.queue());
    do {
      QueueBacklog.Selection rest =
          new QueueBacklog.Selection(selection.queue(), selection.content(), next);
      QueueBacklog.Batch batch =
          commandClient
              .reader()
              .openExecutions()
              .backlog(rest, rules.now(), preview != null ? DRY_RUN_BATCH : BATCH);
      List<QueueBacklog.Item> waiting = batch.items().stream().filter(this::isWaiting).toList();
      List<QueueBacklog.Item> done =
          preview != null ? show(waiting, preview) : cancel(waiting, selection.queue());
      cancelled += done.size();
      recurring += (int) done.stream().filter(QueueBacklog.Item::recurring).count();
      left += waiting.size() - done.size();
      next = batch.next();
    } while (next != null && hasTime.getAsBoolean());
    return new QueueBacklog.Emptied(
        cancelled, recurring, left, next, hadHeldLeases || hasHeldLeases(selection.queue()));
  }

  private boolean hasHeldLeases(String queue) {
    return commandClient.reader().leases().open(queue, MAX_LEASES_READ).stream()
        .anyMatch(StoredLease::mayBeHeld);
  }

  private List<QueueBacklog.Item> show(
      List<QueueBacklog.Item> items, Consumer<ExecutionService.Snapshot> viewer) {
    for (QueueBacklog.Item item : items) {
      var open =
          new ExecutionService.Open(
              item.entry(), rules.of(item.entry(), item.id(), item.status()), 0);
      viewer.accept(OpenExecutionLister.snapshot(item.id(), open, List.of()));
    }
    return items;
  }

  /// The executions of a paused job have left the queue.
  private boolean isWaiting(QueueBacklog.Item item) {
    return rules.of(item.entry(), item.id(), item.status())
            instanceof ExecutionProgress.Waiting waiting
        && waiting.obstacle() != Obstacle.Kind.JOB_PAUSED
        && !commandClient.reader().leases().isSuspended(item.entry());
  }

  /// Returns the executions that were cancelled.
  private List<QueueBacklog.Item> cancel(List<QueueBacklog.Item> items, String queue) {
    List<CompletableFuture<Reply>> replies =
        items.stream().map(item -> propose(item, queue)).toList();
    return IntStream.range(0, items.size())
        .filter(i -> CommandClient.isAccepted(replies.get(i)))
        .mapToObj(items::get)
        .toList();
  }

  private CompletableFuture<Reply> propose(QueueBacklog.Item item, String queue) {
    Command cancel =
        new ManualRunCommand.CancelExecution(
            item.id(), item.entry().due(), reason, List.of(), queue);
    Precondition sameJob = new Precondition.SameJob(item.entry().job(), Precondition.none());
    return commandClient.propose(CommandClient.given(item.id(), sameJob, cancel));
  }
}
