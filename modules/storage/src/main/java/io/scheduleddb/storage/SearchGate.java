package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.namespace.TenantShares;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shares the reader sessions among searches, whose cost depends on a tenant's data and filters.
///
/// Searches together get half of the sessions, so lookups and the dispatcher always find one. A
/// namespace runs one search step at a time, and steps are bounded and take turns in arrival order,
/// so a long search delays another by one step, not by its whole length.
final class SearchGate {
  private final TenantShares namespaces = new TenantShares(1);
  private final Semaphore sessions;

  /// @param readers the size of the reader pool
  SearchGate(int readers) {
    sessions = new Semaphore(Math.max(1, readers / 2), true);
  }

  /// Runs one step of a search when it is its turn.
  ///
  /// @param namespace null: the search covers all namespaces
  <T> T step(@Nullable NamespaceName namespace, Supplier<T> step) {
    String tenant = namespace == null ? "*" : namespace.value();
    namespaces.acquire(tenant);
    sessions.acquireUninterruptibly();
    try {
      return step.get();
    } finally {
      sessions.release();
      namespaces.release(tenant, 1);
    }
  }
}
