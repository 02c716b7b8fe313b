package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// A hosts file that simulates a caching name server: changes become visible after a delay.
/// Thread-safe.
public final class HostsFile implements AutoCloseable {
  private final Path file;
  private final Duration cached;
  private final Map<String, String> addresses = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
  private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();

  /// Creates a hosts file that keeps the old address for `cached` after a change.
  public HostsFile(Path file, Duration cached) {
    this.file = file;
    this.cached = cached;
  }

  /// Returns the JVM option that makes this file the only source of names.
  public String option() {
    return "-Djdk.net.hosts.file=" + file;
  }

  /// Sets the address of a host name. A new name takes effect immediately, but a change to an
  /// existing name takes effect only after the cache delay.
  public synchronized void set(String name, String address) {
    if (addresses.containsKey(name)) {
      // The result is ignored: a failure shows up as a node that can't be resolved.
      var _ =
          later.schedule(() -> publish(name, address), cached.toMillis(), TimeUnit.MILLISECONDS);
    } else {
      publish(name, address);
    }
  }

  private synchronized void publish(String name, String address) {
    addresses.put(name, address);
    String lines =
        addresses.entrySet().stream()
            .map(each -> each.getValue() + " " + each.getKey() + "\n")
            .collect(Collectors.joining());
    try {
      Path draft = file.resolveSibling(file.getFileName() + ".new");
      Files.writeString(draft, lines);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Discards pending changes.
  @Override
  public void close() {
    later.shutdownNow();
  }
}
