package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.NamespaceName;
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

/// Admits late entries a few at a time. Starting the whole backlog of an outage at once would flood
/// the receivers and take every permit from on-time calls.
///
/// Late entries use at most half of the permits, both in total and per host. The backlog from an
/// outage is also limited to the catch-up rate; entries that are late because of a burst are not. A
/// admitted entry holds a catch-up permit until its call ends or the log settles it.
///
/// Each host has one *lane* per namespace, in which the oldest entry goes first. Hosts and their
/// lanes are served round-robin, so a slow host or a large backlog delays only its own entries. If
/// an admitted entry then has to wait for something in its own namespace, such as a quota, it is
/// *suspended*: it gives up its permit and counts only against the limit of its lane. A waiting
/// entry uses about 100 bytes.
final class CatchUpQueue {
  /// The longest time for which unused catch-up capacity is saved up. Without this limit, a quiet
  /// minute would allow a minute's worth of calls to start at once.
  private static final Duration MAX_ACCUMULATION = Duration.ofMillis(20);

  private final double perMilli;
  private final int maxAdmitted;
  private final int maxAdmittedPerHost;
  private final Map<String, Host> hosts = new HashMap<>();
  private final Map<SlotEntry, Lane> waiting = new HashMap<>();
  private final Map<SlotEntry, Lane> admitted = new HashMap<>();
  private final Map<SlotEntry, Lane> suspended = new HashMap<>();

  /// The hosts that have both a waiting entry and a free permit, in round-robin order.
  private final SequencedSet<Host> readyHosts = new LinkedHashSet<>();

  private double allowed;
  private Instant refilledAt = Instant.EPOCH;

  private static final class Host {
    private final String name;
    private final Map<NamespaceName, Lane> lanes = new HashMap<>();

    /// The lanes that can admit an entry, in round-robin order.
    private final SequencedSet<Lane> readyLanes = new LinkedHashSet<>();

    private int admitted;

    Host(String name) {
      this.name = name;
    }

    /// Returns the entry that this host admits next, paired with a flag that is true if the
    /// catch-up rate applies to the entry.
    Map.Entry<SlotEntry, Boolean> next() {
      return readyLanes.getFirst().queue.firstEntry();
    }
  }

  private static final class Lane {
    private final Host host;
    private final NamespaceName namespace;

    /// The waiting entries in order. The value is true if the catch-up rate applies to the entry.
    private final SequencedMap<SlotEntry, Boolean> queue = new LinkedHashMap<>();

    private int admitted;
    private int suspended;

    Lane(Host host, NamespaceName namespace) {
      this.host = host;
      this.namespace = namespace;
    }
  }

  CatchUpQueue(SchedulerOptions options) {
    this.perMilli = options.catchUpRate() / 1_000.0;
    this.maxAdmitted = Math.max(1, options.maxInFlight() / 2);
    this.maxAdmittedPerHost = Math.max(1, options.maxInFlightPerHost() / 2);
  }

  /// Returns whether an entry has been admitted and may start.
  boolean isAdmitted(SlotEntry entry) {
    return admitted.containsKey(entry) || suspended.containsKey(entry);
  }

  /// Queues an entry.
  ///
  /// @param isPaced whether the catch-up rate applies to it
  void park(SlotEntry entry, String hostName, NamespaceName namespace, boolean isPaced) {
    Host host = hosts.computeIfAbsent(hostName, Host::new);
    Lane lane = host.lanes.computeIfAbsent(namespace, _ -> new Lane(host, namespace));
    if (lane.queue.putIfAbsent(entry, isPaced) == null) {
      waiting.put(entry, lane);
      updateReadiness(lane);
    }
  }

  /// Admits and returns the next entry, or null if none can be admitted at `now`.
  @Nullable SlotEntry poll(Instant now) {
    if (!isDue(now)) {
      return null;
    }
    Lane lane = readyHosts.removeFirst().readyLanes.removeFirst();
    Map.Entry<SlotEntry, Boolean> first = lane.queue.pollFirstEntry();
    allowed -= first.getValue() ? 1 : 0;
    SlotEntry entry = first.getKey();
    waiting.remove(entry);
    takePermit(entry, lane);
    return entry;
  }

  /// Frees the permit of an admitted entry while it waits for something in its own namespace. The
  /// entry stays admitted, so it doesn't queue here again.
  void suspend(SlotEntry entry) {
    Lane lane = admitted.get(entry);
    if (lane != null) {
      suspended.put(entry, lane);
      lane.suspended++;
      freePermit(entry);
    }
  }

  /// Notes that the call of an entry has started. A suspended entry takes a permit again, even if
  /// that briefly exceeds the limit.
  void started(SlotEntry entry) {
    Lane lane = suspended.remove(entry);
    if (lane != null) {
      lane.suspended--;
      takePermit(entry, lane);
    }
  }

  private void takePermit(SlotEntry entry, Lane lane) {
    admitted.put(entry, lane);
    lane.admitted++;
    lane.host.admitted++;
    updateReadiness(lane);
  }

  private void freePermit(SlotEntry entry) {
    Lane lane = admitted.remove(entry);
    if (lane != null) {
      lane.admitted--;
      lane.host.admitted--;
      updateReadiness(lane);
    }
  }

  private void updateReadiness(Lane lane) {
    Host host = lane.host;
    if (lane.queue.isEmpty() || lane.suspended >= maxAdmittedPerHost) {
      host.readyLanes.remove(lane);
    } else {
      host.readyLanes.add(lane);
    }
    if (host.readyLanes.isEmpty() || host.admitted >= maxAdmittedPerHost) {
      readyHosts.remove(host);
    } else {
      readyHosts.add(host);
    }
    if (lane.queue.isEmpty() && lane.admitted == 0 && lane.suspended == 0) {
      host.lanes.remove(lane.namespace);
    }
    if (host.lanes.isEmpty()) {
      hosts.remove(host.name);
    }
  }

  /// Returns whether an entry can be admitted at `now`.
  boolean isDue(Instant now) {
    refill(now);
    return canAdmit() && (allowed >= 1 || !readyHosts.getFirst().next().getValue());
  }

  private boolean canAdmit() {
    return !readyHosts.isEmpty() && admitted.size() < maxAdmitted;
  }

  /// Returns when to poll again, or null if nothing changes until an entry is added or a call ends.
  @Nullable Instant next(Instant now) {
    long millis = (long) Math.ceil((1 - allowed) / perMilli);
    return canAdmit() ? now.plusMillis(Math.max(1, millis)) : null;
  }

  /// Adds the allowance for the elapsed time. A clock that went back adds nothing.
  private void refill(Instant now) {
    long passed = Math.clamp(Duration.between(refilledAt, now).toMillis(), 0, 1_000_000);
    allowed =
        Math.min(Math.max(1, MAX_ACCUMULATION.toMillis() * perMilli), allowed + passed * perMilli);
    refilledAt = now;
  }

  /// Forgets an entry that the log has settled, whether it was waiting or admitted.
  void settled(SlotEntry entry) {
    Lane lane = waiting.remove(entry);
    if (lane != null) {
      lane.queue.remove(entry);
      updateReadiness(lane);
    }
    ended(entry);
  }

  /// Frees the permit of an admitted entry. The call that ended may belong to an earlier epoch, and
  /// the current epoch may have queued the same entry again. In that case, the entry stays queued.
  void ended(SlotEntry entry) {
    freePermit(entry);
    Lane lane = suspended.remove(entry);
    if (lane != null) {
      lane.suspended--;
      updateReadiness(lane);
    }
  }

  /// Returns the due time of the next waiting entry of `host`, if a burst made it late. Returns
  /// null if no entry is waiting, or if the entry is backlog from an outage, which is delayed on
  /// purpose.
  @Nullable Instant oldestUnpaced(String host) {
    Host at = hosts.get(host);
    Map.Entry<SlotEntry, Boolean> first = at == null || at.readyLanes.isEmpty() ? null : at.next();
    return first == null || first.getValue() ? null : first.getKey().at();
  }

  /// Returns the number of waiting entries in one lane.
  int waiting(String host, NamespaceName namespace) {
    Host at = hosts.get(host);
    Lane lane = at == null ? null : at.lanes.get(namespace);
    return lane == null ? 0 : lane.queue.size();
  }

  /// Returns the total number of waiting entries.
  int waiting() {
    return waiting.size();
  }

  void clear() {
    hosts.clear();
    waiting.clear();
    admitted.clear();
    suspended.clear();
    readyHosts.clear();
  }
}
