package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.StepList;
import java.util.SequencedMap;

/// Port for the steps and children of resumable executions. Blocks and reports errors like
/// [JobService].
public interface StepService {
  StepList steps(ExecutionService.Snapshot execution);

  /// Adds jobs to a group of the execution that a lease token belongs to.
  ///
  /// @param namespace the namespace in which the caller may create jobs
  /// @param drafts the jobs by key, without IDs
  Reply.ChildrenCreated createChildren(
      String token, NamespaceName namespace, String group, SequencedMap<String, JobDraft> drafts);

  /// Returns the children of an open lease's group whose keys follow `after`, ordered by key. A
  /// page with large results has fewer than `limit`.
  JobService.Page<ChildResult> children(String token, String group, String after, int limit);
}
