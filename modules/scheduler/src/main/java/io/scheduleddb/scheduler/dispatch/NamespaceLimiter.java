package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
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
/// enforce them alone. A new leader counts from zero, so calls of its predecessor can briefly
/// exceed a quota.
///
/// Under a rate limit, only the entries that will start next are given a start time. The others
/// wait for a permit, like the entries that exceed the concurrency limit.
final class NamespaceLimiter {
  /// The maximum number of entries per namespace that are given a start time.
  private static final int NEXT = 256;

  /// Distinguishes a namespace from a host, which never contains a space.
  private static final String PREFIX = "namespace ";

  private static final int PAGE = 1_000;

  private final NamespaceStore.Reader store;
  private final HostLimiter places = new HostLimiter(this::limit);
  private final RateLimiter rates = new RateLimiter();
  private final Map<Call, String> underWay = new HashMap<>();

  /// The entries that have a start time, with their scopes, and their number per scope.
  private final Map<SlotEntry, String> next = new HashMap<>();

  private final Map<String, Integer> crowds = new HashMap<>();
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
        }
      }
      page = store.namespaces(page.getLast().name().value(), PAGE);
    }
    quotas = all;
    List<SlotEntry> waiting = List.copyOf(next.keySet());
    waiting.forEach(rates::settled);
    next.clear();
    crowds.clear();
    return waiting;
  }

  static boolean isNamespace(String place) {
    return place.startsWith(PREFIX);
  }

  /// Returns the scope of a job's namespace, or null if the namespace doesn't limit calls.
  @Nullable String place(Job job) {
    if (quotas.isEmpty()) {
      return null;
    }
    String place = PREFIX + job.id().namespace();
    return quotas.containsKey(place) ? place : null;
  }

  /// Returns the permits and waiting entries, which work as they do for hosts.
  HostLimiter places() {
    return places;
  }

  private int limit(String place) {
    Quota quota = quotas.get(place);
    int most = quota == null || quota.concurrency() == 0 ? Integer.MAX_VALUE : quota.concurrency();
    return isCrowded(place) ? 0 : most;
  }

  private boolean isCrowded(String place) {
    return crowds.getOrDefault(place, 0) >= NEXT;
  }

  /// Returns when the rate limit of its namespace allows a call to start. If too many entries
  /// already have a start time, returns `now`, and the entry then waits for a permit.
  Instant start(Job job, SlotEntry entry, Instant now) {
    String place = place(job);
    Quota quota = place == null ? null : quotas.get(place);
    Queue.Rate rate = quota == null ? null : quota.callRate();
    if (place == null || rate == null) {
      return now;
    }
    if (isCrowded(place) && !next.containsKey(entry)) {
      return now;
    }
    Instant start = rates.start(place, rate, entry, now);
    if (!start.isAfter(now)) {
      var _ = forget(entry);
    } else if (next.put(entry, place) == null) {
      crowds.merge(place, 1, Integer::sum);
    }
    return start;
  }

  /// Drops the start time of an entry. Returns its scope, or null if it had no start time.
  private @Nullable String forget(SlotEntry entry) {
    String place = next.remove(entry);
    if (place != null) {
      crowds.merge(place, -1, Integer::sum);
    }
    return place;
  }

  /// Acquires a permit for a call. Returns false if none is free.
  boolean enter(String place, InFlightAttempt flight) {
    boolean entered = places.enter(place, Integer.MAX_VALUE);
    if (entered) {
      underWay.put(new Call(flight), place);
    }
    return entered;
  }

  /// Counts the start of a call against the rate limit.
  void started(String place, SlotEntry entry, Instant now) {
    rates.started(place, entry, now);
  }

  /// Releases the permit of a call. Returns its scope, or null if it held none.
  @Nullable String leave(InFlightAttempt flight) {
    rates.ended(flight.entry());
    String place = underWay.remove(new Call(flight));
    if (place != null) {
      places.leave(place);
    }
    return place;
  }

  /// Forgets a settled entry. Returns the scope that now has room for another entry, if any.
  @Nullable String settled(SlotEntry entry) {
    rates.settled(entry);
    return forget(entry);
  }

  /// Forgets the waiting entries. Calls in flight keep their permits until they end.
  void forgetWaiting() {
    places.forgetWaiting();
    var _ = refresh();
    rates.clear();
  }
}
