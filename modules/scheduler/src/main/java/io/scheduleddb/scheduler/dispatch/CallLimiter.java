package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.dispatch.CallLimit.Admission;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Admits calls by applying each [CallLimit]. It also limits the total number of calls in flight
/// and their payload size. Entries that get no permit wait here.
///
/// A *scope* is the host or namespace that a permit belongs to.
final class CallLimiter {
  private final int maxInFlight;
  private final long maxInFlightBytes;
  private final HostLimiter hosts;
  private final NamespaceLimiter namespaces;
  private final Map<SlotEntry, String> admitted = new HashMap<>();
  private final List<CallLimit> limits;
  private int inFlight;
  private long bytesInFlight;

  CallLimiter(SchedulerOptions options, QueueGate queues, NamespaceLimiter namespaces) {
    this.maxInFlight = options.maxInFlight();
    this.maxInFlightBytes = options.maxInFlightBytes();
    this.hosts = new HostLimiter(_ -> options.maxInFlightPerHost());
    this.namespaces = namespaces;
    this.limits = List.of(queues, namespaces, new HostLimit());
  }

  /// The limit per host, whose permits also count against the global limits.
  private final class HostLimit implements CallLimit {
    @Override
    public Admission admit(InFlightAttempt flight, Instant now) {
      if (!hosts.enter(flight.host(), available())) {
        return new Admission.NoPermit(flight.host());
      }
      inFlight++;
      bytesInFlight += flight.bytes();
      return Admission.ADMITTED;
    }

    @Override
    public String free(InFlightAttempt flight) {
      inFlight--;
      bytesInFlight -= flight.bytes();
      hosts.leave(flight.host());
      return flight.host();
    }
  }

  /// Returns whether the global limits allow another call.
  boolean isFree() {
    return inFlight < maxInFlight && bytesInFlight < maxInFlightBytes;
  }

  private int available() {
    return maxInFlight - inFlight;
  }

  /// If `scope` is a host, returns the number of free global permits. If it is a namespace, returns
  /// [Integer#MAX_VALUE], because namespace permits don't depend on the global limit.
  private int available(String scope) {
    return NamespaceLimiter.isNamespace(scope) ? Integer.MAX_VALUE : available();
  }

  private HostLimiter limiterFor(String scope) {
    return NamespaceLimiter.isNamespace(scope) ? namespaces.permits() : hosts;
  }

  /// Returns a host that has waiting entries and a free permit, or null if none was found.
  @Nullable String next() {
    return hosts.next(available());
  }

  /// Returns a namespace that has waiting entries and a free permit, or null if none was found.
  @Nullable String nextNamespace() {
    return namespaces.permits().next(Integer.MAX_VALUE);
  }

  /// Asks each limit in turn. Unless the call is admitted, it holds no permit afterward.
  Admission admit(InFlightAttempt flight, Instant now) {
    for (int i = 0; i < limits.size(); i++) {
      Admission admission = limits.get(i).admit(flight, now);
      if (!(admission instanceof Admission.Admitted)) {
        limits.subList(0, i).forEach(earlier -> earlier.free(flight));
        return admission;
      }
    }
    return Admission.ADMITTED;
  }

  void started(InFlightAttempt flight, Instant now) {
    limits.forEach(limit -> limit.started(flight, now));
  }

  /// Frees the permits of an admitted call, and passes their scopes to `freed`.
  void free(InFlightAttempt flight, Consumer<@Nullable String> freed) {
    limits.forEach(limit -> freed.accept(limit.free(flight)));
  }

  /// Queues an entry for a permit.
  void park(SlotEntry entry, String scope) {
    limiterFor(scope).park(scope, entry);
  }

  /// Offers a free permit to the longest-waiting entry that is still `wanted`. Returns that entry,
  /// or null if there is none. If the entry then makes no call, the caller must offer the permit to
  /// the next entry (see [#admitted]). Otherwise entries would keep waiting for an idle host.
  @Nullable SlotEntry offer(String scope, Predicate<SlotEntry> wanted) {
    SlotEntry next = limiterFor(scope).unpark(scope, available(scope));
    while (next != null && !wanted.test(next)) {
      next = limiterFor(scope).unpark(scope, available(scope));
    }
    if (next != null) {
      admitted.put(next, scope);
    }
    return next;
  }

  /// Returns the scope in which `entry` was offered a permit, and forgets the offer. Returns null
  /// if there was no offer.
  @Nullable String admitted(SlotEntry entry) {
    return admitted.remove(entry);
  }

  /// Forgets the waiting entries. Calls in flight keep their permits until they end.
  void forgetWaiting() {
    admitted.clear();
    hosts.forgetWaiting();
    namespaces.forgetWaiting();
  }

  int inFlight() {
    return inFlight;
  }

  /// Returns the planned start time of the entry that has waited longest for `host`, or null if no
  /// entry is waiting.
  @Nullable Instant oldestWaiting(String host) {
    return hosts.oldestWaiting(host);
  }

  /// Returns the number of entries that wait for a permit in one scope.
  int waiting(String scope) {
    return limiterFor(scope).waiting(scope);
  }

  /// Returns the number of entries that wait for a permit in any scope.
  int waiting() {
    return hosts.waiting() + namespaces.permits().waiting();
  }
}
