package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.step.ResumableHandlers;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/// Describes obstacles as the object of "is waiting for".
public final class ObstacleText {
  private static final int MAX_NAMES = 10;

  private ObstacleText() {}

  /// Describes the first obstacle. A worker isn't blamed alone if a limit may be the cause.
  public static String of(List<Obstacle> obstacles) {
    return obstacles.getFirst() instanceof Obstacle.Worker worker
            && obstacles.getLast() instanceof Obstacle.Turn turn
        ? of(worker) + ", or for the limits of " + name(turn.queue())
        : of(obstacles.getFirst());
  }

  public static String of(Obstacle obstacle) {
    return switch (obstacle) {
      case Obstacle.Predecessors(List<String> names) -> names(names);
      case Obstacle.JobPaused(boolean isParent) ->
          (isParent ? "its parent" : "the job") + " to be resumed";
      case Obstacle.EarlierExecution _ -> "an earlier execution to end";
      case Obstacle.UniqueKey(JobId holder) ->
          "the outcome of job \"" + holder.name() + "\", which held its unique_key";
      case Obstacle.DeliveriesPaused _ -> "deliveries to be resumed";
      case Obstacle.DiskFull _ -> "free disk space";
      case Obstacle.QueuePaused(Queue queue) ->
          name(queue) + ", which is paused" + (queue.reason() == null ? "" : ": " + queue.reason());
      case Obstacle.Throttled(Queue queue, Instant until) ->
          name(queue) + ", which a receiver or handler has throttled until " + until;
      case Obstacle.ConcurrencyReached(Queue queue) ->
          name(queue) + ", which is at its concurrency limit of " + queue.concurrency();
      case Obstacle.RateReached(Queue queue, Queue.Rate rate) -> withRate(queue, rate);
      case Obstacle.QuotaReached(NamespaceName namespace, String field) ->
          "namespace \"%s\", which is at its %s quota".formatted(namespace, field);
      case Obstacle.Key(String key) -> key == null ? "its turn" : "concurrency_key \"" + key + "\"";
      case Obstacle.Worker(QueueTicket ticket) ->
          "a worker with the handler \"" + ResumableHandlers.plain(ticket.handler()) + "\"";
      case Obstacle.Turn(Queue queue) ->
          queue.rate() == null ? name(queue) : withRate(queue, queue.rate());
      case Obstacle.Capacity(boolean hasQuota) ->
          "capacity to start" + (hasQuota ? ", which the quota of its namespace limits" : "");
    };
  }

  /// Lists the first names of jobs.
  public static String names(List<String> names) {
    String shown = names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
    int more = names.size() - MAX_NAMES;
    return more > 0 ? shown + " and " + more + " more" : shown;
  }

  private static String withRate(Queue queue, Queue.Rate rate) {
    return "%s, which has a rate limit of %d %s"
        .formatted(name(queue), rate.starts(), DurationText.per(rate.period()));
  }

  private static String name(Queue queue) {
    String name = NamespaceName.local(queue.name());
    return name.isEmpty() ? "its turn" : "queue \"" + name + "\"";
  }
}
