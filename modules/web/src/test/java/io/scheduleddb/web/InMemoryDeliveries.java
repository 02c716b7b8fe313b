package io.scheduleddb.web;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.DeliveryService;
import org.jspecify.annotations.Nullable;

/// Keeps the delivery state, and records "retry now" requests.
public final class InMemoryDeliveries implements DeliveryService {
  private final InMemoryScheduling scheduling;
  private volatile DeliveryState state = DeliveryState.initial();

  public InMemoryDeliveries(InMemoryScheduling scheduling) {
    this.scheduling = scheduling;
  }

  @Override
  public Job retryNow(JobId id, @Nullable IdempotencyKey key, Precondition expected) {
    Job job = scheduling.job(id, Consistency.LOCAL);
    if (scheduling.pendingRetry(job) == null) {
      throw new ProblemException(Problem.Kind.CONFLICT, "it isn't waiting for a retry");
    }
    synchronized (scheduling) {
      scheduling.requestedOperations.add("retry " + id);
      scheduling.wishKeys.add(key);
    }
    return job;
  }

  @Override
  public DeliveryState state(Consistency consistency) {
    return state;
  }

  @Override
  public DeliveryState storedState() {
    return state;
  }

  @Override
  public DeliveryState pause(@Nullable String reason) {
    state = new DeliveryState.Paused(InMemoryScheduling.NOW, reason, 1, null);
    return state;
  }

  @Override
  public DeliveryState resume() {
    state = new DeliveryState.Active(InMemoryScheduling.NOW);
    return state;
  }
}
