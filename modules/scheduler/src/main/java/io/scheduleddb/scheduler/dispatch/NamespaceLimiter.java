package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Enforces the concurrency and rate quotas of namespaces. The leader starts all calls, so it can
/// enforce them alone. A new leader counts from zero, so a quota can briefly be exceeded while
/// calls of the previous leader are still in flight.
///
/// Under a rate limit, only the entries that will start next are given a start time. The others
/// wait for a permit, like the entries that exceed the concurrency limit.
final class NamespaceLimiter implements CallLimit {
  /// The maximum number of entries per namespace that are given a start time.
  private static final int MAX_TIMED_ENTRIES = 256;

  /// Distinguishes the scope of a namespace from that of a host. A host name never contains a
  /// space.
  static final String PREFIX = "namespace ";

  /// Reports of trouble are counted separately, so that they never wait for the backlog that they
  /// report.
  private static final String ALERTS = " (alerts)";

  private static final int PAGE = 1_000;

  private final NamespaceStore.Reader store;
  private final HostLimiter permits = new HostLimiter(this::limit);
  private final RateLimiter rates = new RateLimiter();
  private final Map<Call, String> inFlight = new HashMap<>();

  /// Maps each entry that has a start time to its scope. `timedCounts` counts them per scope.
  private final Map<SlotEntry, String> timed = new HashMap<>();

  private final Map<String, Integer> timedCounts = new HashMap<>();
  private Map<String, Quota> quotas = Map.of();

  /// Identifies a call. Two calls of different epochs can be in flight for the same entry.
  private record Call(SlotEntry entry, long epoch) {
    Call(InFlightAttempt flight) {
      this(flight.entry(), flight.epoch());
    }
  }

  NamespaceLimiter(NamespaceStore.Reader store) {
    this.store = store;
  }

  /// Reloads the quotas. Returns the entries whose start times are no longer valid.
  List<SlotEntry> refresh() {
    Map<String, Quota> all = new HashMap<>();
    List<Namespace> page = store.namespaces("", PAGE);
    while (!page.isEmpty()) {
      for (Namespace namespace : page) {
        if (namespace.quota().limitsCalls()) {
          all.put(PREFIX + namespace.name(), namespace.quota());
          all.put(PREFIX + namespace.name() + ALERTS, namespace.quota());
        }
      }
      page = store.namespaces(page.getLast().name().value(), PAGE);
    }
    quotas = all;
    List<SlotEntry> waiting = List.copyOf(timed.keySet());
    waiting.forEach(rates::settled);
    timed.clear();
    timedCounts.clear();
    return waiting;
  }

  static boolean isNamespace(String scope) {
    return scope.startsWith(PREFIX);
  }

  /// Returns the scope of a job's namespace, or null if the namespace doesn't limit calls.
  @Nullable String scopeOf(Job job) {
    if (quotas.isEmpty()) {
      return null;
    }
    String scope = scope(job.id());
    return quotas.containsKey(scope) ? scope : null;
  }

  /// Returns the scope of a job's calls, whether or not its namespace limits them.
  static String scope(JobId job) {
    return PREFIX + job.namespace() + (Notification.mayReportTrouble(job) ? ALERTS : "");
  }

  /// Returns the limiter for the namespaces' permits and waiting entries. It treats each namespace
  /// as a host.
  HostLimiter permits() {
    return permits;
  }

  private int limit(String scope) {
    Quota quota = quotas.get(scope);
    int max = quota == null || quota.concurrency() == 0 ? Integer.MAX_VALUE : quota.concurrency();
    return isTimedLimitReached(scope) ? 0 : max;
  }

  private boolean isTimedLimitReached(String scope) {
    return timedCounts.getOrDefault(scope, 0) >= MAX_TIMED_ENTRIES;
  }

  /// Returns the time at which the rate limit of the job's namespace allows the call to start. If
  /// too many entries already have a start time, returns `now`, and the entry then waits for a
  /// permit.
  private Instant start(String scope, SlotEntry entry, Instant now) {
    Quota quota = quotas.get(scope);
    Queue.Rate rate = quota == null ? null : quota.callRate();
    if (rate == null) {
      return now;
    }
    if (isTimedLimitReached(scope) && !timed.containsKey(entry)) {
      return now;
    }
    Instant start = rates.start(scope, rate, entry, now);
    if (!start.isAfter(now)) {
      var _ = forget(entry);
    } else if (timed.put(entry, scope) == null) {
      timedCounts.merge(scope, 1, Integer::sum);
    }
    return start;
  }

  /// Drops the start time of an entry. Returns its scope, or null if it had no start time.
  private @Nullable String forget(SlotEntry entry) {
    String scope = timed.remove(entry);
    if (scope != null) {
      timedCounts.merge(scope, -1, Integer::sum);
    }
    return scope;
  }

  @Override
  public Admission admit(InFlightAttempt flight, Instant now) {
    String scope = scopeOf(flight.job());
    if (scope == null) {
      return Admission.ADMITTED;
    }
    Instant start = start(scope, flight.entry(), now);
    if (start.isAfter(now)) {
      return new Admission.NotBefore(start);
    }
    if (!permits.enter(scope, Integer.MAX_VALUE)) {
      return new Admission.NoPermit(scope);
    }
    inFlight.put(new Call(flight), scope);
    return Admission.ADMITTED;
  }

  @Override
  public void started(InFlightAttempt flight, Instant now) {
    String scope = scopeOf(flight.job());
    if (scope != null) {
      rates.started(scope, flight.entry(), now);
    }
  }

  @Override
  public @Nullable String free(InFlightAttempt flight) {
    rates.ended(flight.entry());
    String scope = inFlight.remove(new Call(flight));
    if (scope != null) {
      permits.leave(scope);
    }
    return scope;
  }

  /// Forgets a settled entry. Returns the scope that now has room for another entry, if any.
  @Nullable String settled(SlotEntry entry) {
    rates.settled(entry);
    return forget(entry);
  }

  /// Forgets the waiting entries. Calls in flight keep their permits until they end.
  void forgetWaiting() {
    permits.forgetWaiting();
    var _ = refresh();
    rates.clear();
  }
}
