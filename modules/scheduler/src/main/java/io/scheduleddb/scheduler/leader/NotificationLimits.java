package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.namespace.JobRoom;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NamespaceStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tracks which namespaces have no room for notification jobs, and when each namespace can use an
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

  /// Caches lookups during one pass over the recipients.
  private final Map<NamespaceName, Boolean> full = new HashMap<>();

  private final Map<NamespaceName, List<Job>> overflowJobs = new HashMap<>();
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
    return limited ? 0 : JobRoom.of(jobLimit, reader.counts(), Set.of()).free() - sentJobs;
  }

  private boolean isFull(NamespaceName name) {
    NamespaceStore.Reader namespaces = reader.namespaces();
    Namespace namespace = namespaces.namespace(name);
    Quota quota = namespace == null ? Quota.NONE : namespace.quota();
    return (quota.maxJobs() > 0
            && !JobRoom.of(quota.maxJobs(), namespaces.counts(name), Set.of()).fits(1))
        || (quota.maxBytes() > 0 && namespaces.usage(name).total() >= quota.maxBytes());
  }

  void sent(int jobs) {
    sentJobs += jobs;
  }

  void refused(NamespaceName name, Instant now) {
    refusedAt.put(name, now);
  }

  /// Returns the ID for a new overflow job with a notification, or null if that has to wait. A
  /// destination that is down must not take all IDs, so each URL has at most one unfinished job.
  @Nullable JobId freeOverflowJob(NamespaceName name, Notification.Place place) {
    if (overflowedAt.containsKey(name) && !place.isRecurringAlert()) {
      return null;
    }
    List<JobId> ids = Notification.overflowJobs(name);
    List<Job> unfinished =
        overflowJobs.computeIfAbsent(
            name,
            _ ->
                ids.stream()
                    .flatMap(id -> Stream.ofNullable(reader.job(id)))
                    .filter(job -> !job.status().isFinal())
                    .toList());
    String url = place.destination().url();
    return unfinished.stream().anyMatch(job -> url.equals(job.spec().target().url()))
        ? null
        : ids.stream()
            .filter(id -> unfinished.stream().noneMatch(job -> job.id().equals(id)))
            .findFirst()
            .orElse(null);
  }

  /// Notes a new overflow job, and returns whether it is the first of its interval.
  boolean overflowed(NamespaceName name, Instant now) {
    return overflowedAt.putIfAbsent(name, now) == null;
  }
}
