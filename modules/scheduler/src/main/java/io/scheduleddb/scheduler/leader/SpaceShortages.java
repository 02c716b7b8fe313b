package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.namespace.JobRoom;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Overdraft;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides for which limits [EarlyPurger] should make room.
///
/// Purging early costs users their history, so it frees only a tenth of a limit, and only if that
/// can help. A limit on jobs needs room only for a short time after a create has reached it. Usage
/// is read from stored counters, so the result reflects a purge at once.
final class SpaceShortages {
  /// The fraction of `max_bytes` at which a namespace needs room.
  private static final double NEAR_QUOTA = 0.9;

  private static final int MAX_NAMESPACES = 10_000;

  /// How long a request for room counts. Jobs can't be purged for a minute after they finish, so a
  /// shorter time could end before any room is made.
  private static final Duration DEMAND_LASTS = Duration.ofMinutes(2);

  /// Up to this many finished jobs are measured. The size of more is estimated from above.
  private static final int MAX_MEASURED_JOBS = 100;

  private static final Set<JobStatus> FINISHED = EarlyPurge.ALL.statuses();

  private final JobStore.Reader reader;
  private final long jobLimit;

  /// The empty key stands for the limit of the cluster.
  private final Map<Optional<NamespaceName>, Demand> demands = new HashMap<>();

  private final Map<NamespaceName, Instant> overdrawnAt = new HashMap<>();

  /// @param jobs the size of the largest refused request, which may need more than a tenth
  private record Demand(Instant at, int jobs, boolean mayOverdraw) {
    Demand and(Demand later) {
      return new Demand(later.at, Math.max(jobs, later.jobs), mayOverdraw || later.mayOverdraw);
    }
  }

  SpaceShortages(JobStore.Reader reader, long jobLimit) {
    this.reader = reader;
    this.jobLimit = jobLimit;
  }

  /// Notes a request, unless it wouldn't fit even without the finished jobs.
  void note(Inbox.Message.RoomWanted request, Instant now) {
    NamespaceName name = request.namespace();
    Demand demand = new Demand(now, request.jobs(), request.mayOverdraw());
    boolean canFit = canFit(name == null ? clusterRoom() : room(name), demand);
    // Children fit once their siblings have finished and are purged, so their demand always counts.
    if (canFit || demand.mayOverdraw) {
      demands.merge(
          Optional.ofNullable(name), canFit ? demand : new Demand(now, 0, true), Demand::and);
    }
  }

  void noteOverdraft(NamespaceName name, Instant now) {
    overdrawnAt.put(name, now);
  }

  void forgetAll() {
    demands.clear();
    overdrawnAt.clear();
  }

  /// Forgets old requests, and the sizes of all others. A large request causes only one large
  /// purge, because its size is reported again if it is retried and still doesn't fit.
  void forgetRequests(Instant now) {
    Instant oldest = now.minus(DEMAND_LASTS);
    demands.values().removeIf(demand -> demand.at.isBefore(oldest));
    demands.replaceAll((_, demand) -> new Demand(demand.at, 0, demand.mayOverdraw));
    overdrawnAt.values().removeIf(oldest::isAfter);
  }

  /// Returns the namespaces that are close to one of their quotas.
  List<NamespaceName> nearQuota() {
    return reader.namespaces().namespaces("", MAX_NAMESPACES).stream()
        .filter(each -> isNearByteQuota(each) || excessJobs(each) > 0)
        .map(Namespace::name)
        .toList();
  }

  boolean isNearByteQuota(NamespaceName name) {
    return isNearByteQuota(reader.namespaces().namespace(name));
  }

  private boolean isNearByteQuota(@Nullable Namespace namespace) {
    long maxBytes = quota(namespace).maxBytes();
    if (namespace == null || maxBytes == 0) {
      return false;
    }
    Usage usage = reader.namespaces().usage(namespace.name());
    return usage.total() >= maxBytes * NEAR_QUOTA
        && (overdrawnAt.containsKey(namespace.name())
            || mayFreeMoreThan(usage.total() - maxBytes, namespace.name(), usage));
  }

  private boolean mayFreeMoreThan(long bytes, NamespaceName name, Usage usage) {
    long ofJobs = bytes - usage.bytes(Usage.Kind.HISTORY);
    if (ofJobs < 0) {
      return true;
    }
    JobRoom room = room(name);
    if (room.purgeable() > MAX_MEASURED_JOBS) {
      return usage.bytes(Usage.Kind.JOBS) - (room.jobs() - room.purgeable()) * StoredSize.JOB
          > ofJobs;
    }
    JobFilter filter =
        new JobFilter(FINISHED, false, Map.of(), Set.of(), null, Set.of(), false, name, null, null);
    // One job at a time, because each can be large.
    List<Job> next = reader.jobs(filter, 0, 1);
    while (ofJobs >= 0 && !next.isEmpty()) {
      ofJobs -= StoredSize.of(next.getFirst().spec());
      next = reader.jobs(filter, next.getFirst().number(), 1);
    }
    return ofJobs < 0;
  }

  /// Returns whether a namespace is a tenth beyond a quota. That is the least overdraft that
  /// children get, and their parents have to wait once it is used up.
  boolean isBeyondQuota(NamespaceName name) {
    Quota quota = quota(reader.namespaces().namespace(name));
    return (quota.maxJobs() > 0 && room(name).excess(0) >= Math.ceilDiv(quota.maxJobs(), 10))
        || (quota.maxBytes() > 0
            && reader.namespaces().usage(name).total()
                >= Overdraft.CHILDREN.bytes(quota.maxBytes()));
  }

  /// Returns how many jobs of any namespace should go.
  long excessJobs() {
    return excess(clusterRoom(), demands.get(Optional.<NamespaceName>empty()));
  }

  /// Returns how many jobs of a namespace should go, for its quota or the limit of the cluster.
  long excessJobs(NamespaceName name) {
    return Math.max(excessJobs(), excessJobs(reader.namespaces().namespace(name)));
  }

  private long excessJobs(@Nullable Namespace namespace) {
    return namespace == null || namespace.quota().maxJobs() == 0
        ? 0
        : excess(room(namespace.name()), demands.get(Optional.of(namespace.name())));
  }

  private static long excess(JobRoom room, @Nullable Demand demand) {
    if (demand == null || !canFit(room, demand)) {
      return 0;
    }
    long wanted = Math.max(Math.ceilDiv(room.limit(), 10), demand.jobs);
    return Math.min(room.excess(wanted), room.purgeable());
  }

  private static boolean canFit(JobRoom room, Demand demand) {
    long limit = demand.mayOverdraw ? Overdraft.CHILDREN.jobs(room.limit()) : room.limit();
    return room.withLimit(limit).fitsAfterPurge(Math.max(1, demand.jobs));
  }

  private JobRoom clusterRoom() {
    return JobRoom.of(jobLimit, reader.counts(), FINISHED);
  }

  private JobRoom room(NamespaceName name) {
    long maxJobs = quota(reader.namespaces().namespace(name)).maxJobs();
    return JobRoom.of(maxJobs, reader.namespaces().counts(name), FINISHED);
  }

  private static Quota quota(@Nullable Namespace namespace) {
    return namespace == null ? Quota.NONE : namespace.quota();
  }
}
