package io.scheduleddb.storage.table;

import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.StepOperationStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import org.jspecify.annotations.Nullable;

/// The pending step operations, which are rows of `outcome_signal`.
public record StepOperationTable(Session session, DependencyStore.Writer signals)
    implements StepOperationStore {
  private static final String LABELED =
      "SELECT job FROM job_label WHERE key = ? AND value = ? AND job > ? ORDER BY job LIMIT ?";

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
    return session
        .sql(LABELED)
        .text(ParentLink.LABEL)
        .text(parent)
        .number(after)
        .number(1)
        .first(Row::number);
  }
}
