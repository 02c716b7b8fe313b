package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.leader.LeaderContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Logs a claim before each at-most-once call, so that the next leader can tell which attempts may
/// have been sent.
///
/// A claimed attempt ends as unknown if the leader is lost, so attempts are claimed as late as
/// possible. The call must have been admitted, and it must have one of its host's [#WINDOW] places,
/// which it keeps until its request is written. An entry keeps its permits while it waits for a
/// place or for the log. After each wait it is evaluated again, because its job may have changed.
final class CallClaims {
  /// How many calls to one host can be claimed but not yet sent. This bounds the executions that a
  /// failover leaves unknown without a call, and also the calls per round trip to the log.
  static final int WINDOW = 32;

  private final LeaderContext context;

  /// The admitted calls that are waiting, with their permits.
  private final Map<SlotEntry, InFlightAttempt> held = new HashMap<>();

  private final Map<String, Window> windows = new HashMap<>();
  private final Map<SlotEntry, String> places = new HashMap<>();
  private final Deque<SlotEntry> ready = new ArrayDeque<>();

  private static final class Window {
    private int used;
    private final SequencedSet<SlotEntry> waiting = new LinkedHashSet<>();
  }

  CallClaims(LeaderContext context) {
    this.context = context;
  }

  /// Returns whether the job's calls must be claimed under this grant.
  static boolean applyTo(Job job, Grant grant) {
    return job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
        && grant.claimsAfter() != null;
  }

  /// Holds an admitted call back if it still lacks its claim, and returns whether it did.
  boolean hold(InFlightAttempt flight, Grant grant) {
    SlotEntry entry = flight.entry();
    if (!flight.needsClaim() || context.reader().claimFence(entry) != null) {
      return false;
    }
    held.put(entry, flight);
    if (!places.containsKey(entry)) {
      Window window = windows.computeIfAbsent(flight.host(), _ -> new Window());
      if (window.used == WINDOW) {
        window.waiting.add(entry);
        return true;
      }
      window.used++;
      places.put(entry, flight.host());
    }
    context.commandSender().send(new SlotCommand.ClaimCall(entry, grant.fence()));
    return true;
  }

  /// Notes that the log has applied a command for this entry.
  void decided(SlotEntry entry) {
    if (places.containsKey(entry)) {
      ready.add(entry);
    }
  }

  /// Returns whether [#poll] has a call.
  boolean hasReady() {
    while (!ready.isEmpty() && !held.containsKey(ready.getFirst())) {
      ready.removeFirst();
    }
    return !ready.isEmpty();
  }

  /// Returns a call whose wait is over. The caller must free its permits.
  InFlightAttempt poll() {
    return Objects.requireNonNull(held.remove(ready.removeFirst()));
  }

  /// Passes an entry's place on, because its request was written or won't be written soon.
  void leave(SlotEntry entry) {
    String host = places.remove(entry);
    Window window = host == null ? null : windows.get(host);
    if (host == null || window == null) {
      return;
    }
    if (!window.waiting.isEmpty()) {
      SlotEntry next = window.waiting.removeFirst();
      places.put(next, host);
      ready.add(next);
    } else if (--window.used == 0) {
      windows.remove(host);
    }
  }

  /// Forgets a settled entry. Returns its call if it was held, so that its permits can be freed.
  @Nullable InFlightAttempt settled(SlotEntry entry) {
    InFlightAttempt flight = held.remove(entry);
    Window window = flight == null ? null : windows.get(flight.host());
    if (window != null) {
      window.waiting.remove(entry);
    }
    leave(entry);
    return flight;
  }

  /// Returns the number of held calls.
  int size() {
    return held.size();
  }

  /// Forgets everything, and passes each held call to `free`.
  void clear(Consumer<InFlightAttempt> free) {
    held.values().forEach(free);
    held.clear();
    windows.clear();
    places.clear();
    ready.clear();
  }
}
