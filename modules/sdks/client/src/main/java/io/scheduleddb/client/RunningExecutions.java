package io.scheduleddb.client;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The executions of one cluster that have a handler in this process, in any worker or client. */
final class RunningExecutions {
  private static final Map<Key, LeaseState> ALL = new ConcurrentHashMap<>();

  private final Set<URI> cluster;

  private record Key(Set<URI> cluster, String executionId) {}

  RunningExecutions(List<URI> nodes) {
    cluster = Set.copyOf(nodes);
  }

  /** Registers an attempt and returns null, or returns the attempt that is already running. */
  @Nullable LeaseState claim(String executionId, LeaseState attempt) {
    return ALL.putIfAbsent(new Key(cluster, executionId), attempt);
  }

  void remove(String executionId, LeaseState attempt) {
    ALL.remove(new Key(cluster, executionId), attempt);
  }
}
