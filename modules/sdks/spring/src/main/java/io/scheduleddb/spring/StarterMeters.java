package io.scheduleddb.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Publishes the meters of the handlers and the outbox, if the application has a registry. */
final class StarterMeters implements HandlerDecorator, SmartInitializingSingleton {
  private static final Duration GAUGE_TIME_LIMIT = Duration.ofSeconds(1);

  private final ObjectProvider<MeterRegistry> registries;
  private final ObjectProvider<Outbox> outboxes;
  private final AtomicInteger running = new AtomicInteger();

  StarterMeters(ObjectProvider<MeterRegistry> registries, ObjectProvider<Outbox> outboxes) {
    this.registries = registries;
    this.outboxes = outboxes;
  }

  @Override
  public void afterSingletonsInstantiated() {
    registries.ifUnique(registry -> {
      Gauge.builder("scheduled.db.handlers.running", running, AtomicInteger::get)
          .description("The handlers that are running")
          .register(registry);
      outboxes.ifUnique(outbox -> {
        OutboxProbe probe = new OutboxProbe(outbox);
        gauge("pending", probe, OutboxStatus::pending)
            .description("The operations that have not been sent")
            .register(registry);
        gauge("rejected", probe, OutboxStatus::rejected)
            .description("The operations that the server rejected")
            .register(registry);
        gauge("age", probe, status -> status.oldestPending().toMillis() / 1e3)
            .description("The age of the oldest operation that has not been sent")
            .baseUnit("seconds")
            .register(registry);
      });
    });
  }

  private static Gauge.Builder<OutboxProbe> gauge(
      String name, OutboxProbe probe, ToDoubleFunction<OutboxStatus> value) {
    return Gauge.builder(
            "scheduled.db.outbox." + name,
            probe,
            source -> source.status(GAUGE_TIME_LIMIT).map(value::applyAsDouble).orElse(Double.NaN))
        .strongReference(true);
  }

  @Override
  public WorkHandler decorate(String name, WorkHandler handler) {
    MeterRegistry registry = registries.getIfUnique();
    if (registry == null) {
      return handler;
    }
    Map<HandlerOutcome, Timer> timers = new EnumMap<>(HandlerOutcome.class);
    for (HandlerOutcome outcome : HandlerOutcome.values()) {
      timers.put(outcome, timer(registry, name, outcome.tag()));
    }
    return job -> {
      long start = System.nanoTime();
      boolean isCompleted = false;
      running.incrementAndGet();
      try {
        handler.handle(job);
        isCompleted = true;
      } finally {
        running.decrementAndGet();
        Objects.requireNonNull(timers.get(HandlerOutcome.of(job, isCompleted)))
            .record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
      }
    };
  }

  private static Timer timer(MeterRegistry registry, String handler, String outcome) {
    return Timer.builder("scheduled.db.handler")
        .description("The attempts that this instance has run")
        .tags("handler", handler, "outcome", outcome)
        .register(registry);
  }
}
