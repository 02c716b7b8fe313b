package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.JobStore;

/// Decides whether the record of a success may wait for another command's log entry. Commands keep
/// their order, so a deferral can only delay work that already waits for the execution to end.
public final class DeferralRules {
  private DeferralRules() {}

  /// Returns whether no other execution can be waiting for one of this job: as its parent or
  /// dependent, under an overlap policy, or for its key or its share of a concurrency limit.
  public static boolean blocksNothing(Job job, JobStore.Reader reader) {
    JobSpec spec = job.spec();
    if (spec.schedule().recurring()
        || spec.placement().key() != null
        || spec.metadata().labels().containsKey(ParentLink.LABEL)) {
      return false;
    }
    Queue queue = spec.placement().waits() ? reader.queues().queue(spec.placement().name()) : null;
    Namespace namespace = reader.namespaces().namespace(spec.id().namespace());
    return (queue == null || queue.concurrency() == 0)
        && (namespace == null || !namespace.quota().limitsCalls())
        && reader.dependencies().dependents(job.number(), 0, 1).isEmpty();
  }
}
