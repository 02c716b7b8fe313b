package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.notification.StallText;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reports whether jobs are healthy and on time, from this node's store and dispatcher.
public final class JobMonitor {
  private final JobStore.Reader reader;
  private final Supplier<Telemetry.Vitals> vitals;
  private final InstantSource clock;
  private final BooleanSupplier leads;
  private final JobLocks jobLocks;
  private final WorkerPresence presence;
  private final BacklogCounter backlog;
  private final CachedValue<Map<JobHealth.Reason, Long>> unhealthyCounts;

  public JobMonitor(
      JobStore.Reader reader,
      Slots slots,
      InstantSource clock,
      Supplier<Telemetry.Vitals> vitals,
      BooleanSupplier leads,
      JobLocks jobLocks,
      WorkerPolls polls) {
    this.reader = reader;
    this.vitals = vitals;
    this.clock = clock;
    this.leads = leads;
    this.jobLocks = jobLocks;
    this.presence = new WorkerPresence(polls, reader);
    this.backlog = new BacklogCounter(reader, slots, clock);
    this.unhealthyCounts =
        new CachedValue<>(
            Duration.ofSeconds(10), clock, () -> reader.health().countNeedingAttention());
  }

  @Nullable JobHealth health(Job job) {
    JobHealth health = JobHealth.of(job);
    if (health == null || health.detail() == null) {
      return health;
    }
    // Only the leader knows whether a due call is in flight. That of a blocked job usually isn't.
    ProgressRules progress =
        new ProgressRules(
            clock.instant(),
            reader.deliveryState() instanceof DeliveryState.Paused,
            leads.getAsBoolean() || health.reason() == JobHealth.Reason.BLOCKED,
            jobLocks,
            reader);
    Stall stall = Objects.requireNonNull(new StallText(progress, presence).current(job));
    return new JobHealth(health.reason(), health.since(), stall.detail(), health.lastSuccess());
  }

  Map<JobHealth.Reason, Long> unhealthyCounts() {
    return unhealthyCounts.now();
  }

  Backlog backlog() {
    return backlog.now();
  }

  Telemetry.Vitals vitals() {
    return vitals.get();
  }
}
