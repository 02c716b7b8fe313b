package io.scheduleddb.api.step;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;

/// Ties a child job to the execution that created it.
///
/// @param job the number of the parent's job
/// @param generation identifies the parent's steps, and changes when they are discarded
/// @param depth 1 if the parent is no child itself
/// @param openedAt the log index at which the child was created or last redelivered
public record ParentLink(
    long job,
    JobId id,
    Instant due,
    long generation,
    String group,
    String key,
    int depth,
    long openedAt) {
  /// The label that has the parent's `webhook_id`. It is the index of children, but any job may
  /// have it, so only the link proves that a job is one.
  public static final String LABEL = "parent_execution";

  public ParentLink reopenedAt(long index) {
    return new ParentLink(job, id, due, generation, group, key, depth, index);
  }
}
