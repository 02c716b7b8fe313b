package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs the checks of transitions on this node's committed state, for dry runs and explanations. It
/// has no rules of its own, and ignores quotas and free space.
///
/// Thread-safe. A refusal is thrown as the [ProblemException] that the command would get.
public final class CommandChecks {
  private final JobStore store;
  private final Slots slots;
  private final AppliedLog log;
  private final JobLocks jobLocks;
  private final InstantSource clock;

  public CommandChecks(
      JobStore store, Slots slots, AppliedLog log, JobLocks jobLocks, InstantSource clock) {
    this.store = store;
    this.slots = slots;
    this.log = log;
    this.jobLocks = jobLocks;
    this.clock = clock;
  }

  /// The context that a command would have if it were the next in the log.
  ///
  /// @param missed the scheduled times that the request records before its command
  private record Committed(
      JobStore.View store,
      Slots slots,
      Instant now,
      long term,
      AppliedLog log,
      List<Instant> missed)
      implements ReadContext {
    @Override
    public boolean has(LogFeature feature) {
      return log.has(feature);
    }

    @Override
    public boolean hasOutcome(Job job, Instant due) {
      return missed.contains(due) || ReadContext.super.hasOutcome(job, due);
    }

    @Override
    public void charge(int workUnits) {
      // Only log entries have this limit.
    }
  }

  /// Returns whether every command that is submitted from now on will be applied with `feature`.
  public boolean has(LogFeature feature) {
    return log.has(feature);
  }

  private ReadContext context() {
    return context(List.of());
  }

  private ReadContext context(List<Instant> missed) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    return new Committed(store.reader(), slots, now, store.applied().term(), log, missed);
  }

  /// Returns the job that a create would find instead of storing one, or null.
  public Reply.@Nullable Stored create(JobCommand.CreateJob create) {
    return (Reply.Stored) accepted(NewJobs.repeatedRequestReply(create, context()));
  }

  /// What a create of an atomic batch would do.
  ///
  /// @param found as in [#create]
  /// @param linked the job's spec with resolved predecessors, or null if nothing was resolved
  public record BatchItem(Reply.@Nullable Stored found, @Nullable JobSpec linked) {}

  public List<BatchItem> createAll(JobCommand.CreateJobs batch) {
    BatchTransitions.Plan plan = BatchTransitions.plan(batch, context());
    return IntStream.range(0, batch.jobs().size())
        .mapToObj(i -> new BatchItem((Reply.Stored) plan.repeats().get(i), plan.linked().get(i)))
        .toList();
  }

  public void use(IdempotencyKey key) {
    accepted(IdempotencyTransitions.rejectionReason(key, context()));
  }

  /// Returns the spec of a new job, or of the replacement of `stored`, with resolved predecessors.
  public JobSpec resolve(JobSpec spec, @Nullable Job stored) {
    return GraphTransitions.resolve(spec, stored, context()).spec();
  }

  /// @param missed the times of a pause that the request records before it replaces the job
  public void replace(JobCommand.ReplaceJob replace, @Nullable Job stored, List<Instant> missed) {
    var prepared = (JobCommand.ReplaceJob) jobLocks.withInFlight(replace);
    accepted(ReplacementRules.check(prepared, stored, context(missed)));
  }

  /// Like [#replace], but accepts any schedule.
  public void replaceIgnoringSchedule(JobCommand.ReplaceJob replace, @Nullable Job stored) {
    accepted(ReplacementRules.earlyReply(replace, stored, context()));
  }

  public void pause(Job job) {
    accepted(PauseTransitions.pauseRefusal(job, context()));
  }

  /// The scheduled executions that a pause holds.
  ///
  /// @param kept those that the resume delivers
  public record Held(List<Instant> kept, int dropped) {}

  /// @param ended the job's pause after the resume
  public Held resume(Job job, Pause ended) {
    ReadContext context = context();
    List<SlotEntry> held = HeldTimes.of(job, context);
    Set<SlotEntry> dropped = HeldTimes.dropped(job, held, ended, context).keySet();
    return new Held(
        held.stream().filter(entry -> !dropped.contains(entry)).map(SlotEntry::due).toList(),
        dropped.size());
  }

  /// Returns whether the times of a paused job outlast a new schedule.
  public boolean keepsHeldTimes(Job job) {
    return job.status() == JobStatus.PAUSED && HeldTimes.areKept(job, context());
  }

  public void cancel(Job job) {
    accepted(JobTransitions.cancelRefusal(job, context()));
  }

  public void restart(Job job) {
    accepted(RestartTransitions.refusal(job));
  }

  public void delete(JobId id) {
    accepted(JobTransitions.deleteRefusal(id, store.reader().job(id), context()));
  }

  public void trigger(Job job, ManualRunCommand.TriggerJob trigger) {
    var prepared = (ManualRunCommand.TriggerJob) jobLocks.withInFlight(trigger);
    accepted(TriggerTransitions.refusal(job, prepared, context()));
  }

  /// Returns whether "retry now" would end sleeps. For a repeated request, returns whether the
  /// first one did.
  public boolean retryEndsSleep(ManualRunCommand.RetryJob retry) {
    return switch (RetryTransitions.plan(retry, context())) {
      case RetryTransitions.Plan.Accepted plan -> !plan.sleeping().isEmpty();
      case RetryTransitions.Plan.Answered(Reply reply) -> {
        accepted(reply);
        JobStore.KeyUse use =
            store.reader().idempotencyKey(Objects.requireNonNull(retry.key()).value());
        yield use != null && use.due() != null;
      }
    };
  }

  public boolean canRedeliver(Job job, Instant due, RedeliveryOptions options) {
    return RedeliveryTransitions.refusal(job, due, options, context()) == null;
  }

  public boolean canRedeliverInBulk(Job job, Instant due) {
    return RedeliveryTransitions.canRedeliverInBulk(job, due, context());
  }

  /// Returns those of the scheduled times that a backfill would run.
  public List<Instant> backfill(Job job, List<Instant> times, RedeliveryService.Backfill backfill) {
    ReadContext context = context();
    return times.stream()
        .filter(due ->
            RedeliveryTransitions.canBackfill(
                job, due, backfill.again(), backfill.includesDependents(), context))
        .limit(RedeliveryPacing.room(job, context))
        .toList();
  }

  /// Returns the job that holds a unique key, or null.
  public @Nullable Job uniqueHolder(NamespaceName namespace, String key) {
    return UniqueJobs.holder(namespace, key, context());
  }

  private static @Nullable Reply accepted(@Nullable Reply reply) {
    if (reply instanceof Reply.Refused(Problem problem)) {
      throw new ProblemException(problem);
    }
    return reply;
  }
}
