package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The job that takes the place of all predecessors in the simulation of a dependent job. It makes
/// no call, so each of its executions completes when it is due.
final class SimulatedPredecessor {
  private static final List<JobField<?>> SCHEDULE =
      List.of(
          JobSchema.ID,
          JobSchema.CRON_EXPRESSION,
          JobSchema.CRON_DIALECT,
          JobSchema.INTERVAL,
          JobSchema.FIXED_DELAY,
          JobSchema.RRULE,
          JobSchema.MANUAL,
          JobSchema.ANCHOR,
          JobSchema.TIME_ZONE,
          JobSchema.START_DATE,
          JobSchema.LAST_DATE,
          JobSchema.EXCLUDE_CALENDARS,
          JobSchema.EXCLUDE,
          JobSchema.EXCLUDE_POLICY,
          JobSchema.MISFIRE_POLICY);

  private SimulatedPredecessor() {}

  /// Returns a job with the schedule of the recurring graph that `dependent` would join, or else a
  /// job that is due immediately. Returns null if `dependent` has no predecessors.
  ///
  /// @throws ProblemException if a predecessor doesn't exist
  static @Nullable JobDraft of(JobDraft dependent, JobStore.Reader store) {
    List<String> names = dependent.get(JobSchema.AFTER, List.of());
    GraphNode node = null;
    for (int i = names.size() - 1; i >= 0; i--) {
      node = store.dependencies().node(new JobId(dependent.namespace().qualify(names.get(i))));
      if (node == null) {
        throw new ProblemException(Schedule.After.unknown(i, names.get(i)));
      }
    }
    if (node == null) {
      return null;
    }
    JobValues values =
        new JobValues().set(JobSchema.ID, dependent.namespace().qualify(names.getFirst()));
    Job root = store.job(node.root());
    if (!node.recurring()) {
      values.set(JobSchema.DELAY, Duration.ZERO);
    } else if (root == null || !root.spec().schedule().hasInstants()) {
      values.set(JobSchema.MANUAL, true);
    } else {
      SCHEDULE.forEach(field -> copy(field, root.spec(), values));
      values.set(JobSchema.DST_OVERLAP, JobSchema.DST_OVERLAP.shown(root.spec()));
      values.set(JobSchema.DST_GAP, JobSchema.DST_GAP.shown(root.spec()));
    }
    return new JobDraft(values, null, null, dependent.namespace());
  }

  private static <T> void copy(JobField<T> field, JobSpec from, JobValues to) {
    to.set(field, field.of(from));
  }
}
