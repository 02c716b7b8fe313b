package io.scheduleddb.web.lease;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.WorkerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The workers that have polled this node recently. They are kept in memory only, because an idle
/// poll must write nothing to the log. Thread-safe.
public final class RecentWorkers {
  /// Longer than any poll waits.
  static final Duration RETENTION = Duration.ofMinutes(1);

  /// When the entries take more memory than this, the namespace that has most of it loses its
  /// oldest entry.
  static final long MAX_BYTES = 4 << 20;

  private final Map<NamespaceName, Entries> byNamespace = new HashMap<>();
  private long bytes;

  private record Worker(String queue, String name, List<String> handlers) {
    long bytes() {
      return 256 + queue.length() + 2L * name.length() + LeaseRequest.heapBytes(handlers);
    }
  }

  /// The workers of one namespace, least recently seen first.
  private final class Entries {
    private final LinkedHashMap<Worker, Instant> lastSeen = new LinkedHashMap<>();
    private long ownBytes;

    void count(long more) {
      ownBytes += more;
      bytes += more;
    }

    void removeOldest() {
      count(-lastSeen.pollFirstEntry().getKey().bytes());
    }

    /// Removes the entries before `oldest`, and returns whether none is left.
    boolean expire(Instant oldest) {
      while (!lastSeen.isEmpty() && lastSeen.firstEntry().getValue().isBefore(oldest)) {
        removeOldest();
      }
      return lastSeen.isEmpty();
    }
  }

  /// Records a poll.
  public synchronized void seen(LeaseRequest request, Instant now) {
    String name = Objects.requireNonNullElse(request.worker(), "");
    Worker worker = new Worker(request.queue(), name, request.handlers());
    Entries entries =
        byNamespace.computeIfAbsent(NamespaceName.of(request.queue()), _ -> new Entries());
    if (entries.lastSeen.putLast(worker, now) == null) {
      entries.count(worker.bytes());
    }
    entries.expire(now.minus(RETENTION));
    while (bytes > MAX_BYTES) {
      Collections.max(byNamespace.values(), Comparator.comparingLong(each -> each.ownBytes))
          .removeOldest();
    }
  }

  public synchronized void clear() {
    byNamespace.clear();
    bytes = 0;
  }

  /// Returns a name that stands for all queues of a namespace, or of all namespaces if it is null.
  /// Releases up to 1.3 ignore it.
  public static String everyQueue(@Nullable NamespaceName namespace) {
    return namespace == null ? "*/*" : namespace.qualify("*");
  }

  /// Returns the workers of those of `queues` that have any, most recently seen first.
  public synchronized Map<String, List<WorkerStatus>> of(Set<String> queues, Instant now) {
    byNamespace.values().removeIf(entries -> entries.expire(now.minus(RETENTION)));
    Map<String, List<WorkerStatus>> found = new HashMap<>();
    for (Entries entries : byNamespace.values()) {
      entries
          .lastSeen
          .reversed()
          .forEach((worker, at) -> {
            if (queues.contains(worker.queue)
                || queues.contains(everyQueue(NamespaceName.of(worker.queue)))
                || queues.contains(everyQueue(null))) {
              found
                  .computeIfAbsent(worker.queue, _ -> new ArrayList<>())
                  .add(new WorkerStatus(worker.name, worker.handlers, 0, at));
            }
          });
    }
    return found;
  }
}
