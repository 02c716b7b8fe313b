package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.StartingLeases;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles "retry now" and the cluster-wide delivery pause.
public record ReplicatedDeliveryService(
    CommandClient commandClient, Supplier<LogPosition> applied, StartingLeases starting)
    implements DeliveryService {
  @Override
  public Job retryNow(
      JobId id, boolean keepsSleeps, @Nullable IdempotencyKey key, Precondition expected) {
    Job bare =
        commandClient
            .submit(
                id,
                expected,
                new ManualRunCommand.RetryJob(id, key, List.of(), keepsSleeps, List.of()))
            .job();
    Job stored = commandClient.reader().job(bare.number());
    return stored == null ? bare : stored;
  }

  @Override
  public void retryExecutions(JobId id, List<Instant> dues, Precondition expected) {
    commandClient.submit(
        id, expected, new ManualRunCommand.RetryJob(id, null, List.of(), true, dues));
  }

  @Override
  public DeliveryState state(Consistency consistency) {
    commandClient.catchUp(consistency);
    return commandClient.reader().deliveryState();
  }

  @Override
  public DeliveryState storedState() {
    return commandClient.reader().deliveryState();
  }

  @Override
  public @Nullable Instant heldSince() {
    return commandClient.reader().storageHold().activeSince();
  }

  @Override
  public DeliveryState pause(@Nullable String reason) {
    commandClient.submit(new PauseCommand.PauseDeliveries(reason, null));
    return commandClient.reader().deliveryState();
  }

  @Override
  public DeliveryState resume() {
    commandClient.submit(new PauseCommand.ResumeDeliveries());
    return commandClient.reader().deliveryState();
  }

  @Override
  public Instant earliestStart(long job) {
    return OpenExecutions.of(commandClient.reader(), job).stream()
        .map(entry -> entry.state() instanceof ExecutionState.Timed(Instant at) ? at : Instant.MIN)
        .min(Instant::compareTo)
        .orElse(Instant.MIN);
  }

  /// A leader needs a grant to start a call, and its successor requests the first grant only after
  /// the takeover delay.
  @Override
  public boolean deposedLeaderMayCall() {
    long term = applied.get().term();
    List<Grant> held =
        commandClient.reader().grants().stream()
            .filter(grant -> !grant.owners().isEmpty())
            .toList();
    return !held.isEmpty() && held.stream().allMatch(grant -> grant.epoch() < term);
  }

  @Override
  public boolean workerMayStartStoppedJob(@Nullable NamespaceName namespace) {
    return starting.hasStopped(namespace);
  }
}
