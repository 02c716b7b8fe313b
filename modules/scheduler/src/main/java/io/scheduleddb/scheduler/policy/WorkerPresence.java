package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.coordination.WorkerPolls.Sighting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Distinguishes an absent worker from a busy one.
///
/// A poll is logged whenever its worker has room and one of its handlers has work. So a handler
/// with waiting work has a worker only if it is being offered, or if a worker that offered it holds
/// a lease. The two questions differ in their doubts: [#isCertainlyAbsent] drops work, so it
/// believes that a worker still offers whatever it once did. For reports, that would hide a renamed
/// handler for as long as its worker's name is in use, so [#isBusy] and [#lastSeen] don't.
public record WorkerPresence(WorkerPolls polls, JobStore.Reader reader) {
  private static final int MAX_LEASES_READ = 256;
  private static final int MAX_OTHER_QUEUES = 8;

  /// How far a lease's time in the log may be ahead of this node's time of its poll.
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  /// Returns the handler that a ticket waits for.
  public static QueueHandler handlerOf(QueueTicket ticket) {
    return new QueueHandler(ticket.placement().name(), ticket.handler());
  }

  /// Returns whether no worker can have offered a handler after `since`.
  public boolean isCertainlyAbsent(QueueHandler handler, Instant since) {
    Map<String, Sighting> workers = polls.sightings(handler);
    if (polls.hasForgotten(NamespaceName.of(handler.queue()), since)
        || workers.values().stream().anyMatch(it -> it.activeAt().isAfter(since) && mayOffer(it))) {
      return false;
    }
    List<StoredLease> leases = reader.leases().open(handler.queue(), MAX_LEASES_READ);
    return leases.size() < MAX_LEASES_READ
        && leases.stream()
            .filter(StoredLease::isOfWorker)
            .noneMatch(lease ->
                handler.handler().equals(lease.holder().handler())
                    || mayOffer(workers.get(name(lease))))
        && leasesElsewhere(handler, workers, WorkerPresence::mayOffer).findAny().isEmpty();
  }

  /// Returns when a handler with waiting work last had a worker, or [Instant#MIN] if that is
  /// unknown.
  public Instant lastSeen(QueueHandler handler, Instant now) {
    return isBusy(handler)
        ? now
        : polls.sightings(handler).values().stream()
            .map(Sighting::offeredAt)
            .max(Instant::compareTo)
            .orElse(Instant.MIN);
  }

  /// Returns whether a worker that offers a handler with waiting work may be too busy to poll.
  public boolean isBusy(QueueHandler handler) {
    Map<String, Sighting> workers = polls.sightings(handler);
    boolean isBusy =
        leases(handler.queue()).anyMatch(lease -> offeredSince(lease, workers.get(name(lease))));
    return isBusy || isBusyElsewhere(handler, workers);
  }

  /// A lease without a known poll predates this node's start.
  private static boolean offeredSince(StoredLease lease, @Nullable Sighting holder) {
    Instant since = lease.timing().leasedAt().minus(CLOCK_SKEW);
    return holder == null || !holder.polledAt().isAfter(since) || holder.offeredAt().isAfter(since);
  }

  /// A lease that began after the work was ready shows that its worker had room, and skipped the
  /// handler.
  private boolean isBusyElsewhere(QueueHandler handler, Map<String, Sighting> workers) {
    List<QueueTicket> first = reader.leases().ready(handler.queue(), List.of(handler.handler()), 1);
    return !first.isEmpty()
        && leasesElsewhere(
                handler, workers, it -> hasPolled(it) && it.offeredAt().equals(it.polledAt()))
            .anyMatch(lease ->
                lease.timing().leasedAt().isBefore(first.getFirst().asked().plus(CLOCK_SKEW)));
  }

  /// A worker that shares its slots among several queues doesn't poll one while others fill them.
  private Stream<StoredLease> leasesElsewhere(
      QueueHandler handler, Map<String, Sighting> workers, Predicate<Sighting> offers) {
    Set<String> names =
        workers.values().stream()
            .filter(it -> !it.worker().isEmpty() && offers.test(it))
            .map(Sighting::worker)
            .collect(Collectors.toSet());
    return polls.otherQueues(handler.queue(), names, MAX_OTHER_QUEUES).stream()
        .flatMap(this::leases)
        .filter(lease -> names.contains(name(lease)));
  }

  /// Workers without a name can't be distinguished, so they may offer anything.
  private static boolean mayOffer(@Nullable Sighting it) {
    return it == null
        || it.worker().isEmpty()
        || !hasPolled(it)
        || it.offeredAt().isAfter(Instant.MIN);
  }

  private static boolean hasPolled(Sighting it) {
    return it.polledAt().isAfter(Instant.MIN);
  }

  private Stream<StoredLease> leases(String queue) {
    return reader.leases().open(queue, MAX_LEASES_READ).stream().filter(StoredLease::isOfWorker);
  }

  private static String name(StoredLease lease) {
    return Objects.requireNonNullElse(lease.holder().worker(), "");
  }
}
