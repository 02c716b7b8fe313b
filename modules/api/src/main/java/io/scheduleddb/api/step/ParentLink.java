package io.scheduleddb.api.step;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Ties a child job to the execution that created it.
///
/// @param job the number of the parent's job
/// @param generation identifies the parent's steps, and changes when they are discarded
/// @param depth 1 if the parent is no child itself
/// @param openedAt the log index at which the child was created or last redelivered
/// @param ancestors the executions above the parent, from the top. Release 1.2 didn't store them
public record ParentLink(
    long job,
    JobId id,
    Instant due,
    long generation,
    String group,
    String key,
    int depth,
    long openedAt,
    List<Ancestor> ancestors) {
  /// The label that has the parent's `execution_id`. It is the index of children, but any job may
  /// have it, so only the link proves that a job is one.
  public static final String LABEL = "parent_execution";

  /// An execution, and its group from which a job descends.
  public record Ancestor(long job, Instant due, long generation, String group) {}

  public ParentLink {
    ancestors = List.copyOf(ancestors);
  }

  /// Returns the ancestors and then the parent.
  public List<Ancestor> lineage() {
    return Stream.concat(ancestors.stream(), Stream.of(new Ancestor(job, due, generation, group)))
        .toList();
  }

  public ParentLink reopenedAt(long index) {
    return new ParentLink(job, id, due, generation, group, key, depth, index, ancestors);
  }
}
