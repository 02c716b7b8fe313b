package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Ensures that at most one job holds a `unique_key`.
///
/// The store names only the job that took a key last. Whether that job still holds it follows from
/// its state, so no way of ending a job can forget to free its key. Every command that creates a
/// job or makes a finished one run again takes the key.
final class UniqueJobs {
  private static final int MAX_HOLDER_BYTES_PER_BATCH = 64 << 20;

  /// A one-time job has several open executions only if it is triggered or replaced.
  private static final int MAX_EXAMINED_EXECUTIONS = 8;

  private UniqueJobs() {}

  /// Returns a refusal if reading the last holders of a batch's keys takes too long for one
  /// command, or null.
  static Reply.@Nullable Refused tooLargeHolders(
      JobCommand.CreateJobs batch, ApplyContext context) {
    List<JobSpec> jobs = batch.jobs().stream().map(JobCommand.CreateJob::spec).toList();
    return tooLargeHolders(jobs, "the atomic batch", "split it, or omit atomic", context);
  }

  static Reply.@Nullable Refused tooLargeHolders(
      Collection<JobSpec> jobs, String subject, String remedy, ApplyContext context) {
    long bytes = 0;
    for (JobSpec spec : jobs) {
      Job last = lastHolder(spec, context);
      bytes += last == null ? 0 : last.spec().length();
      if (bytes > MAX_HOLDER_BYTES_PER_BATCH) {
        return new Reply.Refused(
            Problem.of(
                Problem.Kind.TOO_LARGE,
                "the unique keys of %s refer to more than %d bytes of stored jobs; %s"
                    .formatted(subject, MAX_HOLDER_BYTES_PER_BATCH, remedy)));
      }
    }
    return null;
  }

  /// Returns the job that holds a key, or null.
  static @Nullable Job holder(NamespaceName namespace, String key, ReadContext context) {
    return ifHolding(lastHolder(namespace, key, context), context);
  }

  /// Returns the job that holds the key of `spec`, or null.
  static @Nullable Job holder(JobSpec spec, ReadContext context) {
    return ifHolding(lastHolder(spec, context), context);
  }

  private static @Nullable Job lastHolder(JobSpec spec, ReadContext context) {
    Uniqueness unique = spec.policies().unique();
    return unique == null ? null : lastHolder(spec.id().namespace(), unique.key(), context);
  }

  private static @Nullable Job lastHolder(
      NamespaceName namespace, String key, ReadContext context) {
    Long number = context.store().uniqueKeys().lastHolder(namespace, key);
    return number == null ? null : context.store().job(number);
  }

  private static @Nullable Job ifHolding(@Nullable Job job, ReadContext context) {
    Uniqueness unique = job == null ? null : job.spec().policies().unique();
    if (job == null || unique == null) {
      return null;
    }
    OpenExecutions open = context.open(job.number());
    Predicate<SlotEntry> isUnstarted =
        entry -> ExecutionPhase.of(job, entry, null, context).isUnstarted();
    BooleanSupplier hasStarted =
        () -> open.stream().limit(MAX_EXAMINED_EXECUTIONS).noneMatch(isUnstarted);
    return unique.isHeldBy(job, () -> !open.isEmpty(), hasStarted, context.now()) ? job : null;
  }

  /// Returns a problem if another job holds the key of `spec`, or null.
  static @Nullable Problem conflict(JobSpec spec, ReadContext context) {
    return conflictWith(holder(spec, context), spec);
  }

  /// Returns the conflict of a replacement with the key's `holder`, or null. A finished job can be
  /// edited as long as it doesn't run again and keeps its key and window.
  static @Nullable Problem replacementConflict(
      @Nullable Job stored, JobSpec spec, @Nullable Job holder) {
    return stored != null && isSame(stored.spec(), spec) ? null : conflictWith(holder, spec);
  }

  private static @Nullable Problem conflictWith(@Nullable Job holder, JobSpec spec) {
    return holder == null || holder.id().equals(spec.id())
        ? null
        : Problem.of(
            Problem.Code.UNIQUE_KEY_HELD,
            Uniqueness.CONFLICT
                + "job \""
                + holder.id()
                + "\"; wait until it frees the key, or delete it");
  }

  private static boolean isSame(JobSpec before, JobSpec after) {
    return Objects.equals(before.policies().unique(), after.policies().unique())
        && before.isDueAs(after);
  }

  /// Gives a job its key, if it has one. The caller has ruled out a conflict.
  static void take(Job job, ApplyContext context) {
    Uniqueness unique = job.spec().policies().unique();
    if (unique != null) {
      context.writer().uniqueKeys().take(job, unique);
    }
  }

  /// Updates the key of a job that was replaced.
  static void replaced(Job before, Job after, ApplyContext context) {
    if (before.spec().policies().unique() != null && after.spec().policies().unique() == null) {
      context.writer().uniqueKeys().release(after.number());
      FollowerOutcomes.losingKey(before, context);
    } else if (!isSame(before.spec(), after.spec())) {
      take(after, context);
    }
  }

  /// Returns false if an earlier job of the same batch has the key of `spec`.
  static boolean isFirstInBatch(JobSpec spec, Set<String> seenKeys) {
    Uniqueness unique = spec.policies().unique();
    return unique == null || seenKeys.add(spec.id().namespace() + "/" + unique.key());
  }
}
