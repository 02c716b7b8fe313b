package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.OutboxKey;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replaces the purge marks of confirmed outbox rows by one *watermark* per writer and period: the
/// time of its newest confirmed row.
///
/// A confirmed row returns if the application's database is restored. For a day, its idempotency
/// key recognizes it. After that, a row up to the watermark may or may not have run, so it is
/// refused and a person decides. An unsent row meets that fate only if a later row of its writer
/// and period overtook it, and it then stayed unsent for a day. Late rows raise no watermark, so
/// the backlog of an outage can arrive in any order.
final class ConfirmedRows {
  /// How far a job's creation may be from the time of its row, in either direction.
  private static final Duration MAX_LAG = Duration.ofHours(1);

  private static final Duration PERIOD = Duration.ofHours(6);

  private ConfirmedRows() {}

  /// Treats the IDs of the jobs that these keys have created like those of a client library. The
  /// key must outlive any request that is still on its way, so a late confirmation has no effect.
  static Reply confirm(HistoryCommand.ConfirmCreates confirm, ApplyContext context) {
    Instant oldest =
        context.now().minus(IdempotencyKey.RETENTION).plus(EarlyPurgeTransitions.RETRY_WINDOW);
    for (String key : confirm.keys()) {
      OutboxKey row = OutboxKey.parse(key);
      KeyUse use = context.writer().idempotencyKey(key);
      // The use of a duplicate has a time, and names the job of another request.
      Job job = use == null || use.due() != null ? null : context.writer().job(use.job());
      if (row != null
          && job != null
          && job.createdAt().isAfter(oldest)
          && Duration.between(row.written(), job.createdAt()).abs().compareTo(MAX_LAG) <= 0
          && !job.spec().schedule().recurring()) {
        String fingerprint = context.writer().fingerprint(job.number());
        // A replacement changes the fingerprint, and makes the ID the caller's.
        if (fingerprint != null && fingerprint.equals(Objects.requireNonNull(use).fingerprint())) {
          context.writer().replace(job, job, IdOrigin.LIBRARY.stored(fingerprint));
          EarlyPurgeTransitions.mark(watermarkId(row, job.id()), row.written(), context);
        }
      }
    }
    return new Reply.Done();
  }

  /// Returns a refusal if a create with an unknown key and ID may repeat a confirmed row, or null.
  static @Nullable Reply rejectionReason(JobCommand.CreateJob create, ReadContext context) {
    OutboxKey row = OutboxKey.parse(create.idempotencyKey());
    JobId id = create.spec().id();
    if (row == null
        || context.now().isBefore(row.written().minus(MAX_LAG).plus(IdempotencyKey.RETENTION))
        || !EarlyPurgeTransitions.mayHaveRun(watermarkId(row, id), row.written(), context)) {
      return null;
    }
    return Refusals.refused(
        Problem.Kind.CONFLICT,
        ("job \"%s\" may have run before: its outbox row was written at %s, and the outbox has"
                + " confirmed rows up to that time, so its database was probably restored. Discard"
                + " the row if the job has run; otherwise retry it, which uses a new Idempotency-Key")
            .formatted(id.name(), row.written()));
  }

  /// Returns the name under which a watermark is stored and expires as a purge mark.
  private static JobId watermarkId(OutboxKey row, JobId job) {
    long period = row.written().toEpochMilli() / PERIOD.toMillis();
    return job.sibling("sdb-outbox-watermark-" + row.writer() + "-" + period);
  }
}
