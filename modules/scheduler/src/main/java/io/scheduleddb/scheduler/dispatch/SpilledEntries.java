package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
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

/// Tracks due entries that are left in the store because too many entries already wait for their
/// host. They are read again when the host has room, and their slots stay open until then.
///
/// The number of entries that wait for one host may not exceed the free space in the buffer (the
/// dynamic threshold of Choudhury and Hahne, 1998). A host that hangs therefore never fills the
/// buffer, and the entries of other hosts are still read.
final class SpilledEntries {
  /// The minimum delay between two scans. If a scan takes longer than this, the next delay is as
  /// long as that scan, so scanning takes at most half of the time.
  private static final Duration MIN_SCAN_DELAY = Duration.ofMillis(100);

  /// The prefix of a pseudo-host for each namespace. Entries that wait for a background search are
  /// limited as if they were waiting for this host.
  private static final String SEARCHES = "searches ";

  /// Entries that wait for a real host are spilled per namespace, so that one namespace's backlog
  /// never causes another namespace's entries to be spilled. This prefix is followed by the
  /// namespace, a space and the host.
  private static final String LANE = "lane ";

  private final DeferredSearches searches;
  private final SchedulerOptions options;
  private final SlotReader slotReader;
  private final DispatchEntries entries;
  private final CallLimiter callLimiter;

  /// The first spilled entry of each host. The host's later entries may have been spilled, too.
  private final Map<String, SlotEntry> first = new HashMap<>();

  /// The hosts whose entries are being read, and how many more entries each may have.
  private final Map<String, Integer> wanted = new HashMap<>();

  private @Nullable SlotEntry cursor;
  private Instant begun = Instant.MIN;
  private Instant next = Instant.MIN;

  SpilledEntries(
      SchedulerOptions options,
      SlotReader slotReader,
      DispatchEntries entries,
      CallLimiter callLimiter,
      DeferredSearches searches) {
    this.searches = searches;
    this.options = options;
    this.slotReader = slotReader;
    this.entries = entries;
    this.callLimiter = callLimiter;
  }

  /// Returns whether an entry may wait in memory for `scope`, which is a host or a namespace's call
  /// limit. If not, spills it to the store.
  boolean keeps(SlotEntry entry, String scope, NamespaceName namespace) {
    return keeps(entry, NamespaceLimiter.isNamespace(scope) ? scope : lane(scope, namespace));
  }

  private boolean keeps(SlotEntry entry, String host) {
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

  private static String lane(String host, NamespaceName namespace) {
    return LANE + namespace + " " + host;
  }

  private int room(String host) {
    int waiting = callLimiter.waiting() + entries.catchUp().waiting() + searches.size();
    return options.maxBuffered() - waiting - waiting(host);
  }

  private int waiting(String host) {
    if (host.startsWith(SEARCHES)) {
      return searches.size(new NamespaceName(host.substring(SEARCHES.length())));
    }
    if (host.startsWith(LANE)) {
      String[] parts = host.split(" ", 3);
      return callLimiter.waiting(parts[2])
          + entries.catchUp().waiting(parts[2], new NamespaceName(parts[1]));
    }
    return callLimiter.waiting(host);
  }

  /// Loads a spilled entry back into memory after its job has changed, because the job may now have
  /// a different host.
  void changed(SlotEntry entry) {
    if (!first.isEmpty() && !entries.isHeld(entry) && slotReader.passed(entry)) {
      entries.take(entry, null);
    }
  }

  /// Reads a page for the hosts that have room again. Returns when to call again, or null if no
  /// entries are spilled.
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
    next = now.plus(reading.compareTo(MIN_SCAN_DELAY) > 0 ? reading : MIN_SCAN_DELAY);
    return wanted.isEmpty() ? next : now;
  }

  private void begin(Instant now) {
    begun = now;
    for (String host : first.keySet()) {
      int room = room(host);
      if (room > waiting(host)) {
        // Take only half of the room, because each entry counts twice: it reduces the free room,
        // and it adds to the host's waiting entries.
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
        cursor == null ? List.of() : slotReader.reread(cursor, options.maxInFlightBytes());
    for (DueJob due : page) {
      String host = scopeOf(due.job());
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

  /// Returns the scope under which a job's entries were spilled, among the scopes being read. It
  /// ignores the current quotas, because the one that held the entries back may have been removed.
  private String scopeOf(Job job) {
    NamespaceName namespace = job.id().namespace();
    for (String hold : StorageGate.SCOPES) {
      if (wanted.containsKey(hold)) {
        return hold;
      }
    }
    String search = SEARCHES + namespace;
    if (wanted.containsKey(search)) {
      return search;
    }
    String quota = NamespaceLimiter.scope(job.id());
    return wanted.containsKey(quota)
        ? quota
        : lane(HostLimiter.host(job.spec().target()), namespace);
  }

  private void keepSlots() {
    slotReader.keep(
        first.values().stream().mapToLong(SlotEntry::slot).min().orElse(Long.MAX_VALUE));
  }

  void clear() {
    first.clear();
    wanted.clear();
    keepSlots();
  }
}
