package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.store.DependencyStore;
import java.util.List;

/// Finds a predecessor whose status already keeps a dependent job from running.
final class PredecessorWarnings {
  private static final int MAX_CHECKED_PREDECESSORS = 20;

  private PredecessorWarnings() {}

  static List<String> of(JobDraft draft, DependencyStore.Reader graph) {
    List<String> names = draft.get(JobSchema.AFTER, List.of());
    boolean needsSuccess =
        draft.get(JobSchema.AFTER_OUTCOME, AfterOutcome.COMPLETED) == AfterOutcome.COMPLETED;
    for (String name : names.subList(0, Math.min(names.size(), MAX_CHECKED_PREDECESSORS))) {
      GraphNode node = graph.node(new JobId(draft.namespace().qualify(name)));
      if (node != null
          && node.status().isFinal()
          && node.status() != JobStatus.COMPLETED
          && (node.recurring() || needsSuccess)) {
        return List.of(
            "the job won't run unless its predecessor %s runs again, which has the status %s%s"
                .formatted(
                    name,
                    node.status().text(),
                    node.recurring() || node.status() == JobStatus.CANCELLED
                        ? ""
                        : "; redeliver that job"));
      }
    }
    return List.of();
  }
}
