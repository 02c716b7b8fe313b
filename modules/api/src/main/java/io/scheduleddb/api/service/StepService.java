package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepList;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Port for the steps and children of resumable executions. Blocks and reports errors like
/// [JobService].
public interface StepService {
  StepList steps(ExecutionService.Snapshot execution);

  /// Adds jobs to a group of the execution that a lease token belongs to.
  ///
  /// @param namespace the namespace in which the caller may create jobs
  /// @param drafts the jobs by key, without IDs
  default Reply.ChildrenCreated createChildren(
      String token, NamespaceName namespace, String group, SequencedMap<String, JobDraft> drafts) {
    return createChildren(token, namespace, group, drafts, KeyBinding.NONE);
  }

  /// Adds jobs to a group for a caller that may be restricted.
  ///
  /// @param caller the jobs whose outcomes a child with a unique key may take
  Reply.ChildrenCreated createChildren(
      String token,
      NamespaceName namespace,
      String group,
      SequencedMap<String, JobDraft> drafts,
      KeyBinding caller);

  /// Returns the children of an open lease's group, in the order of creation. A page with large
  /// results has fewer than `limit`.
  ///
  /// @param after a [ChildResult#cursor], or empty for the first page
  JobService.Page<ChildResult> children(String token, String group, String after, int limit);

  /// The stored value of an event.
  ///
  /// @param applied false if the request repeats an earlier event
  /// @param value JSON text, or null if the execution has completed since
  /// @param warnings why the handler may never read it
  record Event(boolean applied, @Nullable String value, List<String> warnings) {}

  /// Stores the value of an event, and ends the wait for it.
  ///
  /// @param due null for the execution of a one-time job
  /// @param eventId null for the only value of the name
  Event sendEvent(
      JobId id,
      @Nullable Instant due,
      String name,
      String value,
      @Nullable String eventId,
      Precondition expected);

  /// Returns when an execution with steps or suspensions first started, or null for any other.
  ///
  /// @param job the number of a job that the caller may read
  @Nullable Instant startedAt(long job, Instant due);

  /// An execution that is suspended, or has steps and a lease.
  ///
  /// @param isSuspended false while it has a lease
  /// @param isHeld whether a pause holds its waits and children
  record Resumable(Instant due, boolean isSuspended, boolean isHeld, int openChildren) {}

  /// Returns such executions of a job that the caller may read, oldest first.
  List<Resumable> resumableExecutions(Job job);

  /// Returns the latest attempted execution of a job that the caller may read, if it was
  /// unsuccessful and a retry or redelivery would continue after its steps. Otherwise returns null.
  ///
  /// @param payload a trigger's payload, or null for the job's. The executions of a recurring or
  ///   manual job that have another one do other work, and are ignored
  @Nullable Execution failureWithSteps(Job job, @Nullable String payload);

  /// Returns whether a redelivery would repeat the steps of an unsuccessful execution, because its
  /// job has another handler or delivery now.
  boolean losesSteps(ExecutionService.Snapshot execution);

  /// Returns whether a job that the caller may read has a running attempt that has no steps yet,
  /// but can store some.
  boolean mayStoreFirstStep(Job job);

  /// Returns the key that a job has in its parent's group, or null if it isn't a child.
  @Nullable String childKey(Job job);

  /// Returns whether any child of an execution has ended without completing, and hasn't been
  /// repaired.
  boolean hasFailedChildren(ExecutionService.Snapshot execution);

  /// Returns whether the parent of a child that the caller may read has failed or timed out.
  boolean hasFailed(ParentLink parent);
}
