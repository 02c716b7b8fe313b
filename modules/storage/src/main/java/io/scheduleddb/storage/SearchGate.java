package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.namespace.TenantShares;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shares the reader sessions among searches, because the cost of a search depends on a tenant's
/// data and filters.
///
/// All searches together may use half of the sessions, so that lookups and the dispatcher always
/// get one. A search runs in bounded steps. Each namespace runs one step at a time, and steps run
/// in arrival order. Other searches therefore wait only for single steps of a long search, not for
/// all of it.
final class SearchGate {
  private final TenantShares namespaces = new TenantShares(1);
  private final Semaphore sessions;

  /// @param readers the size of the reader pool
  SearchGate(int readers) {
    sessions = new Semaphore(Math.max(1, readers / 2), true);
  }

  /// Waits for a turn and runs one step of a search.
  ///
  /// @param namespace the namespace to search, or null for all
  <T> T step(@Nullable NamespaceName namespace, Supplier<T> step) {
    String tenant = namespace == null ? "*" : namespace.value();
    namespaces.acquire(tenant);
    sessions.acquireUninterruptibly();
    try {
      return step.get();
    } finally {
      sessions.release();
      namespaces.free(tenant, 1);
    }
  }
}
