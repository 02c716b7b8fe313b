package io.scheduleddb.web.observe;

import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.QueueService.Details;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The load of each monitored queue.
final class QueueGauges {
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(5);
  private static final int MAX_RETRYING_QUEUES = 100;

  private final DynamicGauges waiting;
  private final DynamicGauges oldest;
  private final DynamicGauges inFlight;
  private final DynamicGauges paused;
  private final DynamicGauges sleeping;
  private final DynamicGauges retrying;
  private volatile @Nullable Retries retries;

  private record Retries(Instant at, Map<String, Integer> byQueue) {}

  QueueGauges(MeterFactory meterFactory) {
    waiting =
        of(
            meterFactory,
            "scheduled_db_queue_waiting",
            "Due executions that are waiting for their queue or concurrency key");
    oldest =
        of(
            meterFactory,
            "scheduled_db_queue_oldest_wait_seconds",
            "How long the oldest execution in a queue has been waiting");
    inFlight =
        of(
            meterFactory,
            "scheduled_db_queue_in_flight",
            "Attempts in flight in a queue with limits");
    sleeping =
        of(
            meterFactory,
            "scheduled_db_queue_sleeping",
            "Executions that wait for a sleep, an event or children");
    retrying =
        of(
            meterFactory,
            "scheduled_db_queue_retrying",
            "Executions that wait for the time of their next attempt");
    paused = of(meterFactory, "scheduled_db_queue_paused", "1 if the queue is paused");
  }

  private static DynamicGauges of(MeterFactory meterFactory, String name, String description) {
    return new DynamicGauges(meterFactory, name, description, "queue");
  }

  /// Updates the gauges from `reading`.
  void show(NodeReading reading) {
    List<Details> queues = reading.queues().items();
    waiting.show(values(queues, shown -> true, shown -> shown.load().waiting()));
    oldest.show(values(queues, shown -> true, shown -> reading.age(shown.load().oldest())));
    inFlight.show(
        values(queues, shown -> shown.queue().isLimited(), shown -> shown.load().inFlight()));
    sleeping.show(values(queues, shown -> true, shown -> shown.load().sleeping()));
    paused.show(values(queues, shown -> true, shown -> shown.queue().paused() ? 1 : 0));
  }

  /// Updates the number of retries. A queue that has nothing else isn't among the monitored ones,
  /// so this adds the queues with the most retries.
  void showRetries(NodeReading reading, ExecutionService executions) {
    Map<String, Integer> counts = retryCounts(executions, reading.at());
    List<Details> queues = reading.queues().items();
    Map<String, Double> shown =
        new HashMap<>(
            values(queues, _ -> true, each -> counts.getOrDefault(each.queue().name(), 0)));
    counts.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(MAX_RETRYING_QUEUES)
        .forEach(each -> shown.put(each.getKey(), each.getValue().doubleValue()));
    retrying.show(shown);
  }

  private Map<String, Integer> retryCounts(ExecutionService executions, Instant now) {
    Retries last = retries;
    if (last == null || now.isBefore(last.at) || !now.isBefore(last.at.plus(COUNT_INTERVAL))) {
      last = new Retries(now, executions.retryCounts(null).byQueue());
      retries = last;
    }
    return last.byQueue;
  }

  private static Map<String, Double> values(
      List<Details> queues, Predicate<Details> which, ToDoubleFunction<Details> value) {
    return queues.stream()
        .filter(which)
        .collect(Collectors.toMap(shown -> shown.queue().name(), value::applyAsDouble));
  }
}
