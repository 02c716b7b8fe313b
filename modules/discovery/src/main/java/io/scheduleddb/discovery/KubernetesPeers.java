package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds peers among the endpoints of a Kubernetes service, which a background thread watches. It
/// reads their StatefulSet on demand to determine which nodes a scale-down has removed.
final class KubernetesPeers implements Discovery {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final String node;
  private final String sets;
  private final ApiServer api;
  private final EndpointWatch watch;
  private final Thread watcher;
  private volatile @Nullable String statefulSetError;

  /// @param node this pod's name
  /// @param sets the API path of the namespace's StatefulSets
  KubernetesPeers(String node, String sets, ApiServer api, EndpointWatch watch) {
    this.node = node;
    this.sets = sets;
    this.api = api;
    this.watch = watch;
    this.watcher = Thread.ofVirtual().name("discovery-kubernetes").start(watch);
  }

  /// Returns the known peers immediately, except that the first call waits for the API server.
  @Override
  public Set<String> peers() {
    return watch.peers(TIMEOUT);
  }

  @Override
  public Set<String> gone(Set<String> nodes) {
    try {
      return readGone(nodes);
    } catch (IOException e) {
      return Set.of();
    }
  }

  @Override
  public Plan planFor(String pod) {
    try {
      return readGone(Set.of(pod)).isEmpty() ? Plan.KEEP : Plan.REMOVE;
    } catch (ApiServerException e) {
      return e.isRetryable() ? Plan.UNKNOWN : Plan.KEEP;
    } catch (IOException e) {
      return Plan.UNKNOWN;
    }
  }

  /// Returns the `nodes` that are beyond the StatefulSet's size, and updates [#lastError].
  private Set<String> readGone(Set<String> nodes) throws IOException {
    Optional<String> name = StatefulSet.nameFor(node);
    if (name.isEmpty()) {
      return Set.of();
    }
    try {
      Optional<StatefulSet> set = StatefulSet.of(api.get(sets + "/" + name.get()));
      statefulSetError = null;
      return set.map(s -> s.gone(nodes)).orElse(Set.of());
    } catch (IOException | RuntimeException e) {
      statefulSetError = "StatefulSet " + name.get() + " can't be read: " + e.getMessage();
      throw e instanceof IOException failure ? failure : new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Set.of();
    }
  }

  @Override
  public @Nullable String lastError() {
    String watchError = watch.lastError();
    return watchError == null ? statefulSetError : watchError;
  }

  @Override
  public void close() {
    watch.stop();
    api.close();
    watcher.interrupt();
  }
}
