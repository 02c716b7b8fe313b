package io.scheduleddb.testkit.store;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.store.StepOperationStore;
import org.jspecify.annotations.Nullable;

/// The pending step operations of one transaction.
record MemoryStepOperations(Tables tables, MemoryDependencies signals)
    implements StepOperationStore {
  @Override
  public void put(StepOperation operation) {
    signals.put(operation.asSignal());
  }

  @Override
  public void remove(StepOperation.Key key) {
    signals.remove(key.asSignal());
  }

  @Override
  public @Nullable Long nextChild(String parent, long after) {
    return tables.jobs.tailMap(after, false).values().stream()
        .filter(job -> parent.equals(job.spec().labels().get(ParentLink.LABEL)))
        .map(Job::number)
        .findFirst()
        .orElse(null);
  }
}
