package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Applies commands to the settings of queues. The dispatcher admits any executions that a change
/// unblocks, a few at a time ([QueueCommand.Proceed]).
public final class QueueTransitions {
  /// The limit per cluster, without [LogFeature#STORAGE_QUOTAS].
  static final int MAX_PER_CLUSTER = 10_000;

  private QueueTransitions() {}

  public static Reply put(QueueCommand.PutQueue put, ApplyContext context) {
    QueueStore.Settings queues = context.writer().queues().settings();
    Queue before = queues.queue(put.queue().name());
    Queue after = put.queue();
    Queue current = Objects.requireNonNullElse(before, Queue.unlimited(after.name()));
    if (put.expected() != null
        && !put.expected().paused(false, null).equals(current.paused(false, null))) {
      return new Reply.Refused(
          Problem.of(
              Problem.Kind.PRECONDITION_FAILED,
              "queue \"" + after.name() + "\" was changed concurrently"));
    }
    if (put.keepsPause()) {
      after = after.paused(current.paused(), current.reason());
    }
    return set(before, after, context);
  }

  public static Reply pause(QueueCommand.PauseQueue pause, ApplyContext context) {
    Queue before = context.writer().queues().settings().queue(pause.name());
    Queue known = Objects.requireNonNullElse(before, Queue.unlimited(pause.name()));
    if (!pause.paused()) {
      // An explicit resume overrides a receiver's `Retry-After`.
      context.writer().queues().settings().hold(pause.name(), null);
      KeyRates.resume(pause.name(), context);
    }
    return set(before, known.paused(pause.paused(), pause.reason()), context);
  }

  private static Reply set(@Nullable Queue before, Queue after, ApplyContext context) {
    QueueStore.Settings queues = context.writer().queues().settings();
    if (before == null
        && !context.has(LogFeature.STORAGE_QUOTAS)
        && queues.count() >= MAX_PER_CLUSTER) {
      return new Reply.Refused(
          Problem.of(
              Problem.Kind.CAPACITY,
              "the limit of " + MAX_PER_CLUSTER + " configured queues is reached"));
    }
    queues.put(after);
    if (before != null && !Objects.equals(before.rate(), after.rate())) {
      queues.nextStart(after.name(), 0);
    }
    if (before != null
        && before.paused()
        && !after.paused()
        && context.has(LogFeature.RESUMABLE_RULES)) {
      // The default group timeout reads from this until when the queue allowed no start.
      long now = TimeUnit.MILLISECONDS.toMicros(context.now().toEpochMilli());
      queues.nextStart(after.name(), Math.max(now, queues.nextStart(after.name())));
    }
    QueueReordering.changed(
        Objects.requireNonNullElse(before, Queue.unlimited(after.name())), context);
    return new Reply.QueueSet(after, before == null);
  }

  /// Throttles a queue, or only a key that [takes turns][Queue#takesTurns]. If several receivers
  /// send `Retry-After`, the latest time wins.
  public static Reply hold(QueueCommand.HoldQueue hold, ApplyContext context) {
    Queue queue = context.queues().settings(hold.queue());
    if (hold.key() != null
        && (queue.rateOf(hold.key()) != null
            || (queue.order().fair() && context.has(LogFeature.RESUMABLE_RULES)))) {
      KeyRates.hold(queue, hold.key(), hold.until(), context);
      return new Reply.Done();
    }
    Instant before = context.writer().queues().settings().heldUntil(hold.queue());
    if (before != null && !hold.until().isAfter(before)) {
      return new Reply.Stale();
    }
    context.writer().queues().settings().hold(hold.queue(), hold.until());
    context.offer(hold.queue());
    return new Reply.Done();
  }

  public static Reply delete(QueueCommand.DeleteQueue delete, ApplyContext context) {
    Queue before = context.queues().settings(delete.name());
    if (!context.writer().queues().settings().remove(delete.name())) {
      return new Reply.Refused(
          Problem.of(Problem.Kind.NOT_FOUND, "queue \"" + delete.name() + "\" has no settings"));
    }
    QueueReordering.changed(before, context);
    return new Reply.Deleted();
  }
}
