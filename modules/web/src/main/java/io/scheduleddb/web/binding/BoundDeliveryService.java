package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.DeliveryService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [DeliveryService] for a key that is restricted to some jobs or must not see their headers.
record BoundDeliveryService(BoundJobs jobs, DeliveryService all) implements DeliveryService {
  @Override
  public Job retryNow(
      JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key, Precondition expected) {
    return jobs.shown(all.retryNow(id, keepsSleeps, key, jobs.require(id, expected)));
  }

  @Override
  public void retryExecutions(JobId id, List<Instant> dues, Precondition expected) {
    all.retryExecutions(id, dues, jobs.require(id, expected));
  }

  @Override
  public DeliveryState state(Consistency consistency) {
    return all.state(consistency);
  }

  @Override
  public DeliveryState storedState() {
    return all.storedState();
  }

  @Override
  public @Nullable Instant heldSince() {
    return all.heldSince();
  }

  @Override
  public DeliveryState pause(@Nullable String reason) {
    jobs.requireAll();
    return all.pause(reason);
  }

  @Override
  public DeliveryState resume() {
    jobs.requireAll();
    return all.resume();
  }

  @Override
  public boolean deposedLeaderMayCall() {
    return all.deposedLeaderMayCall();
  }

  @Override
  public boolean workerMayStartStoppedJob(@Nullable NamespaceName namespace) {
    return all.workerMayStartStoppedJob(namespace);
  }

  @Override
  public Instant earliestStart(long job) {
    return all.earliestStart(job);
  }
}
