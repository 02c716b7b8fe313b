package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores new jobs, and recognizes repeated requests for them.
final class NewJobs {
  private NewJobs() {}

  /// Stores a new job.
  static Reply.Stored store(JobCommand.CreateJob create, ApplyContext context) {
    return store(create, DeclarationState.NONE, context);
  }

  /// Stores a new job, which has no execution if it is a marker.
  static Reply.Stored store(
      JobCommand.CreateJob create, DeclarationState declaration, ApplyContext context) {
    Job job = insert(create, declaration, context);
    if (declaration == DeclarationState.MARKER) {
      return new Reply.Stored(job, true);
    }
    Instant first = job.nextDue();
    UniqueJobs.take(job, context);
    if (first != null && !create.isPaused()) {
      schedule(job, first, context);
    }
    if (create.idempotencyKey() != null) {
      IdempotencyTransitions.put(
          create.idempotencyKey(), new KeyUse(job.number(), create.fingerprint()), context);
    }
    context.counts().expect(job);
    return new Reply.Stored(job, true);
  }

  /// Stores a new job that doesn't take its unique key. The caller opens its execution.
  static Job storeIdle(JobCommand.CreateJob create, ApplyContext context) {
    Job job = insert(create, DeclarationState.NONE, context);
    context.counts().expect(job);
    return job;
  }

  private static Job insert(
      JobCommand.CreateJob create, DeclarationState declaration, ApplyContext context) {
    boolean hasEnded = declaration == DeclarationState.MARKER;
    // For a one-time job, `completed` would claim a delivery.
    JobStatus ended =
        create.spec().schedule().recurring() ? JobStatus.COMPLETED : JobStatus.CANCELLED;
    Instant now = context.now();
    Instant first = create.spec().schedule().hasInstants() && !hasEnded ? create.firstDue() : null;
    Job job =
        new Job(
            context.writer().nextNumber(create.spec().id().namespace()),
            create.spec(),
            hasEnded ? ended : create.isPaused() ? JobStatus.PAUSED : JobStatus.PENDING,
            first,
            first == null ? 0 : 1,
            now,
            now,
            1,
            hasEnded ? StoredReason.ALREADY_ENDED.text() : null,
            create.trace(),
            null,
            Streak.NONE,
            HealthRecord.NONE,
            declaration);
    IdOrigin origin = RequestRecords.areBounded(context) ? create.idOrigin() : IdOrigin.CALLER;
    context.writer().insert(job, origin.stored(create.fingerprint()));
    return job;
  }

  private static void schedule(Job job, Instant first, ApplyContext context) {
    if (isReadyForWorker(job.spec(), first, context)) {
      QueueTicketTransitions.enqueueNew(job, first, context);
    } else {
      context.executions().schedule(job, first);
    }
  }

  /// Returns whether the dispatcher could only decide to queue a new job's execution at once.
  private static boolean isReadyForWorker(JobSpec spec, Instant due, ApplyContext context) {
    return spec.target() instanceof Target.Worker
        && spec.schedule() instanceof Schedule.Once(_, var debounce)
        && debounce == null
        && context.queues().keyConcurrency(spec.placement()) == 0
        && spec.exclude().isNothing()
        && !spec.startOf(due).isAfter(context.now())
        && !MisfireRules.isBacklog(Duration.between(due, context.now()))
        && context.writer().deliveryState() instanceof DeliveryState.Active
        && context.has(LogFeature.QUEUED_AT_CREATION);
  }

  /// Returns the reply if the request repeats or conflicts with an earlier one, or null if it is
  /// new.
  static @Nullable Reply repeatedRequestReply(JobCommand.CreateJob create, ReadContext context) {
    String key = create.idempotencyKey();
    Reply repeated =
        key == null
            ? null
            : IdempotencyTransitions.repeatedRequestReply(
                key,
                create.fingerprint(),
                context,
                (job, use) -> Reply.Stored.found(job, match(key, use)));
    if (repeated != null) {
      return repeated;
    }
    Job job = context.store().job(create.spec().id());
    Reply purged =
        job == null && create.idOrigin() != IdOrigin.SERVER
            ? EarlyPurgeTransitions.rejectionReason(create.spec().id(), context)
            : null;
    if (purged != null) {
      return purged;
    }
    Reply restored = job == null ? ConfirmedRows.rejectionReason(create, context) : null;
    if (restored != null) {
      return restored;
    }
    Job holder = UniqueJobs.holder(create.spec(), context);
    if (holder != null && (job == null || job.number() == holder.number())) {
      return Reply.Stored.found(holder, Reply.Match.UNIQUE_KEY);
    }
    return job == null ? null : sameIdReply(create, job, context.store().fingerprint(job.number()));
  }

  /// Returns the reply to a create with the ID of `job`, whose fingerprint is `stored`.
  static Reply sameIdReply(JobCommand.CreateJob create, Job job, @Nullable String stored) {
    IdOrigin origin = IdOrigin.of(stored);
    return stored != null
            && origin != IdOrigin.SERVER
            && stored.equals(origin.stored(create.fingerprint()))
        ? Reply.Stored.found(
            job, create.idOrigin() == IdOrigin.LIBRARY ? Reply.Match.OWN_RETRY : Reply.Match.ID)
        : Refusals.refused(
            Problem.Code.JOB_EXISTS,
            "job \""
                + job.id()
                + "\" already exists with different content; replace it, or use another ID");
  }

  private static Reply.Match match(String key, KeyUse use) {
    return use.due() != null
        ? Reply.Match.UNIQUE_KEY
        : IdempotencyKey.isGenerated(key) ? Reply.Match.OWN_RETRY : Reply.Match.IDEMPOTENCY_KEY;
  }

  /// Returns whether [#remember] would store an idempotency key.
  static boolean storesKey(JobCommand.CreateJob create, Reply reply, ApplyContext context) {
    return reply instanceof Reply.Stored stored
        && stored.isDuplicate()
        && create.idempotencyKey() != null
        && context.writer().idempotencyKey(create.idempotencyKey()) == null;
  }

  /// Records that a request was a duplicate, so that its retry creates no job after the holder has
  /// finished. The use of its key has a time, unlike that of any other create.
  static void remember(JobCommand.CreateJob create, Reply reply, ApplyContext context) {
    if (reply instanceof Reply.Stored(Job holder, _, _) && storesKey(create, reply, context)) {
      IdempotencyTransitions.put(
          Objects.requireNonNull(create.idempotencyKey()),
          new KeyUse(holder.number(), context.now(), create.fingerprint()),
          context);
    }
  }
}
