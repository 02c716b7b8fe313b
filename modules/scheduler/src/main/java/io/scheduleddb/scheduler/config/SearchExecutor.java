package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.NamespaceName;

/// Runs expensive searches for due times, so that they don't block the dispatcher.
@FunctionalInterface
public interface SearchExecutor {
  /// Runs each search immediately on the calling thread. Used when time is simulated.
  SearchExecutor DIRECT = (_, search) -> search.run();

  /// Starts a search for a job of `namespace`. The scheduler must be stepped after it has ended.
  void execute(NamespaceName namespace, Runnable search);
}
