package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Releases late entries a few at a time. Starting the whole backlog of an outage at once would
/// flood the receivers and take every permit from on-time calls.
///
/// Late entries use at most half of the permits, both in total and per host. The backlog from an
/// outage is also limited to the catch-up rate; entries that are late because of a burst are not. A
/// released entry counts against the limits until its call ends or the log settles it. Hosts are
/// served round-robin, so a slow host delays only its own entries, and each host's oldest entry
/// goes first. A waiting entry uses about 100 bytes.
final class CatchUpQueue {
  /// How long unused rate accumulates. Without this limit, a quiet minute would allow a flood.
  private static final Duration MAX_ACCUMULATION = Duration.ofMillis(20);

  private final double perMilli;
  private final int maxReleased;
  private final int maxReleasedPerHost;
  private final Map<String, Host> hosts = new HashMap<>();
  private final Map<SlotEntry, Host> waiting = new HashMap<>();
  private final Map<SlotEntry, Host> released = new HashMap<>();

  /// The hosts that have both a waiting entry and a free permit, in round-robin order.
  private final SequencedSet<Host> readyHosts = new LinkedHashSet<>();

  private double allowed;
  private Instant refilledAt = Instant.EPOCH;

  private static final class Host {
    private final String name;

    /// The waiting entries in order, each with whether the catch-up rate applies to it.
    private final SequencedMap<SlotEntry, Boolean> queue = new LinkedHashMap<>();

    private int released;

    Host(String name) {
      this.name = name;
    }
  }

  CatchUpQueue(SchedulerOptions options) {
    this.perMilli = options.catchUpRate() / 1_000.0;
    this.maxReleased = Math.max(1, options.maxInFlight() / 2);
    this.maxReleasedPerHost = Math.max(1, options.maxInFlightPerHost() / 2);
  }

  /// Returns whether an entry has been released and may start.
  boolean isReleased(SlotEntry entry) {
    return released.containsKey(entry);
  }

  /// Queues an entry.
  ///
  /// @param isPaced whether the catch-up rate applies to it
  void park(SlotEntry entry, String name, boolean isPaced) {
    Host host = hosts.computeIfAbsent(name, Host::new);
    if (host.queue.putIfAbsent(entry, isPaced) == null) {
      waiting.put(entry, host);
      updateReadiness(host);
    }
  }

  /// Releases and returns the next entry, or null if none can be released at `now`.
  @Nullable SlotEntry poll(Instant now) {
    if (!isDue(now)) {
      return null;
    }
    Host host = readyHosts.removeFirst();
    Map.Entry<SlotEntry, Boolean> first = host.queue.pollFirstEntry();
    allowed -= first.getValue() ? 1 : 0;
    SlotEntry entry = first.getKey();
    waiting.remove(entry);
    released.put(entry, host);
    host.released++;
    updateReadiness(host);
    return entry;
  }

  private void updateReadiness(Host host) {
    if (host.queue.isEmpty() || host.released >= maxReleasedPerHost) {
      readyHosts.remove(host);
    } else {
      readyHosts.add(host);
    }
    if (host.queue.isEmpty() && host.released == 0) {
      hosts.remove(host.name);
    }
  }

  /// Returns whether an entry can be released at `now`.
  boolean isDue(Instant now) {
    refill(now);
    return canRelease() && (allowed >= 1 || !readyHosts.getFirst().queue.firstEntry().getValue());
  }

  private boolean canRelease() {
    return !readyHosts.isEmpty() && released.size() < maxReleased;
  }

  /// Returns when to poll again, or null if nothing changes until an entry is added or a call ends.
  @Nullable Instant next(Instant now) {
    long millis = (long) Math.ceil((1 - allowed) / perMilli);
    return canRelease() ? now.plusMillis(Math.max(1, millis)) : null;
  }

  /// Adds the allowance for the elapsed time. A clock that went back adds nothing.
  private void refill(Instant now) {
    long passed = Math.clamp(Duration.between(refilledAt, now).toMillis(), 0, 1_000_000);
    allowed =
        Math.min(Math.max(1, MAX_ACCUMULATION.toMillis() * perMilli), allowed + passed * perMilli);
    refilledAt = now;
  }

  /// Forgets an entry that the log has settled, whether it was waiting or released.
  void settled(SlotEntry entry) {
    Host host = waiting.remove(entry);
    if (host != null) {
      host.queue.remove(entry);
      updateReadiness(host);
    }
    ended(entry);
  }

  /// Frees the permit of a released entry. The call may belong to an earlier epoch, so if the same
  /// entry is waiting here again, it stays queued.
  void ended(SlotEntry entry) {
    Host host = released.remove(entry);
    if (host != null) {
      host.released--;
      updateReadiness(host);
    }
  }

  /// Returns when the next entry of `host` was due, if it is late because of a burst; null if none
  /// waits, or if it is backlog from an outage, which is paced on purpose.
  @Nullable Instant oldestUnpaced(String host) {
    Host at = hosts.get(host);
    Map.Entry<SlotEntry, Boolean> first = at == null ? null : at.queue.firstEntry();
    return first == null || first.getValue() ? null : first.getKey().at();
  }

  /// Returns the number of waiting entries of a host.
  int waiting(String host) {
    Host at = hosts.get(host);
    return at == null ? 0 : at.queue.size();
  }

  /// Returns the total number of waiting entries.
  int waiting() {
    return waiting.size();
  }

  void clear() {
    hosts.clear();
    waiting.clear();
    released.clear();
    readyHosts.clear();
  }
}
