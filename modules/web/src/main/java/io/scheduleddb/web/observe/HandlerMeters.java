package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Counter;
import io.helidon.metrics.api.Tag;
import io.helidon.metrics.api.Timer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/// The metrics of each queue and handler. Users choose these names, so their number is limited, and
/// further ones are counted as [HandlerKey#OTHER]. Thread-safe.
final class HandlerMeters {
  private static final int MAX_HANDLERS = 100;

  /// At the limit, a handler that has been idle for this long makes room for a new one.
  private static final Duration MAX_IDLE = Duration.ofHours(1);

  private static final double[] BOUNDS_MILLIS = {
    10, 50, 250, 1000, 5000, 15_000, 60_000, 300_000, 1_800_000
  };

  private final MeterFactory meterFactory;
  private final Series other;

  /// In the order of their last attempts.
  private final SequencedMap<HandlerKey, Series> handlers = new LinkedHashMap<>(16, 0.75f, true);

  private static final class Series {
    private final Counter failures;
    private final Timer duration;
    private final Timer queueWait;
    private Instant lastAttempt = Instant.MIN;

    Series(MeterFactory meterFactory, HandlerKey key) {
      List<Tag> tags =
          List.of(Tag.create("queue", key.queue()), Tag.create("handler", key.handler()));
      failures =
          meterFactory
              .registry()
              .getOrCreate(
                  Counter.builder("scheduled_db_handler_failures")
                      .description("Failed attempts, by queue and handler")
                      .tags(tags));
      duration =
          meterFactory.timer(
              "scheduled_db_handler_duration_seconds",
              "Duration of attempts, by queue and handler",
              tags,
              BOUNDS_MILLIS);
      queueWait =
          meterFactory.timer(
              "scheduled_db_handler_queue_wait_seconds",
              "Time that attempts waited in their queue, by queue and handler",
              tags,
              BOUNDS_MILLIS);
    }
  }

  HandlerMeters(MeterFactory meterFactory) {
    this.meterFactory = meterFactory;
    other = new Series(meterFactory, HandlerKey.OTHER);
  }

  synchronized void count(HandlerKey key, Attempt attempt) {
    Attempt.Result result = attempt.result();
    Series known = handlers.get(key);
    Series series = known == null ? add(key, result.endedAt()) : known;
    series.lastAttempt = result.endedAt();
    series.duration.record(result.responseTime());
    series.queueWait.record(attempt.waited());
    if (result.errorType() != null) {
      series.failures.increment();
    }
  }

  private Series add(HandlerKey key, Instant now) {
    if (handlers.size() == MAX_HANDLERS) {
      Series idle = Objects.requireNonNull(handlers.firstEntry()).getValue();
      if (idle.lastAttempt.isAfter(now.minus(MAX_IDLE))) {
        return other;
      }
      handlers.pollFirstEntry();
      List.of(idle.failures, idle.duration, idle.queueWait)
          .forEach(meterFactory.registry()::remove);
    }
    Series series = new Series(meterFactory, key);
    handlers.put(key, series);
    return series;
  }
}
