package io.scheduleddb.api.store;

import java.util.function.Function;

/// Port for running isolated work on an empty store, which is discarded afterward.
public interface TemporaryStores {

  /// Runs `work` and waits for it to finish. Tasks run one at a time, on a thread that requests and
  /// deliveries don't depend on.
  ///
  /// @throws ProblemException of kind `UNAVAILABLE` if other tasks are ahead of this one, or if no
  ///   store is available
  <R> R withStore(Function<JobStore, R> work);
}
