package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Target;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Limits the calls in flight to each host, and queues the entries that wait for a permit. A
/// waiting entry holds no job data, so a receiver that hangs uses no threads and little memory, and
/// delays no other host.
///
/// Slow hosts can never take all permits. With many active hosts, no host may have more calls in
/// flight than there are free permits (the dynamic threshold of Choudhury and Hahne, 1998). One to
/// four hosts can together use about four fifths of the permits, and more hosts can use more.
final class HostLimiter {
  /// With fewer active hosts than this, a host's limit on calls in flight can be a multiple of the
  /// number of free permits.
  private static final int MANY_HOSTS = 4;

  /// How many hosts [#next] checks for a free permit.
  private static final int MAX_HOSTS_CHECKED = 8;

  private final ToIntFunction<String> limits;
  private final Map<String, Host> hosts = new HashMap<>();

  /// The hosts that have waiting entries, in round-robin order.
  private final SequencedSet<String> waitingHosts = new LinkedHashSet<>();

  private int waiting;

  private static final class Host {
    private int inFlight;
    private final Deque<SlotEntry> queue = new ArrayDeque<>();
  }

  /// @param limits returns the maximum number of calls in flight for a host
  HostLimiter(ToIntFunction<String> limits) {
    this.limits = limits;
  }

  /// Returns the normalized scheme, name and port that identify the host of a URL.
  static String host(String url) {
    HttpUrl at = HttpUrl.of(url);
    return (at.tls() ? "https://" : "http://") + at.host() + ":" + at.port();
  }

  /// Returns the host that a job calls, or an empty string if it makes no call.
  static String host(Target target) {
    return target instanceof Target.Http http ? host(http.url()) : "";
  }

  /// Acquires a permit for `host`. Returns false if the host is at its current limit.
  ///
  /// @param free the number of free permits for all hosts together
  boolean enter(String host, int free) {
    Host at = hosts.computeIfAbsent(host, _ -> new Host());
    if (!hasRoom(host, at, free)) {
      forgetIfIdle(host, at);
      return false;
    }
    at.inFlight++;
    return true;
  }

  private boolean hasRoom(String host, Host at, int free) {
    int share = Math.max(1, MANY_HOSTS / Math.max(1, hosts.size()));
    return at.inFlight < Math.min(limits.applyAsInt(host), (long) share * free);
  }

  /// Returns a host that has waiting entries and a free permit, or null if the next
  /// [#MAX_HOSTS_CHECKED] waiting hosts have no free permit.
  @Nullable String next(int free) {
    for (int checksLeft = Math.min(MAX_HOSTS_CHECKED, waitingHosts.size());
        checksLeft > 0;
        checksLeft--) {
      String host = waitingHosts.removeFirst();
      waitingHosts.addLast(host);
      if (hasRoom(host, Objects.requireNonNull(hosts.get(host)), free)) {
        return host;
      }
    }
    return null;
  }

  /// Queues an entry for a permit of `host`.
  void park(String host, SlotEntry entry) {
    hosts.computeIfAbsent(host, _ -> new Host()).queue.add(entry);
    waitingHosts.add(host);
    waiting++;
  }

  /// Frees a permit.
  void leave(String host) {
    Host at = hosts.get(host);
    if (at != null) {
      at.inFlight--;
      forgetIfIdle(host, at);
    }
  }

  private void forgetIfIdle(String host, Host at) {
    if (at.inFlight == 0 && at.queue.isEmpty()) {
      hosts.remove(host);
    }
  }

  /// Removes and returns the entry that has waited longest for `host`, or null if no entry is
  /// waiting or no permit is free.
  @Nullable SlotEntry unpark(String host, int free) {
    Host at = hosts.get(host);
    SlotEntry next = at == null || !hasRoom(host, at, free) ? null : at.queue.poll();
    if (at != null && next != null) {
      waiting--;
      if (at.queue.isEmpty()) {
        waitingHosts.remove(host);
      }
      forgetIfIdle(host, at);
    }
    return next;
  }

  /// Returns the due time of the entry that has waited longest for `host`, or null if no entry is
  /// waiting.
  @Nullable Instant oldestWaiting(String host) {
    Host at = hosts.get(host);
    return at == null || at.queue.isEmpty() ? null : at.queue.getFirst().at();
  }

  /// Returns the number of entries that wait for `host`.
  int waiting(String host) {
    Host at = hosts.get(host);
    return at == null ? 0 : at.queue.size();
  }

  /// Returns the total number of waiting entries.
  int waiting() {
    return waiting;
  }

  /// Forgets the waiting entries, but not the calls in flight.
  void forgetWaiting() {
    hosts.values().forEach(host -> host.queue.clear());
    hosts.values().removeIf(host -> host.inFlight == 0);
    waitingHosts.clear();
    waiting = 0;
  }
}
