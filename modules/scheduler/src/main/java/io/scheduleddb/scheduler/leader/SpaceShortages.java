package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Overdraft;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides which limits are close enough that [EarlyPurger] should make room: a tenth of each stays
/// free. Only stored counters are read, so the result reflects a purge at once.
final class SpaceShortages {
  /// The fraction of `max_bytes` at which a namespace needs room.
  private static final double NEAR_QUOTA = 0.9;

  private static final int MAX_NAMESPACES = 10_000;

  private final JobStore.Reader reader;
  private final long jobLimit;

  /// The largest refused request of each namespace, and of the cluster, since [#forgetRequests].
  private final Map<NamespaceName, Integer> refused = new HashMap<>();

  private int refusedByCluster;

  SpaceShortages(JobStore.Reader reader, long jobLimit) {
    this.reader = reader;
    this.jobLimit = jobLimit;
  }

  /// Notes a refusal, whose request may need more than the usual tenth.
  void note(Inbox.Message.RoomWanted request) {
    NamespaceName namespace = request.namespace();
    if (namespace == null) {
      refusedByCluster = Math.max(refusedByCluster, request.jobs());
    } else {
      refused.merge(namespace, request.jobs(), Math::max);
    }
  }

  void forgetRequests() {
    refused.clear();
    refusedByCluster = 0;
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
    return namespace != null
        && maxBytes > 0
        && reader.namespaces().usage(namespace.name()).total() >= maxBytes * NEAR_QUOTA;
  }

  /// Returns whether a namespace is a tenth beyond a quota, so that parents wait or soon will.
  boolean isBeyondQuota(NamespaceName name) {
    Quota quota = quota(reader.namespaces().namespace(name));
    long jobs = reader.namespaces().counts(name).values().stream().mapToLong(Long::longValue).sum();
    return (quota.maxJobs() > 0 && jobs - quota.maxJobs() >= Math.ceilDiv(quota.maxJobs(), 10))
        || (quota.maxBytes() > 0
            && reader.namespaces().usage(name).total()
                >= Overdraft.CHILDREN.bytes(quota.maxBytes()));
  }

  /// Returns how many jobs of any namespace should go.
  long excessJobs() {
    return excess(reader.counts(), jobLimit, refusedByCluster);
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
            refused.getOrDefault(namespace.name(), 0));
  }

  private static long excess(Map<JobStatus, Long> counts, long limit, int wanted) {
    long jobs = counts.values().stream().mapToLong(Long::longValue).sum();
    long finished =
        counts.getOrDefault(JobStatus.COMPLETED, 0L) + counts.getOrDefault(JobStatus.CANCELLED, 0L);
    // A request that can't fit anyway must not cost the history.
    long room = Math.max(Math.ceilDiv(limit, 10), jobs - finished + wanted <= limit ? wanted : 0);
    return Math.clamp(jobs + room - limit, 0, finished);
  }

  private static Quota quota(@Nullable Namespace namespace) {
    return namespace == null ? Quota.NONE : namespace.quota();
  }
}
