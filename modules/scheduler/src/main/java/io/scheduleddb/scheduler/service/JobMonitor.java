package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.notification.OpenState;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reports whether jobs are healthy and on time, from this node's store and dispatcher.
public final class JobMonitor {
  private final JobStore.Reader reader;
  private final Supplier<Telemetry.Vitals> vitals;
  private final BacklogCounter backlog;
  private final CachedValue<Map<JobHealth.Reason, Long>> unhealthyCounts;

  public JobMonitor(
      JobStore.Reader reader, Slots slots, InstantSource clock, Supplier<Telemetry.Vitals> vitals) {
    this.reader = reader;
    this.vitals = vitals;
    this.backlog = new BacklogCounter(reader, slots, clock);
    this.unhealthyCounts =
        new CachedValue<>(
            Duration.ofSeconds(10), clock, () -> reader.health().countNeedingAttention());
  }

  @Nullable JobHealth health(Job job) {
    return OpenState.currentHealth(job, reader);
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
