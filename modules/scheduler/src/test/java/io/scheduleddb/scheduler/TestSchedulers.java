package io.scheduleddb.scheduler;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Supplies the real scheduler to the testkit's simulation.
public final class TestSchedulers implements SchedulerFactory {
  private static final Duration DEFAULT_RETENTION = Duration.ofHours(720);

  private final Duration retention;

  public TestSchedulers() {
    this(DEFAULT_RETENTION);
  }

  private TestSchedulers(Duration retention) {
    this.retention = retention;
  }

  @Override
  public SchedulerFactory withRetention(Duration retention) {
    return new TestSchedulers(retention);
  }

  @Override
  public Starting create(
      Limits limits, JobStore store, InstantSource clock, RandomGenerator random) {
    SchedulerOptions options = options(limits, retention);
    return new Parts(new Scheduler(options, store, Telemetry.Deliveries.NONE, clock, random, null));
  }

  @Override
  public Steps steps(JobStore.Reader store, long job, Instant due) {
    StepRecords records = StepRecords.of(store.notes(), job, due);
    return records == null
        ? new Steps(List.of(), List.of())
        : new Steps(records.steps(), records.openWaits());
  }

  public static SchedulerOptions options(Limits limits) {
    return options(limits, DEFAULT_RETENTION);
  }

  private static SchedulerOptions options(Limits limits, Duration retention) {
    return new SchedulerOptions(
        limits.node(),
        limits.slotGap(),
        limits.calls(),
        limits.callsPerHost(),
        1 << 20,
        limits.buffered(),
        limits.catchUpRate(),
        1_000_000,
        retention,
        DEFAULT_RETENTION,
        SimulationSettings.FENCE,
        new SchedulerOptions.Defaults(
            null, Duration.ofSeconds(30), null, SchedulerOptions.Notifications.NONE),
        EarlyPurge.AUTO,
        AuditSummaries.AUTO,
        "");
  }

  private record Parts(Scheduler scheduler) implements Starting {
    @Override
    public StateMachine stateMachine() {
      return scheduler.stateMachine();
    }

    @Override
    public void measureWith(LongSupplier nanoTime) {
      scheduler.simulateElapsedTime(nanoTime);
    }

    @Override
    public Running connect(
        Replicator log,
        CallSender callSender,
        CallExchange exchange,
        SecretCipher cipher,
        Tracing tracing) {
      return new Process(scheduler.connect(log, callSender, () -> null, tracing, cipher, exchange));
    }
  }

  private record Process(Scheduler.Running scheduler, SlowSearches searches) implements Running {
    Process(Scheduler.Running scheduler) {
      this(scheduler, new SlowSearches());
      scheduler.searchOn(searches);
    }

    @Override
    public Services services() {
      return scheduler.services();
    }

    @Override
    public void onWork(Runnable wake) {
      scheduler.onWork(wake);
    }

    @Override
    public Instant step(Instant now) {
      return searches.step(scheduler, now);
    }

    @Override
    public CompletableFuture<byte[]> respondToDelegate(byte[] message) {
      return scheduler.respondToDelegate(message);
    }

    @Override
    public CompletableFuture<Void> stop() {
      return scheduler.stop();
    }

    @Override
    public CompletableFuture<Void> relinquishGrants() {
      return scheduler.relinquishGrants();
    }
  }
}
