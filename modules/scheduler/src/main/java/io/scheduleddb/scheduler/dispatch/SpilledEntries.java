package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.search.DeferredSearches;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Entries that are due and lie in the store alone, because too many wait for their host already.
/// They are read once more when some of those have gone.
///
/// For one host as many may wait as there is room left for all others (the dynamic threshold of
/// Choudhury and Hahne, 1998). So one that hangs never takes all of the memory, and the rest is
/// read on.
final class SpilledEntries {
  /// How soon hosts are looked at again; later after a long reading, which so takes half of the
  /// time at most.
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// Entries that wait for a background search count like those of a host, by namespace.
  private static final String SEARCHES = "searches ";

  private final DeferredSearches searches;
  private final SchedulerOptions options;
  private final SlotReader streams;
  private final DispatchEntries entries;
  private final CallLimiter places;

  /// By host, the first entry that was left: any behind it may have been.
  private final Map<String, SlotEntry> first = new HashMap<>();

  /// The hosts whose entries are being read, and how many more each may have.
  private final Map<String, Integer> wanted = new HashMap<>();

  private @Nullable SlotEntry cursor;
  private Instant begun = Instant.MIN;
  private Instant next = Instant.MIN;

  SpilledEntries(
      SchedulerOptions options,
      SlotReader streams,
      DispatchEntries entries,
      CallLimiter places,
      DeferredSearches searches) {
    this.searches = searches;
    this.options = options;
    this.streams = streams;
    this.entries = entries;
    this.places = places;
  }

  /// Whether an active entry may wait for `host` in memory; if not, it is left in the store.
  boolean keeps(SlotEntry entry, String host) {
    if (room(host) > 0) {
      return true;
    }
    entries.remove(entry);
    first.merge(host, entry, (one, other) -> one.compareTo(other) <= 0 ? one : other);
    wanted.remove(host);
    if (entry.equals(first.get(host))) {
      keepSlots();
    }
    return false;
  }

  /// Returns whether an entry may wait in memory for a background search; see [#keeps].
  boolean keepsForSearch(SlotEntry entry, NamespaceName namespace) {
    return searches.size(namespace) == 0 || keeps(entry, SEARCHES + namespace);
  }

  private int room(String host) {
    int waiting = places.waiting() + entries.catchUp().waiting() + searches.size();
    return options.maxBuffered() - waiting - waiting(host);
  }

  private int waiting(String host) {
    if (host.startsWith(SEARCHES)) {
      return searches.size(new NamespaceName(host.substring(SEARCHES.length())));
    }
    return places.waiting(host) + entries.catchUp().waiting(host);
  }

  /// The job of an entry has another state, and maybe another host: if it was left, it is looked
  /// at.
  void changed(SlotEntry entry) {
    if (!first.isEmpty() && !entries.isHeld(entry) && streams.passed(entry)) {
      entries.take(entry, null);
    }
  }

  /// Reads a page for the hosts that have room again; returns when to call again, null when nothing
  /// is left.
  @Nullable Instant step(Instant now) {
    if (first.isEmpty()) {
      return null;
    }
    if (wanted.isEmpty() && now.isBefore(next)) {
      return next;
    }
    if (wanted.isEmpty()) {
      begin(now);
    }
    read(now);
    Duration reading = Duration.between(begun, now);
    next = now.plus(reading.compareTo(PAUSE) > 0 ? reading : PAUSE);
    return wanted.isEmpty() ? next : now;
  }

  private void begin(Instant now) {
    begun = now;
    for (String host : first.keySet()) {
      int room = room(host);
      if (room > waiting(host)) {
        // Each that comes takes one from the room, and is one more to wait.
        wanted.put(host, Math.max(1, room / 2));
      }
    }
    cursor =
        wanted.keySet().stream()
            .map(first::get)
            .min(Comparator.naturalOrder())
            .map(SpilledEntries::before)
            .orElse(null);
  }

  private static SlotEntry before(SlotEntry entry) {
    return new SlotEntry(
        entry.slot(), entry.at(), entry.job(), entry.due().minusMillis(1), entry.attempt());
  }

  private void read(Instant now) {
    List<DueJob> page =
        cursor == null ? List.of() : streams.reread(cursor, options.maxInFlightBytes());
    for (DueJob due : page) {
      String host = place(due.job());
      Integer room = entries.isHeld(due.entry()) ? null : wanted.get(host);
      if (room != null && room == 0) {
        first.put(host, due.entry());
        wanted.remove(host);
      } else if (room != null) {
        wanted.put(host, room - 1);
        entries.take(due, now);
      }
    }
    if (page.isEmpty()) {
      first.keySet().removeAll(wanted.keySet());
      wanted.clear();
    } else {
      cursor = page.getLast().entry();
    }
    keepSlots();
  }

  /// Returns what the entries of a job were left for, among the things that are being read.
  private String place(Job job) {
    String search = SEARCHES + job.id().namespace();
    Target target = job.spec().target();
    // A job without a URL waits for no host.
    return wanted.containsKey(search)
        ? search
        : places.place(job, target.isCalled() ? HostLimiter.host(target.url()) : "", wanted);
  }

  private void keepSlots() {
    streams.keep(first.values().stream().mapToLong(SlotEntry::slot).min().orElse(Long.MAX_VALUE));
  }

  void clear() {
    first.clear();
    wanted.clear();
    keepSlots();
  }
}
