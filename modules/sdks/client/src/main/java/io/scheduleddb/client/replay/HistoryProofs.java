package io.scheduleddb.client.replay;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Set;

/**
 * The histories that a worker's handlers have reached after a probe. A proof holds only for this
 * worker's code, so it is never stored with the execution.
 */
public final class HistoryProofs {
  private static final int MAX_EXECUTIONS = 1000;

  private final LinkedHashMap<String, Set<StepId>> proofs = new LinkedHashMap<>();

  synchronized void put(String execution, Set<StepId> reached) {
    proofs.put(execution, reached);
    if (proofs.size() > MAX_EXECUTIONS) {
      proofs.pollFirstEntry();
    }
  }

  synchronized Set<StepId> take(String execution) {
    return Objects.requireNonNullElse(proofs.remove(execution), Set.of());
  }
}
