package io.scheduleddb.web.lease;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.QueueDemand;
import io.scheduleddb.api.store.QueueStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains why the executions of a queue wait.
///
/// @param pollers the workers that have polled recently, with all their handlers
/// @param holders the workers that hold leases, with only the handlers of those leases
/// @param absence the warning for an unknown queue; null if the queue is known
public record QueueDiagnosis(
    QueueService.Details details,
    QueueService.Constraints constraints,
    List<WorkerStatus> pollers,
    List<WorkerStatus> holders,
    @Nullable String absence,
    Instant now) {
  private static final List<String> OF_EMPTY_QUEUES =
      List.of("unknown_queue", "deliveries_paused", "storage_hold");

  /// @param waiting 0 if the obstacle concerns the whole queue
  private record Finding(String code, String text, @Nullable String handler, int waiting) {
    Finding(String code, String text) {
      this(code, text, null, 0);
    }
  }

  /// Writes the members `handlers` and `obstacles`.
  public void write(JsonBuffer out) {
    out.name("handlers").open('[');
    Map<String, Integer> byName = new TreeMap<>();
    constraints
        .demand()
        .byHandler()
        .forEach((handler, waiting) ->
            byName.merge(ResumableHandlers.plain(handler), waiting, Integer::sum));
    byName.forEach((handler, waiting) -> {
      out.open('{').name("handler").text(handler).name("waiting").number(waiting);
      out.name("workers")
          .number(offering(handler).map(WorkerStatus::name).distinct().count())
          .close('}');
    });
    out.close(']').name("obstacles").open('[');
    for (Finding obstacle : findings()) {
      out.open('{').name("code").text(obstacle.code).name("text").text(obstacle.text);
      out.maybeText("handler", obstacle.handler);
      if (obstacle.waiting > 0) {
        out.name("waiting").number(obstacle.waiting);
      }
      out.close('}');
    }
    out.close(']');
  }

  private List<Finding> findings() {
    List<Finding> all = new ArrayList<>();
    if (absence != null) {
      all.add(new Finding("unknown_queue", "The " + absence));
    }
    constraints
        .obstacles()
        .forEach(each -> Optional.ofNullable(render(each, all.isEmpty())).ifPresent(all::add));
    if (details.load().waiting() == 0) {
      // Executions that become due while the cluster holds them don't reach their queue.
      all.removeIf(each -> !OF_EMPTY_QUEUES.contains(each.code));
      return all;
    }
    boolean isLimited = !all.isEmpty();
    QueueDemand demand = constraints.demand();
    demand
        .byHandler()
        .forEach((offered, waiting) -> {
          String handler = ResumableHandlers.plain(offered);
          boolean hasSteps = ResumableHandlers.isMarked(offered);
          String start =
              jobsWait(waiting)
                  + (hasSteps ? " to be resumed by" : " for")
                  + " the handler \""
                  + handler
                  + "\", ";
          if (offering(offered).findAny().isEmpty() && !constraints.hasBusyWorker().test(offered)) {
            all.add(
                new Finding(
                    "no_worker",
                    start + "which no worker offers" + (hasSteps ? " with support for steps" : ""),
                    handler,
                    waiting));
          } else if (!isLimited && demand.isReady(offered)) {
            all.add(
                new Finding("workers_busy", start + describeWorkers(offered), handler, waiting));
          }
        });
    if (demand.behindKeys() > 0) {
      String what =
          hasTurns(details.queue())
              ? " for the turn or the limits of a concurrency key"
              : " for earlier jobs with the same concurrency key";
      // The numbers of the handlers include these jobs.
      String subject =
          all.stream().anyMatch(each -> each.handler != null)
              ? "Among the waiting jobs, "
                  + jobsWait(demand.behindKeys())
                      .toLowerCase(Locale.ROOT)
                      .replaceFirst("jobs?", "also")
              : jobsWait(demand.behindKeys());
      all.add(new Finding("keys", subject + what, null, demand.behindKeys()));
    }
    all.sort(
        Comparator.comparing(each ->
            !List.of("deliveries_paused", "storage_hold", "paused", "no_worker")
                .contains(each.code)));
    return all;
  }

  /// Returns null for a rate limit that isn't the first obstacle, and for those of one execution.
  private @Nullable Finding render(Obstacle obstacle, boolean isFirst) {
    return switch (obstacle) {
      case Obstacle.DeliveriesPaused _ ->
          new Finding("deliveries_paused", "Deliveries are paused in the whole cluster");
      case Obstacle.DiskFull _ ->
          new Finding(
              "storage_hold",
              "Executions are held in the whole cluster, because a disk is nearly full");
      case Obstacle.QueuePaused(Queue queue) ->
          new Finding(
              "paused",
              jobsWait(details.load().waiting())
                  + " because the queue is paused"
                  + (queue.reason() == null ? "" : ": " + queue.reason()));
      case Obstacle.Throttled(_, Instant until) ->
          new Finding(
              "held",
              "A reported rate limit holds the queue for another "
                  + DurationText.rounded(Duration.between(now, until)));
      case Obstacle.ConcurrencyReached(Queue queue) ->
          new Finding(
              "concurrency",
              "The queue has reached its concurrency limit of " + queue.concurrency());
      case Obstacle.QuotaReached _ ->
          new Finding("quota", "The namespace has reached its quota for concurrency or calls");
      case Obstacle.RateReached(_, Queue.Rate rate) when isFirst ->
          new Finding(
              "rate",
              "The queue has reached its rate limit of "
                  + rate.starts()
                  + " "
                  + DurationText.per(rate.period()));
      case Obstacle.RateReached _,
          Obstacle.Predecessors _,
          Obstacle.JobPaused _,
          Obstacle.EarlierExecution _,
          Obstacle.UniqueKey _,
          Obstacle.Key _,
          Obstacle.Worker _,
          Obstacle.Turn _,
          Obstacle.Capacity _ ->
          null;
    };
  }

  private String describeWorkers(String handler) {
    Optional<Instant> lastSeen =
        offering(handler).map(WorkerStatus::lastSeen).max(Comparator.naturalOrder());
    if (lastSeen.isEmpty()) {
      return "which no worker has polled for in the last minute; some workers are busy";
    }
    return offering(handler).anyMatch(worker -> isAmong(holders, worker))
        ? "whose workers are busy"
        : "which a worker last polled for "
            + DurationText.rounded(Duration.between(lastSeen.get(), now).abs())
            + " ago";
  }

  private Stream<WorkerStatus> offering(String handler) {
    return Stream.concat(pollers.stream(), holders.stream())
        .filter(worker -> worker.handlers().contains(handler));
  }

  private static boolean isAmong(List<WorkerStatus> workers, WorkerStatus worker) {
    return workers.stream().anyMatch(each -> each.name().equals(worker.name()));
  }

  private static boolean hasTurns(Queue queue) {
    return queue.takesTurns(null)
        || queue.keyOverrides().byKey().keySet().stream().anyMatch(queue::takesTurns);
  }

  private static String jobsWait(int count) {
    String start = count >= QueueStore.Load.MOST ? "At least " : "";
    return count == 1 ? "1 job waits" : String.format(Locale.ROOT, "%s%,d jobs wait", start, count);
  }
}
