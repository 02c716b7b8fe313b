package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The places for calls: how many may be under way at once, how many bytes of payload they may
/// carry together, and how many go to one host or are of one namespace. Who finds no place there
/// waits for one here.
final class CallLimiter {
  private final int maxInFlight;
  private final long maxInFlightBytes;
  private final HostLimiter hosts;
  private final NamespaceLimiter namespaces;
  private final Map<SlotEntry, String> admitted = new HashMap<>();
  private int inFlight;
  private long bytesInFlight;

  CallLimiter(SchedulerOptions options, NamespaceLimiter namespaces) {
    this.maxInFlight = options.maxInFlight();
    this.maxInFlightBytes = options.maxInFlightBytes();
    this.hosts = new HostLimiter(_ -> options.maxInFlightPerHost());
    this.namespaces = namespaces;
  }

  /// Whether any call may start at all.
  boolean isFree() {
    return inFlight < maxInFlight && bytesInFlight < maxInFlightBytes;
  }

  private int free() {
    return maxInFlight - inFlight;
  }

  /// Of a namespace only its own limits count.
  private int free(String place) {
    return NamespaceLimiter.isNamespace(place) ? Integer.MAX_VALUE : free();
  }

  private HostLimiter at(String place) {
    return NamespaceLimiter.isNamespace(place) ? namespaces.places() : hosts;
  }

  /// A host that could have another call under way, and for which entries wait; null: none is
  /// known.
  @Nullable String next() {
    return hosts.next(free());
  }

  /// A namespace for which the same holds.
  @Nullable String nextNamespace() {
    return namespaces.places().next(Integer.MAX_VALUE);
  }

  /// Takes a place for the call that a flight is to make; returns the host or the namespace that
  /// has none, null when it was taken.
  @Nullable String enter(InFlightAttempt flight) {
    String namespace = namespaces.place(flight.job());
    if (namespace != null && !namespaces.enter(namespace, flight)) {
      return namespace;
    }
    if (!hosts.enter(flight.host(), free())) {
      var _ = namespaces.leave(flight);
      return flight.host();
    }
    inFlight++;
    bytesInFlight += flight.bytes();
    return null;
  }

  /// Where a job that waits is to be looked for: in its namespace when that is among `places`, else
  /// at its host.
  String place(Job job, String host, Map<String, ?> places) {
    String namespace = namespaces.place(job);
    return namespace != null && places.containsKey(namespace) ? namespace : host;
  }

  /// Lets an entry wait for a place.
  void park(SlotEntry entry, String place) {
    at(place).park(place, entry);
  }

  /// Gives back the place of a call; returns the namespace that has room because of it, if any.
  @Nullable String leave(InFlightAttempt flight) {
    inFlight--;
    bytesInFlight -= flight.bytes();
    hosts.leave(flight.host());
    return namespaces.leave(flight);
  }

  /// Offers a free place to the entry that has waited longest for it and is still `wanted`; null
  /// when nobody takes it. Should that one make no call, whoever was [#admitted] passes the place
  /// on: nobody waits for a host that has nothing to do.
  @Nullable SlotEntry offer(String place, Predicate<SlotEntry> wanted) {
    SlotEntry next = at(place).unpark(place, free(place));
    while (next != null && !wanted.test(next)) {
      next = at(place).unpark(place, free(place));
    }
    if (next != null) {
      admitted.put(next, place);
    }
    return next;
  }

  /// Where an entry was offered a place, once; null for one that wasn't.
  @Nullable String admitted(SlotEntry entry) {
    return admitted.remove(entry);
  }

  /// Forgets who waits; calls under way keep their places until they end.
  void forgetWaiting() {
    admitted.clear();
    hosts.forgetWaiting();
    namespaces.forgetWaiting();
  }

  int inFlight() {
    return inFlight;
  }

  /// Returns when the entry that has waited longest for `host` was due; null if none waits.
  @Nullable Instant oldestWaiting(String host) {
    return hosts.oldestWaiting(host);
  }

  /// How many entries wait for a place there.
  int waiting(String place) {
    return at(place).waiting(place);
  }

  /// How many entries wait for a place anywhere.
  int waiting() {
    return hosts.waiting() + namespaces.places().waiting();
  }
}
