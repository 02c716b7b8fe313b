package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LeaseCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/// Remembers the polls and reports of workers that this node has applied, within a limit on memory.
/// Thread-safe.
public final class WorkerPolls {
  private static final int MAX_WORKERS = 2_000;
  private static final long MAX_BYTES = 8 << 20;

  /// Several processes may share a name, so a worker keeps the handlers of its earlier polls.
  private static final int MAX_MERGED_HANDLERS = 256;

  /// A worker that has been silent this long is probably gone, so any namespace may displace it.
  private static final Duration STALE_AFTER = Duration.ofDays(1);

  /// What is known about one worker in one queue. A time is [Instant#MIN] if it is unknown.
  ///
  /// @param worker empty for all workers without a name
  /// @param activeAt its last poll or report
  /// @param offeredAt its last poll for the handler in question
  public record Sighting(String worker, Instant activeAt, Instant polledAt, Instant offeredAt) {}

  private record Worker(String queue, String name) {}

  private static final class Activity {
    final SequencedMap<String, Instant> offeredAt = new LinkedHashMap<>();
    Instant activeAt = Instant.MIN;
    Instant polledAt = Instant.MIN;
    long bytes;
  }

  /// Ordered by activity, oldest first.
  private final SequencedMap<Worker, Activity> workers = new LinkedHashMap<>();

  private final Map<NamespaceName, Long> bytesByNamespace = new HashMap<>();
  private long bytes;

  /// The last activity that each namespace has lost to the limit, unless that is stale.
  private final Map<NamespaceName, Instant> forgottenUntil = new HashMap<>();

  public synchronized void note(Inbox.Message.WorkerActive active, Instant now) {
    Worker worker = new Worker(active.queue(), Objects.requireNonNullElse(active.worker(), ""));
    Activity activity = Objects.requireNonNullElseGet(workers.get(worker), Activity::new);
    workers.putLast(worker, activity);
    activity.activeAt = now;
    boolean hasGrown = activity.bytes == 0;
    if (active.handlers() != null) {
      activity.polledAt = now;
      for (String handler : active.handlers()) {
        hasGrown |= activity.offeredAt.putLast(handler, now) == null;
      }
      while (activity.offeredAt.size() > Math.max(active.handlers().size(), MAX_MERGED_HANDLERS)) {
        activity.offeredAt.pollFirstEntry();
      }
    }
    if (hasGrown) {
      List<String> handlers = List.copyOf(activity.offeredAt.keySet());
      long heap = 512 + 64L * handlers.size() + LeaseRequest.heapBytes(handlers);
      resize(worker, activity, Math.max(MAX_BYTES / MAX_WORKERS, heap));
    }
    while (bytes > MAX_BYTES) {
      forgetOne(now.minus(STALE_AFTER));
    }
  }

  /// Forgets a stale worker, or else the oldest of the namespace that takes the most memory.
  private void forgetOne(Instant staleBefore) {
    NamespaceName largest =
        Collections.max(bytesByNamespace.entrySet(), Map.Entry.comparingByValue()).getKey();
    Map.Entry<Worker, Activity> oldest =
        workers.entrySet().stream()
            .filter(each ->
                each.getValue().activeAt.isBefore(staleBefore) || largest.has(each.getKey().queue))
            .findFirst()
            .orElseThrow();
    forgottenUntil.put(NamespaceName.of(oldest.getKey().queue), oldest.getValue().activeAt);
    forgottenUntil.values().removeIf(staleBefore::isAfter);
    resize(oldest.getKey(), oldest.getValue(), 0);
    workers.remove(oldest.getKey());
  }

  private void resize(Worker worker, Activity activity, long size) {
    long more = size - activity.bytes;
    activity.bytes = size;
    bytes += more;
    bytesByNamespace.merge(
        NamespaceName.of(worker.queue),
        more,
        (own, added) -> own + added == 0 ? null : own + added);
  }

  /// Returns the workers of a queue, by name.
  public synchronized Map<String, Sighting> sightings(LeaseCommand.QueueHandler handler) {
    Map<String, Sighting> all = new HashMap<>();
    workers.forEach((worker, it) -> {
      if (worker.queue.equals(handler.queue())) {
        Instant offeredAt = it.offeredAt.getOrDefault(handler.handler(), Instant.MIN);
        all.put(worker.name, new Sighting(worker.name, it.activeAt, it.polledAt, offeredAt));
      }
    });
    return all;
  }

  /// Returns the other queues of the namespace in which the named workers were active most
  /// recently.
  public synchronized List<String> otherQueues(String queue, Set<String> names, int limit) {
    NamespaceName namespace = NamespaceName.of(queue);
    return workers.reversed().keySet().stream()
        .filter(worker -> names.contains(worker.name))
        .map(Worker::queue)
        .filter(other -> !other.equals(queue) && NamespaceName.of(other).equals(namespace))
        .distinct()
        .limit(limit)
        .toList();
  }

  /// Returns whether a worker of a namespace that was active after `since` may be missing.
  public synchronized boolean hasForgotten(NamespaceName namespace, Instant since) {
    return forgottenUntil.getOrDefault(namespace, since).isAfter(since);
  }
}
