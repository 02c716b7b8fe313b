package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.NamespacePermits;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ExcludedTimes;
import java.time.Instant;
import java.time.LocalDate;
import java.time.zone.ZoneRulesException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Caches the calendars of this node's store in a compact form that is fast to search. The cache is
/// bounded in size, and jobs in all time zones share one copy of a calendar. Thread-safe.
///
/// Every committed change increments the cache's *version*. If a calendar changes while it is being
/// read, the stale result isn't cached. A change evicts only the changed calendar, so one namespace
/// can't empty the cache by changing its calendars.
public final class CalendarCache {
  /// The size of the cache, which is enough for the largest set of calendars that one job can use.
  private static final long MAX_BYTES = 16L << 20;

  /// The maximum number of changed calendars to track by name. If more have changed, the whole
  /// cache is cleared.
  private static final int MAX_TRACKED_CHANGES = 10_000;

  private final LongSupplier applied;
  private final Function<String, @Nullable Calendar> stored;

  /// Lets each namespace load only one calendar at a time, because parsing a calendar temporarily
  /// takes many times as much memory as the cached result.
  private final NamespacePermits reading = new NamespacePermits(1);

  // Guarded by this.
  private final PreparedCalendars prepared = new PreparedCalendars(MAX_BYTES);
  private final Map<String, Long> changedIn = new HashMap<>();
  private long allChangedIn;
  private long version;

  private volatile long index;

  /// @param applied the index up to which the store has applied the log
  public CalendarCache(LongSupplier applied, Function<String, @Nullable Calendar> stored) {
    this.applied = applied;
    this.stored = stored;
    this.index = applied.getAsLong();
  }

  /// Returns a cache for the calendars of `store`.
  public static CalendarCache of(JobStore store) {
    return new CalendarCache(
        () -> store.applied().index(), name -> store.reader().calendars().calendar(name));
  }

  /// Reports a committed change of these calendars. Called by the thread that applies the log.
  public void changed(Collection<String> names) {
    forget(names);
    index = applied.getAsLong();
  }

  /// Reports that the whole store was replaced.
  public void changed() {
    forgetAll();
    index = applied.getAsLong();
  }

  private synchronized void forget(Collection<String> names) {
    version++;
    for (String name : names) {
      prepared.remove(name);
      changedIn.put(name, version);
    }
    if (changedIn.size() > MAX_TRACKED_CHANGES) {
      forgetAll();
    }
  }

  private synchronized void forgetAll() {
    allChangedIn = ++version;
    changedIn.clear();
    prepared.clear();
  }

  /// Returns the log index up to which the cache is current. Later lookups reflect every calendar
  /// change up to and including that entry.
  public long index() {
    return index;
  }

  /// Returns the current version, for [#changedSince].
  public synchronized long version() {
    return version;
  }

  /// Returns whether any of these calendars may have changed after version `since`.
  public synchronized boolean changedSince(List<String> names, long since) {
    return names.stream().anyMatch(name -> changedIn.getOrDefault(name, allChangedIn) > since);
  }

  /// Returns whether a calendar exists.
  public boolean has(String name) {
    try {
      return find(name) != null;
    } catch (ZoneRulesException e) {
      return true;
    }
  }

  /// Returns [Exclusions#seriesEnd] of a calendar, or null if it has none or can't be used here.
  public @Nullable LocalDate seriesEnd(String name) {
    try {
      ExcludedTimes times = find(name);
      return times == null ? null : times.seriesEnd();
    } catch (ZoneRulesException e) {
      return null;
    }
  }

  /// Returns whether a calendar excludes an instant for jobs in `jobZone`.
  public boolean excludes(String name, String jobZone, Instant at) {
    ExcludedTimes times = find(name);
    return times != null && times.forJobIn(jobZone).end(at) != null;
  }

  /// Returns the exclusions of a job: its calendars in order, then its own. A calendar that doesn't
  /// exist excludes nothing; a job that names such a calendar is rejected when its command is
  /// applied.
  public List<ExcludedTimes> times(JobExclusions exclude, String jobZone) {
    if (exclude.isNothing()) {
      return List.of();
    }
    List<ExcludedTimes> all = new ArrayList<>(exclude.calendars().size() + 1);
    for (String name : exclude.calendars()) {
      ExcludedTimes times = find(name);
      if (times != null) {
        all.add(times.forJobIn(jobZone));
      }
    }
    Exclusions own = exclude.own();
    if (own != null) {
      all.add(ExcludedTimes.of(own));
    }
    return List.copyOf(all);
  }

  private @Nullable ExcludedTimes find(String name) {
    ExcludedTimes times = cached(name);
    if (times != null) {
      return times;
    }
    WorkMeter meter = WorkMeter.current();
    meter.loading();
    NamespaceName namespace = NamespaceName.of(name);
    reading.acquire(namespace);
    try {
      times = cached(name);
      if (times != null) {
        return times;
      }
      // Charging the caller's meter may block, so load the calendar unmetered, and charge the meter
      // after releasing the permit.
      times = WorkMeter.NONE.<@Nullable ExcludedTimes>measure(() -> load(name));
    } finally {
      reading.free(namespace);
    }
    if (times != null) {
      meter.loaded(times.bytes());
      // Loading a calendar costs about one unit of work per byte of the result.
      meter.charge((int) times.bytes());
    }
    return times;
  }

  private @Nullable ExcludedTimes load(String name) {
    long before = version();
    Calendar calendar = stored.apply(name);
    if (calendar == null) {
      return null;
    }
    ExcludedTimes times = ExcludedTimes.of(calendar.exclusions());
    cache(name, times, before);
    return times;
  }

  private synchronized @Nullable ExcludedTimes cached(String name) {
    return prepared.get(name);
  }

  private synchronized void cache(String name, ExcludedTimes times, long readIn) {
    if (!changedSince(List.of(name), readIn)) {
      prepared.put(name, times);
    }
  }
}
