package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a `PUT` or `PATCH` changes in a stored job, which decides the warnings that it gets.
///
/// @param isPatch false if the request declares the whole job
record JobChange(Job before, JobSpec after, boolean isPatch) {
  private static final Set<JobField<?>> METADATA =
      Set.of(JobSchema.NAME, JobSchema.DESCRIPTION, JobSchema.LABELS);

  /// Returns the stored settings as a request. The change isn't the cause of their warnings. A
  /// retry policy is judged as a whole, so it is omitted if any part of it changes, or if a
  /// declaration states it for a job that can still run.
  JobDraft baseline() {
    boolean keepsRetry =
        (isPatch || before.status().isFinal()) && before.spec().retry().equals(after.retry());
    JobValues values = new JobValues();
    for (JobField<?> field : JobSchema.fields()) {
      if (keepsRetry || !field.group().equals(JobSchema.RETRIES)) {
        copy(field, values);
      }
    }
    return new JobDraft(values, null, null, before.id().namespace());
  }

  private <T> void copy(JobField<T> field, JobValues values) {
    values.set(field, field.shown(before.spec()));
  }

  boolean reschedules() {
    return !after.isDueAs(before.spec());
  }

  /// Returns whether the change has moved the job's pending run back to `next`, which has passed.
  boolean movesIntoPast(@Nullable Instant next, Instant now) {
    Instant pending = before.nextDue();
    return after.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY
        && reschedules()
        && next != null
        && pending != null
        && next.isBefore(pending)
        && !next.isAfter(now);
  }

  /// Returns whether the sender probably expects the job to run as a result.
  boolean expectsRun() {
    if (reschedules()) {
      return true;
    }
    List<JobField<?>> changed = JobSchema.fields().stream().filter(this::changes).toList();
    if (changed.isEmpty()) {
      return !isPatch && !hasEndedAsDeclared();
    }
    // Pausing, correcting and resuming a job is the usual way to repair it.
    return !METADATA.containsAll(changed) && !(isPatch && before.status() == JobStatus.PAUSED);
  }

  /// Returns whether the change gives the work of a finished one-time job a new execution.
  boolean repeatsWork() {
    return before.status().isFinal()
        && !after.schedule().recurring()
        && reschedules()
        && (isPatch || !changes(JobSchema.PAYLOAD));
  }

  private boolean hasEndedAsDeclared() {
    return before.status() == JobStatus.COMPLETED
        && (!after.schedule().recurring()
            || after.bounds().last() != null
            || after.bounds().maxOccurrences() > 0
            || after.schedule() instanceof Schedule.Recurrence);
  }

  private boolean changes(JobField<?> field) {
    return !Objects.equals(field.of(before.spec()), field.of(after));
  }
}
