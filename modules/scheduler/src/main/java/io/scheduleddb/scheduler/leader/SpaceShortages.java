package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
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

/// Decides for which limits [EarlyPurger] should make room, up to a tenth of each. It does so only
/// if that can help, and for a limit on jobs only shortly after a create has reached it. Usage is
/// read from stored counters, so the result reflects a purge at once.
final class SpaceShortages {
  /// The fraction of `max_bytes` at which a namespace needs room.
  private static final double NEAR_QUOTA = 0.9;

  private static final int MAX_NAMESPACES = 10_000;

  /// How long a request counts. It outlasts the minimum age of the jobs that it had to wait for.
  private static final Duration DEMAND_LASTS = Duration.ofMinutes(2);

  /// Up to this many finished jobs are measured. The size of more is estimated from above.
  private static final int MAX_MEASURED_JOBS = 100;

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
    boolean canFit =
        name == null
            ? canFit(reader.counts(), jobLimit, demand)
            : canFit(
                reader.namespaces().counts(name),
                quota(reader.namespaces().namespace(name)).maxJobs(),
                demand);
    // Children that don't fit yet will once their siblings have finished.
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

  /// Forgets the sizes of all requests, which a retry reports again, and old requests entirely.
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
    Map<JobStatus, Long> counts = reader.namespaces().counts(name);
    if (finished(counts) > MAX_MEASURED_JOBS) {
      return usage.bytes(Usage.Kind.JOBS) - (total(counts) - finished(counts)) * StoredSize.JOB
          > ofJobs;
    }
    Set<JobStatus> statuses = Set.of(JobStatus.COMPLETED, JobStatus.CANCELLED);
    JobFilter filter =
        new JobFilter(statuses, false, Map.of(), Set.of(), null, Set.of(), false, name, null, null);
    // One job at a time, because each can be large.
    List<Job> next = reader.jobs(filter, 0, 1);
    while (ofJobs >= 0 && !next.isEmpty()) {
      ofJobs -= StoredSize.of(next.getFirst().spec());
      next = reader.jobs(filter, next.getFirst().number(), 1);
    }
    return ofJobs < 0;
  }

  /// Returns whether a namespace is a tenth beyond a quota, so that parents wait or soon will.
  boolean isBeyondQuota(NamespaceName name) {
    Quota quota = quota(reader.namespaces().namespace(name));
    long jobs = total(reader.namespaces().counts(name));
    return (quota.maxJobs() > 0 && jobs - quota.maxJobs() >= Math.ceilDiv(quota.maxJobs(), 10))
        || (quota.maxBytes() > 0
            && reader.namespaces().usage(name).total()
                >= Overdraft.CHILDREN.bytes(quota.maxBytes()));
  }

  /// Returns how many jobs of any namespace should go.
  long excessJobs() {
    return excess(reader.counts(), jobLimit, demands.get(Optional.<NamespaceName>empty()));
  }

  /// Returns how many jobs of a namespace should go, for its quota or the limit of the cluster.
  long excessJobs(NamespaceName name) {
    return Math.max(excessJobs(), excessJobs(reader.namespaces().namespace(name)));
  }

  private long excessJobs(@Nullable Namespace namespace) {
    long maxJobs = quota(namespace).maxJobs();
    return namespace == null || maxJobs == 0
        ? 0
        : excess(
            reader.namespaces().counts(namespace.name()),
            maxJobs,
            demands.get(Optional.of(namespace.name())));
  }

  private static long excess(Map<JobStatus, Long> counts, long limit, @Nullable Demand demand) {
    if (demand == null || !canFit(counts, limit, demand)) {
      return 0;
    }
    long room = Math.max(Math.ceilDiv(limit, 10), demand.jobs);
    return Math.clamp(total(counts) + room - limit, 0, finished(counts));
  }

  private static boolean canFit(Map<JobStatus, Long> counts, long limit, Demand demand) {
    return total(counts) - finished(counts) + Math.max(1, demand.jobs)
        <= (demand.mayOverdraw ? Overdraft.CHILDREN.jobs(limit) : limit);
  }

  private static long total(Map<JobStatus, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  private static long finished(Map<JobStatus, Long> counts) {
    return counts.getOrDefault(JobStatus.COMPLETED, 0L)
        + counts.getOrDefault(JobStatus.CANCELLED, 0L);
  }

  private static Quota quota(@Nullable Namespace namespace) {
    return namespace == null ? Quota.NONE : namespace.quota();
  }
}
