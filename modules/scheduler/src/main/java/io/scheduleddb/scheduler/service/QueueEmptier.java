package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.store.QueueBacklog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Cancels the waiting executions of a queue. Each gets its own command, which locks the job and
/// checks that the execution is still waiting.
record QueueEmptier(
    CommandClient commandClient, ProgressRules rules, String reason, boolean dryRun) {
  /// The commands of a batch are submitted together, so that they share log entries.
  private static final int BATCH = 250;

  private static final int DRY_RUN_BATCH = 2_000;

  QueueBacklog.Emptied run(QueueBacklog.Selection selection, BooleanSupplier hasTime) {
    int cancelled = 0;
    int recurring = 0;
    int left = 0;
    QueueBacklog.Position next = selection.before();
    do {
      QueueBacklog.Selection rest =
          new QueueBacklog.Selection(selection.queue(), selection.handler(), next);
      QueueBacklog.Batch batch =
          commandClient
              .reader()
              .openExecutions()
              .backlog(rest, rules.now(), dryRun ? DRY_RUN_BATCH : BATCH);
      List<QueueBacklog.Item> waiting = batch.items().stream().filter(this::isWaiting).toList();
      List<QueueBacklog.Item> done = dryRun ? waiting : cancel(waiting, selection.queue());
      cancelled += done.size();
      recurring += (int) done.stream().filter(QueueBacklog.Item::recurring).count();
      left += waiting.size() - done.size();
      next = batch.next();
    } while (next != null && hasTime.getAsBoolean());
    return new QueueBacklog.Emptied(cancelled, recurring, left, next);
  }

  /// The executions of a paused job have left the queue.
  private boolean isWaiting(QueueBacklog.Item item) {
    return rules.of(item.entry(), item.id(), item.status())
            instanceof ExecutionProgress.Waiting waiting
        && waiting.obstacle() != ExecutionProgress.Obstacle.JOB_PAUSED
        && !commandClient.reader().leases().isSuspended(item.entry());
  }

  /// Returns the executions that were cancelled.
  private List<QueueBacklog.Item> cancel(List<QueueBacklog.Item> items, String queue) {
    List<CompletableFuture<Reply>> replies =
        items.stream().map(item -> propose(item, queue)).toList();
    return IntStream.range(0, items.size())
        .filter(i -> isAccepted(replies.get(i)))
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

  private static boolean isAccepted(CompletableFuture<Reply> reply) {
    try {
      return CommandClient.await(reply::join) instanceof Reply.Done;
    } catch (ProblemException refusal) {
      Problem.Kind kind = refusal.problem().kind();
      if (kind == Problem.Kind.CONFLICT || kind == Problem.Kind.NOT_FOUND) {
        return false;
      }
      throw refusal;
    }
  }
}
