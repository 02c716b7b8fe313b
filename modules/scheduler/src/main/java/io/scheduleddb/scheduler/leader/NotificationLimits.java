package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks which namespaces have no room for notification jobs, and when each namespace can use its
/// overflow job again. Runs on the leader. The state machine makes the final check of quotas. The
/// job limit and the storage limit are node settings, so they are checked only here.
final class NotificationLimits {
  /// The shortest time between two overflow jobs of a namespace, unless the second has an alert.
  static final Duration OVERFLOW_INTERVAL = Duration.ofSeconds(10);

  private final JobStore.Reader reader;
  private final Capacity capacity;
  private final long jobLimit;
  private final Map<NamespaceName, Instant> refusedAt = new HashMap<>();
  private final Map<NamespaceName, Instant> overflowedAt = new HashMap<>();

  /// The recipients with pending notifications whose last overflow job didn't complete.
  private final Set<Recipient> unreachable = new HashSet<>();

  /// Caches lookups during one pass over the recipients.
  private final Map<NamespaceName, Boolean> full = new HashMap<>();

  private final Map<NamespaceName, Optional<Job>> overflowJobs = new HashMap<>();
  private long sentJobs;

  NotificationLimits(JobStore.Reader reader, Capacity capacity, long jobLimit) {
    this.reader = reader;
    this.capacity = capacity;
    this.jobLimit = jobLimit;
  }

  /// Starts a pass over the recipients.
  void beginPass(Instant now) {
    full.clear();
    overflowJobs.clear();
    sentJobs = 0;
    refusedAt.values().removeIf(at -> hasExpired(at, now));
    overflowedAt.values().removeIf(at -> hasExpired(at, now));
  }

  /// Ends a pass in which `pending` had notifications.
  void endPass(Set<Recipient> pending) {
    unreachable.retainAll(pending);
  }

  private static boolean hasExpired(Instant at, Instant now) {
    return now.isBefore(at) || !now.isBefore(at.plus(OVERFLOW_INTERVAL));
  }

  /// Returns the maximum number of notification jobs that can be created in a namespace. The result
  /// is 0 or less if a limit is reached.
  long room(NamespaceName name) {
    boolean limited =
        refusedAt.containsKey(name)
            || capacity.shortage() != null
            || reader.writeBudget().isLimited()
            || full.computeIfAbsent(name, this::isFull);
    return limited ? 0 : jobLimit - sum(reader.counts()) - sentJobs;
  }

  private boolean isFull(NamespaceName name) {
    NamespaceStore.Reader namespaces = reader.namespaces();
    Namespace namespace = namespaces.namespace(name);
    Quota quota = namespace == null ? Quota.NONE : namespace.quota();
    return (quota.maxJobs() > 0 && sum(namespaces.counts(name)) >= quota.maxJobs())
        || (quota.maxBytes() > 0 && namespaces.usage(name).total() >= quota.maxBytes());
  }

  private static long sum(Map<JobStatus, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  void sent(int jobs) {
    sentJobs += jobs;
  }

  void refused(NamespaceName name, Instant now) {
    refusedAt.put(name, now);
  }

  /// Returns whether a namespace can have a new overflow job for a notification, and notes how the
  /// previous one ended if it called the same URL.
  boolean mayOverflow(NamespaceName name, Notification.Place place) {
    Job job =
        overflowJobs
            .computeIfAbsent(
                name, _ -> Optional.ofNullable(reader.job(Notification.overflowJob(name))))
            .orElse(null);
    if (job != null && !job.status().isFinal()) {
      return false;
    }
    if (job != null
        && job.spec().target() instanceof Target.Http target
        && target.url().equals(place.destination().url())) {
      if (job.status() == JobStatus.COMPLETED) {
        unreachable.remove(Recipient.of(place));
      } else {
        unreachable.add(Recipient.of(place));
      }
    }
    return !overflowedAt.containsKey(name) || (place.isRecurringAlert() && !isUnreachable(place));
  }

  boolean isUnreachable(Notification.Place place) {
    return unreachable.contains(Recipient.of(place));
  }

  /// Notes a new overflow job, and returns whether it is the first of its interval.
  boolean overflowed(NamespaceName name, Instant now) {
    return overflowedAt.putIfAbsent(name, now) == null;
  }
}
