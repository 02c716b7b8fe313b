package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Holds the entries of granted slots in memory, from when they are read until the log has settled
/// them. Each entry has one [EntryState] and waits in the index for that state.
///
/// # Backlog
///
/// Entries that an outage made late are read into a separate backlog. They are evaluated only when
/// no on-time entry is due, and the ones that must be delivered then wait in the [CatchUpQueue].
/// On-time entries therefore never wait for the backlog, either to be read or to start.
final class DispatchEntries {
  /// How long before their start time entries are read from the store.
  private static final Duration READ_AHEAD = Duration.ofSeconds(1);

  /// If a burst makes reading lag by more than this, the entries that are due now are read without
  /// waiting for the rest of the burst. That happens once per [#READ_AHEAD_INTERVAL].
  private static final Duration MAX_READ_LAG = Duration.ofMillis(20);

  private static final Duration READ_AHEAD_INTERVAL = Duration.ofMillis(5);

  private final SchedulerOptions options;
  private final SlotReader slotReader;
  private final CallLimiter callLimiter;
  private final DeferredSearches searches;
  private final OnTimeQueue scheduled;
  private final DueQueue backlog;
  private final CatchUpQueue catchUp;
  private final DelayedEntries delayed = new DelayedEntries();
  private final BlockedEntries blocked = new BlockedEntries();
  private final List<SlotEntry> locked = new ArrayList<>();
  private final Map<SlotEntry, EntryState> states = new HashMap<>();
  private final int[] counts = new int[EntryState.values().length];
  private Instant aheadAt = Instant.MIN;

  DispatchEntries(
      SchedulerOptions options,
      SlotReader slotReader,
      CallLimiter callLimiter,
      DeferredSearches searches) {
    this.searches = searches;
    this.options = options;
    this.slotReader = slotReader;
    this.callLimiter = callLimiter;
    this.scheduled = new OnTimeQueue(options.maxInFlightBytes());
    this.backlog = new DueQueue(options.maxInFlightBytes());
    this.catchUp = new CatchUpQueue(options);
  }

  void clear() {
    states.clear();
    Arrays.fill(counts, 0);
    scheduled.clear();
    backlog.clear();
    catchUp.clear();
    delayed.clear();
    blocked.clear();
    locked.clear();
    searches.clear();
    callLimiter.forgetWaiting();
    aheadAt = Instant.MIN;
  }

  /// Adds a newly stored entry that the read cursor of its slot has already passed.
  void take(SlotEntry entry, @Nullable Job job) {
    take(EntryState.SCHEDULED, scheduled.inOrder(), entry, job);
  }

  /// Adds an entry that was read from the store.
  void take(DueJob due, Instant now) {
    if (due.entry().at().isBefore(now.minus(MisfireRules.GRACE))) {
      take(EntryState.BACKLOG, backlog, due.entry(), due.job());
    } else {
      take(EntryState.SCHEDULED, scheduled.inOrder(), due.entry(), due.job());
    }
  }

  private void take(EntryState state, DueQueue into, SlotEntry entry, @Nullable Job job) {
    if (states.putIfAbsent(entry, state) == null) {
      counts[state.ordinal()]++;
      slotReader.count(entry.slot(), 1);
      into.add(entry, states.size() <= options.maxBuffered() ? job : null);
    }
  }

  boolean isHeld(SlotEntry entry) {
    return states.containsKey(entry);
  }

  private int in(EntryState state) {
    return counts[state.ordinal()];
  }

  /// Changes the state of an entry. Returns false if the log has settled the entry in the meantime.
  /// The caller adds the entry to the index for the new state.
  private boolean move(SlotEntry entry, EntryState to) {
    EntryState from = states.get(entry);
    if (from == null) {
      return false;
    }
    if (!from.leadsTo(to)) {
      Invariant.check(
          to != EntryState.IN_FLIGHT, "a call started for an entry in state " + from, entry);
      Event.of("entry-misplaced")
          .with("from", from.name())
          .with("to", to.name())
          .with("job", entry.job())
          .with("due", entry.due())
          .warn("invalid entry state transition; recovered");
      forget(entry);
    }
    states.put(entry, to);
    counts[from.ordinal()]--;
    counts[to.ordinal()]++;
    return true;
  }

  /// Queues an entry to be evaluated again, with a fresh copy of its job.
  void schedule(SlotEntry entry) {
    if (move(entry, EntryState.SCHEDULED)) {
      scheduled.add(entry, null);
    }
  }

  /// Schedules an entry if it is still in the state `from`. The check is needed because an index
  /// can be stale: the entry may have been removed in the meantime, or even added again.
  private void wake(SlotEntry entry, EntryState from) {
    if (states.get(entry) == from) {
      schedule(entry);
    }
  }

  /// Delays the next evaluation of an entry until `at`.
  void delay(SlotEntry entry, Instant at) {
    if (move(entry, EntryState.DELAYED)) {
      catchUp.suspend(entry);
      delayed.add(entry, at);
    }
  }

  /// Ends the delay of an entry early.
  void endDelay(SlotEntry entry) {
    wake(entry, EntryState.DELAYED);
  }

  /// Puts a late entry into the catch-up queue.
  void catchUp(SlotEntry entry, String host, NamespaceName namespace, boolean isPaced) {
    if (move(entry, EntryState.CATCHING_UP)) {
      catchUp.park(entry, host, namespace, isPaced);
    }
  }

  /// Blocks an entry until an earlier execution of its job has ended.
  void block(SlotEntry entry) {
    if (move(entry, EntryState.BLOCKED)) {
      // Free its catch-up permit, if it has one, for another entry.
      catchUp.ended(entry);
      blocked.add(entry);
    }
  }

  /// Makes an entry wait for a permit of its host or namespace.
  void awaitPermit(SlotEntry entry, String scope) {
    if (move(entry, EntryState.HOST_BUSY)) {
      if (NamespaceLimiter.isNamespace(scope)) {
        catchUp.suspend(entry);
      }
      callLimiter.park(entry, scope);
    }
  }

  /// Makes an entry wait until the log has applied a pending command on its job.
  void lock(SlotEntry entry) {
    if (move(entry, EntryState.LOCKED)) {
      locked.add(entry);
    }
  }

  /// Makes an entry wait for a background search in the schedule of its job.
  void awaitSearch(SlotEntry entry, SearchDeferredException cause) {
    if (move(entry, EntryState.SEARCHING)) {
      catchUp.ended(entry);
      searches.defer(entry, cause, () -> wake(entry, EntryState.SEARCHING));
    }
  }

  /// Makes an entry wait in [CallClaims].
  void awaitClaim(SlotEntry entry) {
    move(entry, EntryState.CLAIMING);
  }

  /// Returns an entry that has waited in [CallClaims] for immediate evaluation.
  DueQueue.Waiting resume(SlotEntry entry) {
    move(entry, EntryState.JUDGED);
    return new DueQueue.Waiting(entry, null);
  }

  /// Marks an entry as in flight.
  void start(SlotEntry entry) {
    move(entry, EntryState.IN_FLIGHT);
    catchUp.started(entry);
  }

  /// Notes that the command that settles an entry has been sent to the log.
  void settle(SlotEntry entry) {
    move(entry, EntryState.SETTLING);
  }

  /// Schedules all locked entries again, because some job has been unlocked.
  void unlock() {
    List<SlotEntry> all = List.copyOf(locked);
    locked.clear();
    all.forEach(entry -> wake(entry, EntryState.LOCKED));
  }

  /// Offers a free permit of a host or namespace to the entry that has waited longest for it.
  void offerPermit(@Nullable String scope) {
    SlotEntry next =
        scope == null
            ? null
            : callLimiter.offer(scope, each -> states.get(each) == EntryState.HOST_BUSY);
    if (next != null) {
      schedule(next);
    }
  }

  /// Discards the cached job of an entry, because the job has changed.
  void changed(SlotEntry entry) {
    scheduled.refresh(entry);
    backlog.refresh(entry);
  }

  /// Removes an entry that the log has settled or that is spilled to the store. Returns false if it
  /// wasn't in memory.
  boolean remove(SlotEntry entry) {
    EntryState state = states.remove(entry);
    if (state != null) {
      counts[state.ordinal()]--;
      slotReader.count(entry.slot(), -1);
      forget(entry);
      catchUp.settled(entry);
      searches.forget(entry);
    }
    return state != null;
  }

  /// Removes an entry from the time-ordered indexes. The other indexes skip it when they reach it.
  private void forget(SlotEntry entry) {
    scheduled.remove(entry);
    backlog.remove(entry);
  }

  /// Called when the execution `over` has ended. Wakes the next blocked entry of the same job.
  void unblock(SlotEntry over) {
    SlotEntry next = blocked.next(over);
    if (next != null) {
      wake(next, EntryState.BLOCKED);
    }
  }

  CatchUpQueue catchUp() {
    return catchUp;
  }

  /// Reads the entries that are due soon, and just enough of the backlog to keep it moving.
  ///
  /// Entries that wait for their start time, or for an earlier execution of their job, don't count
  /// against the read limit. They may be waiting for an entry that hasn't been read yet, such as a
  /// retry, so counting them could deadlock.
  void refill(Instant now) {
    searches.poll(now);
    delayed.take(now).forEach(entry -> wake(entry, EntryState.DELAYED));
    if (!now.isBefore(aheadAt)) {
      readAhead(now);
    }
    long current = options.slots().of(now.minus(MisfireRules.GRACE));
    boolean more = true;
    while (more && countTowardReadLimit() < readLimit()) {
      List<DueJob> page = read(current, options.slots().of(readUntil(now)));
      if (page.isEmpty() && backlog.size() < SlotReader.PAGE && catchUp.waiting() < readLimit()) {
        page = read(Long.MIN_VALUE, current - 1);
      }
      page.forEach(due -> take(due, now));
      more = !page.isEmpty();
    }
  }

  /// Reads the entries that are due about now while an earlier burst is still being read.
  private void readAhead(Instant now) {
    Instant since = now.minus(MAX_READ_LAG);
    long slot = options.slots().of(since);
    long previous = options.slots().of(since.minus(SlotReader.LATE));
    boolean more = previous < slot && readAhead(previous, since, now);
    more |= readAhead(slot, since, now);
    aheadAt = more ? now : now.plus(READ_AHEAD_INTERVAL);
  }

  /// Reads one page of a slot, and returns whether it was full.
  private boolean readAhead(long slot, Instant since, Instant now) {
    List<DueJob> page =
        countTowardReadLimit() < readLimit()
            ? slotReader.readAhead(slot, since, now.plus(READ_AHEAD), options.maxInFlightBytes())
            : List.of();
    for (DueJob due : page) {
      if (mayOvertake(due.job())) {
        take(EntryState.SCHEDULED, scheduled.ahead(), due.entry(), due.job());
      }
    }
    return page.size() == SlotReader.PAGE;
  }

  /// Returns whether a job may start before others that were due earlier. Jobs with a concurrency
  /// key keep their order.
  static boolean mayOvertake(Job job) {
    return job.spec().placement().key() == null;
  }

  /// Returns the number of entries that count against the read limit.
  private int countTowardReadLimit() {
    return states.size()
        - in(EntryState.SCHEDULED)
        - in(EntryState.CATCHING_UP)
        - in(EntryState.DELAYED)
        - in(EntryState.SEARCHING)
        - in(EntryState.BLOCKED);
  }

  private int readLimit() {
    return options.maxBuffered() + options.maxInFlight();
  }

  private List<DueJob> read(long first, long last) {
    return slotReader.read(first, last, options.maxInFlightBytes());
  }

  /// Returns the time up to which slots should be read. If a full page of entries is already in
  /// memory, only the slots before that page's first entry are read.
  private Instant readUntil(Instant now) {
    Instant first = scheduled.inOrder().first();
    return first == null || scheduled.inOrder().size() < SlotReader.PAGE
        ? now.plus(READ_AHEAD)
        : options.slots().start(options.slots().of(first)).minusMillis(1);
  }

  /// Returns whether an entry is due that isn't part of the backlog.
  boolean hasOnTimeDue(Instant now) {
    return scheduled.isDue(now);
  }

  boolean isDue(Instant now) {
    return scheduled.isDue(now) || backlog.isDue(now) || catchUp.isDue(now);
  }

  /// Returns whether at least `count` on-time entries are due.
  boolean hasDue(int count, Instant now) {
    return scheduled.hasDue(count, now);
  }

  /// Returns the next entry to evaluate: an on-time entry, a backlog entry or an entry from the
  /// catch-up queue, in that order. Requires that [#isDue] is true.
  DueQueue.Waiting next(Instant now) {
    DueQueue.Waiting next = scheduled.poll(now);
    next = next == null ? backlog.poll(now) : next;
    if (next == null) {
      next =
          new DueQueue.Waiting(Objects.requireNonNull(catchUp.poll(now), "nothing is due"), null);
    }
    move(next.entry(), EntryState.JUDGED);
    return next;
  }

  /// Returns when the next entry is due, given that none is due now, or null if that isn't known.
  @Nullable Instant nextAt(Instant now) {
    return earliest(earliest(scheduled.first(), catchUp.next(now)), delayed.next());
  }

  static @Nullable Instant earliest(@Nullable Instant one, @Nullable Instant other) {
    return one == null || (other != null && other.isBefore(one)) ? other : one;
  }

  @Nullable Instant first() {
    return scheduled.first();
  }

  /// Returns the number of entries that haven't started.
  int waiting() {
    return states.size() - in(EntryState.IN_FLIGHT) - in(EntryState.SETTLING);
  }
}
