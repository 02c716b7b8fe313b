package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.MisfireRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Distinguishes an absent worker from a busy one, for jobs with `worker_absence: misfire`.
///
/// An idle worker takes a waiting execution at once. So if one keeps waiting although its queue
/// allows a lease, its handler has a worker only if that worker holds a lease, or is between two
/// leases. Only this leader's memory knows of the latter, and whatever it doesn't know counts as
/// presence. Dispatcher thread only.
final class WorkerPresence {
  private static final int MAX_WORKERS = 1_000;
  private static final int MAX_MERGED_HANDLERS = 256;
  private static final int MAX_LEASES_READ = 256;
  private static final int MAX_OTHER_QUEUES = 8;

  private record Worker(String queue, @Nullable String name) {}

  /// @param handlers null if they are unknown
  private record Activity(Instant at, @Nullable List<String> handlers) {
    boolean mayOffer(String handler) {
      return handlers == null || handlers.contains(handler);
    }
  }

  private final JobStore.Reader reader;

  /// The last activity of each worker, oldest first.
  private final SequencedMap<Worker, Activity> workers = new LinkedHashMap<>();

  private final Map<NamespaceName, Integer> counts = new HashMap<>();

  /// The last activity that each namespace has lost to the limit, while that is recent.
  private final Map<NamespaceName, Instant> forgottenUntil = new HashMap<>();

  WorkerPresence(JobStore.Reader reader) {
    this.reader = reader;
  }

  void note(Inbox.Message.WorkerActive active, Instant now) {
    Worker worker = new Worker(active.queue(), active.worker());
    Activity before = workers.get(worker);
    List<String> handlers = merged(before == null ? null : before.handlers, active.handlers());
    // Workers without a name can't be distinguished.
    workers.putLast(worker, new Activity(now, worker.name == null ? null : handlers));
    if (before == null) {
      counts.merge(NamespaceName.of(worker.queue), 1, Integer::sum);
    }
    if (workers.size() > MAX_WORKERS) {
      forgetOne(now.minus(MisfireRules.GRACE));
    }
  }

  /// Forgets an inactive worker, or else one of the namespace that has the most.
  private void forgetOne(Instant since) {
    NamespaceName largest =
        Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    Map.Entry<Worker, Activity> oldest =
        workers.entrySet().stream()
            .filter(each ->
                !each.getValue().at.isAfter(since)
                    || NamespaceName.of(each.getKey().queue).equals(largest))
            .findFirst()
            .orElseThrow();
    NamespaceName namespace = NamespaceName.of(oldest.getKey().queue);
    forgottenUntil.put(namespace, oldest.getValue().at);
    forgottenUntil.values().removeIf(at -> !at.isAfter(since));
    counts.computeIfPresent(namespace, (_, count) -> count == 1 ? null : count - 1);
    workers.remove(oldest.getKey());
  }

  /// Combines two polls, because several processes may share a name. Null means unknown.
  private static @Nullable List<String> merged(
      @Nullable List<String> before, @Nullable List<String> now) {
    if (before == null || now == null || before.equals(now)) {
      return before == null ? now : before;
    }
    return Stream.concat(now.stream(), before.stream())
        .distinct()
        .limit(Math.max(now.size(), MAX_MERGED_HANDLERS))
        .toList();
  }

  /// Returns the handlers without a worker among those of `tickets`.
  ///
  /// @param availableSince since when workers have been able to poll
  List<QueueHandler> absent(List<QueueTicket> tickets, Instant availableSince, Instant now) {
    Instant since = now.minus(MisfireRules.GRACE);
    if (availableSince.isAfter(since)) {
      return List.of();
    }
    List<QueueHandler> absent = new ArrayList<>();
    for (QueueHandler handler : watchedHandlers(tickets)) {
      if (!allowsLease(handler.queue(), now)) {
        // Workers need time to poll once the queue allows leases again.
        note(new Inbox.Message.WorkerActive(handler.queue(), null, null), now);
      } else if (!wasActive(handler, since) && !holdsLease(handler)) {
        absent.add(handler);
      }
    }
    return absent;
  }

  private List<QueueHandler> watchedHandlers(List<QueueTicket> tickets) {
    return tickets.stream()
        .filter(ticket -> {
          Job job = reader.job(ticket.job());
          return job != null
              && job.spec().policies().workerAbsence() == Policies.WorkerAbsence.MISFIRE;
        })
        .map(ticket ->
            new QueueHandler(
                ticket.placement().name(), Objects.requireNonNull(ticket.work()).handler()))
        .distinct()
        .toList();
  }

  private boolean allowsLease(String queue, Instant now) {
    Namespace namespace = reader.namespaces().namespace(NamespaceName.of(queue));
    return reader
            .leases()
            .limits(queue, namespace == null ? Quota.NONE : namespace.quota())
            .allowed(now)
        > 0;
  }

  private boolean wasActive(QueueHandler handler, Instant since) {
    return forgottenUntil.getOrDefault(NamespaceName.of(handler.queue()), since).isAfter(since)
        || workers.reversed().entrySet().stream()
            .takeWhile(each -> each.getValue().at.isAfter(since))
            .anyMatch(each ->
                each.getKey().queue.equals(handler.queue())
                    && each.getValue().mayOffer(handler.handler()));
  }

  private boolean holdsLease(QueueHandler handler) {
    List<StoredLease> leases = reader.leases().open(handler.queue(), MAX_LEASES_READ);
    return leases.size() == MAX_LEASES_READ
        || isBusyInAnotherQueue(handler)
        || leases.stream()
            .filter(StoredLease::isOfWorker)
            .anyMatch(lease -> {
              Activity known = workers.get(new Worker(handler.queue(), lease.holder().worker()));
              return known == null
                  || handler.handler().equals(lease.holder().handler())
                  || known.mayOffer(handler.handler());
            });
  }

  /// A worker that shares its slots among several queues doesn't poll one while others fill them.
  private boolean isBusyInAnotherQueue(QueueHandler handler) {
    Set<String> names = new HashSet<>();
    workers.forEach((worker, activity) -> {
      if (worker.name != null
          && worker.queue.equals(handler.queue())
          && activity.mayOffer(handler.handler())) {
        names.add(worker.name);
      }
    });
    NamespaceName namespace = NamespaceName.of(handler.queue());
    return workers.reversed().keySet().stream()
        .filter(worker -> names.contains(worker.name))
        .map(Worker::queue)
        .filter(
            queue -> !queue.equals(handler.queue()) && NamespaceName.of(queue).equals(namespace))
        .distinct()
        .limit(MAX_OTHER_QUEUES)
        .flatMap(queue -> reader.leases().open(queue, MAX_LEASES_READ).stream())
        .anyMatch(lease -> names.contains(lease.holder().worker()));
  }
}
