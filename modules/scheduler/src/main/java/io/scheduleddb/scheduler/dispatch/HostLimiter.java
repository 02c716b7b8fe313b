package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.delivery.SlotEntry;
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

/// Bounds the calls under way to one host, and keeps the entries that wait for it, by key only: a
/// receiver that hangs costs neither threads nor much memory, and nobody else's time.
///
/// However many hosts are slow, others find places: with many of them, none has more calls under
/// way than there are places free (the dynamic threshold of Choudhury and Hahne, 1998). So few use
/// four places of five together, and many use more.
final class HostLimiter {
  /// From so many hosts on, they are many.
  private static final int MANY = 4;

  /// How many hosts are looked at for one that can have a place.
  private static final int LOOKS = 8;

  private final ToIntFunction<String> limits;
  private final Map<String, Host> hosts = new HashMap<>();

  /// The hosts for which entries wait, in turn.
  private final SequencedSet<String> wanted = new LinkedHashSet<>();

  private int waiting;

  private static final class Host {
    private int inFlight;
    private final Deque<SlotEntry> queue = new ArrayDeque<>();
  }

  /// @param limits how many calls each host may have under way
  HostLimiter(ToIntFunction<String> limits) {
    this.limits = limits;
  }

  /// What counts as one host: scheme, name and port, however they are written.
  static String host(String url) {
    HttpUrl at = HttpUrl.of(url);
    return (at.tls() ? "https://" : "http://") + at.host() + ":" + at.port();
  }

  /// Takes a place at `host`; false when it has as many as it can have now.
  ///
  /// @param free how many places there are for all hosts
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
    int share = Math.max(1, MANY / Math.max(1, hosts.size()));
    return at.inFlight < Math.min(limits.applyAsInt(host), (long) share * free);
  }

  /// A host that could have another call under way, and for which entries wait; null when there is
  /// none among the next few.
  @Nullable String next(int free) {
    for (int looks = Math.min(LOOKS, wanted.size()); looks > 0; looks--) {
      String host = wanted.removeFirst();
      wanted.addLast(host);
      if (hasRoom(host, Objects.requireNonNull(hosts.get(host)), free)) {
        return host;
      }
    }
    return null;
  }

  /// Lets an entry wait for a place at `host`.
  void park(String host, SlotEntry entry) {
    hosts.computeIfAbsent(host, _ -> new Host()).queue.add(entry);
    wanted.add(host);
    waiting++;
  }

  /// Gives a place back.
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

  /// The entry that has waited longest for a place at `host`, no longer parked; null when none
  /// waits, or no place is free.
  @Nullable SlotEntry unpark(String host, int free) {
    Host at = hosts.get(host);
    SlotEntry next = at == null || !hasRoom(host, at, free) ? null : at.queue.poll();
    if (at != null && next != null) {
      waiting--;
      if (at.queue.isEmpty()) {
        wanted.remove(host);
      }
      forgetIfIdle(host, at);
    }
    return next;
  }

  /// Returns when the entry that has waited longest for `host` was due; null if none waits.
  @Nullable Instant oldestWaiting(String host) {
    Host at = hosts.get(host);
    return at == null || at.queue.isEmpty() ? null : at.queue.getFirst().at();
  }

  /// How many entries wait for `host`.
  int waiting(String host) {
    Host at = hosts.get(host);
    return at == null ? 0 : at.queue.size();
  }

  /// How many entries wait.
  int waiting() {
    return waiting;
  }

  /// Forgets the entries that wait, not the calls under way.
  void forgetWaiting() {
    hosts.values().forEach(host -> host.queue.clear());
    hosts.values().removeIf(host -> host.inFlight == 0);
    wanted.clear();
    waiting = 0;
  }
}
