package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Finds peers with a new DNS lookup each time that [#peers] is called.
///
/// The system resolver has no configurable timeout, so a lookup runs on its own thread and the
/// caller stops waiting when it takes too long. At most one lookup runs at a time. If a lookup
/// hangs, later callers wait for it instead of starting another.
final class LookupPeers implements Discovery {
  /// Shorter than the 5 s after which a resolver tries its next name server, so that a dead name
  /// server doesn't delay cluster formation.
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final String name;
  private final Callable<Set<String>> lookup;
  private final Duration timeout;
  private @Nullable Future<Set<String>> running;
  private volatile @Nullable String lastError;

  LookupPeers(String name, Callable<Set<String>> lookup) {
    this(name, lookup, TIMEOUT);
  }

  LookupPeers(String name, Callable<Set<String>> lookup, Duration timeout) {
    this.name = name;
    this.lookup = lookup;
    this.timeout = timeout;
  }

  @Override
  public Set<String> peers() {
    Future<Set<String>> pending = running == null ? start() : running;
    running = pending;
    try {
      Set<String> found = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      running = null;
      lastError = found.isEmpty() ? name + " has no records" : null;
      return found;
    } catch (TimeoutException e) {
      lastError = "no DNS response for " + name + " within " + timeout.toMillis() + " ms";
    } catch (ExecutionException e) {
      running = null;
      lastError = name + " can't be resolved: " + e.getCause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Set.of();
  }

  private Future<Set<String>> start() {
    FutureTask<Set<String>> task = new FutureTask<>(() -> Set.copyOf(lookup.call()));
    Thread.ofPlatform().daemon().name("discovery-dns").start(task);
    return task;
  }

  @Override
  public @Nullable String lastError() {
    return lastError;
  }

  @Override
  public void close() {}
}
