package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines when a handler last had a worker, from the polls that this node has applied.
///
/// A poll is logged whenever its worker has room and one of its handlers has work. So a handler
/// with waiting work has a worker only if it is being offered, or if a worker that offered it is
/// busy. `WorkerPresence` decides on dropping work, and therefore assumes a worker whenever in
/// doubt. That would hide a renamed handler for as long as its old worker's name is in use.
final class WorkerOffers {
  private static final int MAX_POLLS = 2_000;
  private static final long MAX_BYTES = 8 << 20;
  private static final int MAX_LEASES_READ = 256;
  private static final int MAX_OTHER_QUEUES = 8;

  /// How far a lease's time in the log may be ahead of this node's time of its poll.
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  /// A poll of this age is probably from a worker that is gone, so any namespace may displace it.
  private static final Duration STALE_AFTER = Duration.ofDays(1);

  private record Poll(String queue, @Nullable String worker, List<String> handlers) {
    /// Estimates its heap, with a minimum that limits the number of polls.
    long bytes() {
      return Math.max(MAX_BYTES / MAX_POLLS, 512 + LeaseRequest.heapBytes(handlers));
    }
  }

  private final JobStore.Reader reader;

  /// When each distinct poll was last seen, oldest first.
  private final SequencedMap<Poll, Instant> polls = new LinkedHashMap<>();

  private final Map<NamespaceName, Long> bytesByNamespace = new HashMap<>();
  private long bytes;

  WorkerOffers(JobStore.Reader reader) {
    this.reader = reader;
  }

  void note(Inbox.Message.WorkerActive active, Instant now) {
    if (active.handlers() != null) {
      Poll poll = new Poll(active.queue(), active.worker(), active.handlers());
      if (polls.putLast(poll, now) == null) {
        count(poll, poll.bytes());
      }
      while (bytes > MAX_BYTES) {
        forgetOne(now.minus(STALE_AFTER));
      }
    }
  }

  /// Forgets a stale poll, or else the oldest of the namespace that takes the most memory.
  private void forgetOne(Instant staleBefore) {
    NamespaceName largest =
        Collections.max(bytesByNamespace.entrySet(), Map.Entry.comparingByValue()).getKey();
    Poll oldest =
        polls.entrySet().stream()
            .filter(
                each -> each.getValue().isBefore(staleBefore) || largest.has(each.getKey().queue))
            .findFirst()
            .orElseThrow()
            .getKey();
    polls.remove(oldest);
    count(oldest, -oldest.bytes());
  }

  private void count(Poll poll, long more) {
    bytes += more;
    bytesByNamespace.merge(
        NamespaceName.of(poll.queue), more, (own, added) -> own + added == 0 ? null : own + added);
  }

  /// Returns when a handler with waiting work last had a worker, or [Instant#MIN] if that is
  /// unknown.
  Instant lastServed(QueueHandler handler, Instant now) {
    Map<String, Instant> offeredAt = new HashMap<>();
    Map<String, Instant> polledAt = new HashMap<>();
    polls.forEach((poll, at) -> {
      if (poll.queue.equals(handler.queue())) {
        polledAt.put(name(poll.worker), at);
        if (poll.handlers.contains(handler.handler())) {
          offeredAt.put(name(poll.worker), at);
        }
      }
    });
    // A lease without a known poll predates this node's start.
    boolean isBusy =
        leases(handler.queue())
            .anyMatch(
                lease -> includesPollOf(lease, offeredAt) || !includesPollOf(lease, polledAt));
    Instant last = offeredAt.values().stream().max(Instant::compareTo).orElse(Instant.MIN);
    offeredAt.entrySet().retainAll(polledAt.entrySet());
    return isBusy || isBusyElsewhere(handler, offeredAt.keySet()) ? now : last;
  }

  private static boolean includesPollOf(StoredLease lease, Map<String, Instant> lastPolls) {
    return lastPolls
        .getOrDefault(name(lease.holder().worker()), Instant.MIN)
        .isAfter(lease.timing().leasedAt().minus(CLOCK_SKEW));
  }

  /// A worker that shares its slots among queues doesn't poll one while others fill them. Any later
  /// lease of it shows that it had room, and skipped the handler.
  private boolean isBusyElsewhere(QueueHandler handler, Set<String> workers) {
    List<QueueTicket> first = reader.leases().ready(handler.queue(), List.of(handler.handler()), 1);
    NamespaceName namespace = NamespaceName.of(handler.queue());
    return !first.isEmpty()
        && polls.reversed().keySet().stream()
            .filter(poll -> workers.contains(poll.worker))
            .map(Poll::queue)
            .filter(queue ->
                !queue.equals(handler.queue()) && NamespaceName.of(queue).equals(namespace))
            .distinct()
            .limit(MAX_OTHER_QUEUES)
            .flatMap(this::leases)
            .anyMatch(lease ->
                workers.contains(lease.holder().worker())
                    && lease
                        .timing()
                        .leasedAt()
                        .isBefore(first.getFirst().asked().plus(CLOCK_SKEW)));
  }

  private Stream<StoredLease> leases(String queue) {
    return reader.leases().open(queue, MAX_LEASES_READ).stream().filter(StoredLease::isOfWorker);
  }

  private static String name(@Nullable String worker) {
    return Objects.requireNonNullElse(worker, "");
  }
}
