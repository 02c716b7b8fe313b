package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Finds the hosts whose receivers aren't the bottleneck. If entries have to wait for a permit of
/// such a host, the cluster itself is too slow, so the waiting time counts toward the cluster's
/// lateness.
///
/// The response time alone doesn't identify these hosts, because a node that is short of CPU
/// measures long response times for every receiver. A host is fast if, over the last few seconds,
/// either
///
/// - a permit was held for at most [#FAST_MILLIS] per completed call, or
/// - permits spent at least [#NODE_SHARE] of their time inside the cluster: before the call began,
///   or after it had ended.
///
/// Permit time includes the calls that are still in flight, so a receiver that starts to hang, even
/// for only some of its calls, stops being fast. Dispatcher thread only.
final class FastHosts {
  private static final double FAST_MILLIS = 100;
  private static final double NODE_SHARE = 0.2;

  /// The time constant of the exponential decay of the measurements.
  private static final double DECAY_MILLIS = 2_000;

  /// Only the hosts that most recently completed a call are evaluated, up to this number. This
  /// bounds the work of a step.
  private static final int MAX_RECENT_HOSTS = 16;

  /// The hosts that are recent or have calls in flight.
  private final Map<String, Host> hosts = new HashMap<>();

  private final SequencedSet<Host> recent = new LinkedHashSet<>();
  private final Map<SlotEntry, Call> calls = new HashMap<>();
  private final List<Call> ended = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  private static final class Call {
    private final Host host;
    private final Instant startedAt;
    private Duration responseTime = Duration.ZERO;

    Call(Host host, Instant startedAt) {
      this.host = host;
      this.startedAt = startedAt;
    }
  }

  /// Exponentially decaying sums for one host.
  private static final class Host {
    private final String name;
    private int inFlight;
    private double permitMillis;
    private double nodeMillis;
    private double completed;
    private long updatedAtMillis;

    Host(String name) {
      this.name = name;
    }

    void advance(Instant now) {
      long passed = Math.max(0, now.toEpochMilli() - updatedAtMillis);
      double kept = Math.exp(-passed / DECAY_MILLIS);
      permitMillis = permitMillis * kept + inFlight * DECAY_MILLIS * (1 - kept);
      nodeMillis *= kept;
      completed *= kept;
      updatedAtMillis = now.toEpochMilli();
    }

    /// Adds a call that has just ended. Its weight is reduced by the same decay that has already
    /// been applied to the time for which it held its permit.
    void add(long heldMillis, long responseMillis) {
      double weight =
          heldMillis <= 0
              ? 1
              : DECAY_MILLIS * (1 - Math.exp(-heldMillis / DECAY_MILLIS)) / heldMillis;
      completed += weight;
      nodeMillis += weight * Math.max(0, heldMillis - responseMillis);
    }

    boolean isFast() {
      return permitMillis < FAST_MILLIS * completed || nodeMillis > NODE_SHARE * permitMillis;
    }
  }

  void started(SlotEntry entry, String name) {
    abandoned(entry);
    Host host = hosts.computeIfAbsent(name, Host::new);
    host.advance(now);
    host.inFlight++;
    calls.put(entry, new Call(host, now));
  }

  /// Notes that a call has a result; it is accounted for by the next [#step].
  void completed(SlotEntry entry, Duration responseTime) {
    Call call = calls.remove(entry);
    if (call != null) {
      call.responseTime = responseTime;
      ended.add(call);
    }
  }

  /// Forgets a call that ended without a result.
  void abandoned(SlotEntry entry) {
    Call call = calls.remove(entry);
    if (call != null) {
      call.host.inFlight--;
      forgetIfIdle(call.host);
    }
  }

  /// Sets the current time, and counts the calls that completed since the last step as having freed
  /// their permits now.
  void step(Instant now) {
    this.now = now;
    for (Call call : ended) {
      Host host = call.host;
      host.advance(now);
      host.inFlight--;
      host.add(Duration.between(call.startedAt, now).toMillis(), call.responseTime.toMillis());
      recent.addLast(host);
      if (recent.size() > MAX_RECENT_HOSTS) {
        forgetIfIdle(recent.removeFirst());
      }
    }
    ended.clear();
  }

  private void forgetIfIdle(Host host) {
    if (host.inFlight == 0 && !recent.contains(host)) {
      hosts.remove(host.name);
    }
  }

  /// Returns the hosts that are fast as of the last step.
  List<String> names() {
    List<String> fast = new ArrayList<>();
    for (Host host : recent) {
      host.advance(now);
      if (host.isFast()) {
        fast.add(host.name);
      }
    }
    return fast;
  }

  void clear() {
    hosts.clear();
    recent.clear();
    calls.clear();
    ended.clear();
  }
}
