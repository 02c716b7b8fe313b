package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Invariant;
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

/// The entries of the granted slots that are in memory, from the moment they are taken until the
/// log has settled them. Each is in one [EntryState], and waits in the index of that state.
///
/// # What an outage left behind
///
/// It is read into the backlog, comes to be judged when nothing that is on time is due, and, if it
/// is to be delivered, waits for its turn in [CatchUpQueue]. So what is on time never waits for it:
/// neither to be read, nor for its turn.
final class DispatchEntries {
  /// How far ahead of their instant entries are read from the store.
  private static final Duration READ_AHEAD = Duration.ofSeconds(1);

  /// How long what is due may wait to be read before others are read ahead of it, and how often
  /// those are looked for.
  private static final Duration LATE = Duration.ofMillis(20);

  private static final Duration PAUSE = Duration.ofMillis(5);

  private final SchedulerOptions options;
  private final SlotReader streams;
  private final CallLimiter places;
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
      SchedulerOptions options, SlotReader streams, CallLimiter places, DeferredSearches searches) {
    this.searches = searches;
    this.options = options;
    this.streams = streams;
    this.places = places;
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
    places.forgetWaiting();
    aheadAt = Instant.MIN;
  }

  /// An entry was stored in a slot that has been read past it.
  void take(SlotEntry entry, @Nullable Job job) {
    take(EntryState.SCHEDULED, scheduled.inOrder(), entry, job);
  }

  /// An entry was read from the store.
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
      streams.count(entry.slot(), 1);
      into.add(entry, states.size() <= options.maxBuffered() ? job : null);
    }
  }

  boolean isHeld(SlotEntry entry) {
    return states.containsKey(entry);
  }

  private int in(EntryState state) {
    return counts[state.ordinal()];
  }

  /// Puts an entry into another state; false when the log has settled it meanwhile. The caller puts
  /// it into the index of that state.
  private boolean move(SlotEntry entry, EntryState to) {
    EntryState from = states.get(entry);
    if (from == null) {
      return false;
    }
    if (!from.leadsTo(to)) {
      Invariant.check(to != EntryState.IN_FLIGHT, "a call for an entry that is " + from, entry);
      Event.of("entry-misplaced")
          .with("from", from.name())
          .with("to", to.name())
          .with("job", entry.job())
          .with("due", entry.due())
          .warn("an entry was where it can't have been; it goes on as it should");
      forget(entry);
    }
    states.put(entry, to);
    counts[from.ordinal()]--;
    counts[to.ordinal()]++;
    return true;
  }

  /// Has an entry judged again, with its job as it is then.
  void schedule(SlotEntry entry) {
    if (move(entry, EntryState.SCHEDULED)) {
      scheduled.add(entry, null);
    }
  }

  /// The same when it still waits as `from` says: an index may name one that has gone, and even
  /// come back, since.
  private void wake(SlotEntry entry, EntryState from) {
    if (states.get(entry) == from) {
      schedule(entry);
    }
  }

  /// Has an entry judged again at `at`.
  void delay(SlotEntry entry, Instant at) {
    if (move(entry, EntryState.DELAYED)) {
      delayed.add(entry, at);
    }
  }

  /// Has an entry judged again at once that was to wait for an instant.
  void hasten(SlotEntry entry) {
    wake(entry, EntryState.DELAYED);
  }

  /// Lets an entry wait for its turn to be caught up with.
  void catchUp(SlotEntry entry, String host, boolean isPaced) {
    if (move(entry, EntryState.CATCHING_UP)) {
      catchUp.park(entry, host, isPaced);
    }
  }

  /// Lets an entry wait until an earlier occurrence of its job has ended.
  void block(SlotEntry entry) {
    if (move(entry, EntryState.BLOCKED)) {
      // It may have had its turn to be caught up with, which is another's meanwhile.
      catchUp.ended(entry);
      blocked.add(entry);
    }
  }

  /// Lets an entry wait for a place at its host, or in its namespace.
  void awaitPlace(SlotEntry entry, String place) {
    if (move(entry, EntryState.HOST_BUSY)) {
      places.park(entry, place);
    }
  }

  /// Lets an entry wait until the log has done with its job.
  void lock(SlotEntry entry) {
    if (move(entry, EntryState.LOCKED)) {
      locked.add(entry);
    }
  }

  /// Lets an entry wait for a background search in the schedule of its job.
  void awaitSearch(SlotEntry entry, SearchDeferredException cause) {
    if (move(entry, EntryState.SEARCHING)) {
      catchUp.ended(entry);
      searches.defer(entry, cause, () -> wake(entry, EntryState.SEARCHING));
    }
  }

  /// The call for an entry starts.
  void start(SlotEntry entry) {
    move(entry, EntryState.IN_FLIGHT);
  }

  /// What becomes of an entry was sent to the log.
  void settle(SlotEntry entry) {
    move(entry, EntryState.SETTLING);
  }

  /// Some job is no longer locked.
  void unlock() {
    List<SlotEntry> all = List.copyOf(locked);
    locked.clear();
    all.forEach(entry -> wake(entry, EntryState.LOCKED));
  }

  /// A place is free, at a host or in a namespace: whoever has waited longest for it gets it.
  void passOn(@Nullable String place) {
    SlotEntry next =
        place == null
            ? null
            : places.offer(place, each -> states.get(each) == EntryState.HOST_BUSY);
    if (next != null) {
      schedule(next);
    }
  }

  /// The job of an entry has another state.
  void changed(SlotEntry entry) {
    scheduled.refresh(entry);
    backlog.refresh(entry);
  }

  /// The log has settled an entry, or it is left to the store: whoever waited for it goes on. False
  /// when it wasn't here.
  boolean remove(SlotEntry entry) {
    EntryState state = states.remove(entry);
    if (state != null) {
      counts[state.ordinal()]--;
      streams.count(entry.slot(), -1);
      forget(entry);
      catchUp.settled(entry);
      searches.release(entry);
    }
    return state != null;
  }

  /// Takes an entry out of the indexes. In those that aren't named it is passed over when its turn
  /// comes.
  private void forget(SlotEntry entry) {
    scheduled.remove(entry);
    backlog.remove(entry);
  }

  /// An occurrence is over: the next one of its job that waits for that goes on.
  void unblock(SlotEntry over) {
    SlotEntry next = blocked.next(over);
    if (next != null) {
      wake(next, EntryState.BLOCKED);
    }
  }

  /// Those that wait for their turn to be caught up with.
  CatchUpQueue catchUp() {
    return catchUp;
  }

  /// Reads what is due soon; of what is left behind, no more than is needed to go on with it.
  ///
  /// What waits for its instant, or for an earlier occurrence of its job, doesn't keep others from
  /// being read: what it waits for may be among those.
  void refill(Instant now) {
    searches.poll(now);
    delayed.take(now).forEach(entry -> wake(entry, EntryState.DELAYED));
    if (!now.isBefore(aheadAt)) {
      readAhead(now);
    }
    long current = options.slots().of(now.minus(MisfireRules.GRACE));
    boolean more = true;
    while (more && crowding() < most()) {
      List<DueJob> page = read(current, options.slots().of(readUntil(now)));
      if (page.isEmpty() && backlog.size() < SlotReader.PAGE && catchUp.waiting() < most()) {
        page = read(Long.MIN_VALUE, current - 1);
      }
      page.forEach(due -> take(due, now));
      more = !page.isEmpty();
    }
  }

  /// Takes what is due about now when a burst is still being read.
  private void readAhead(Instant now) {
    Instant since = now.minus(LATE);
    List<DueJob> page =
        crowding() < most()
            ? streams.readAhead(
                options.slots().of(since), since, now.plus(READ_AHEAD), options.maxInFlightBytes())
            : List.of();
    for (DueJob due : page) {
      if (mayOvertake(due.job())) {
        take(EntryState.SCHEDULED, scheduled.ahead(), due.entry(), due.job());
      }
    }
    aheadAt = page.size() < SlotReader.PAGE ? now.plus(PAUSE) : now;
  }

  /// Whether a job may go before others that were due earlier. Those with a key keep their order.
  static boolean mayOvertake(Job job) {
    return job.spec().placement().key() == null;
  }

  /// How many keep others from being read.
  private int crowding() {
    return states.size()
        - in(EntryState.SCHEDULED)
        - in(EntryState.CATCHING_UP)
        - in(EntryState.DELAYED)
        - in(EntryState.SEARCHING)
        - in(EntryState.BLOCKED);
  }

  private int most() {
    return options.maxBuffered() + options.maxInFlight();
  }

  private List<DueJob> read(long first, long last) {
    return streams.read(first, last, options.maxInFlightBytes());
  }

  /// The slots that begin up to then are read: with enough at hand only those that come before it.
  private Instant readUntil(Instant now) {
    Instant first = scheduled.inOrder().first();
    return first == null || scheduled.inOrder().size() < SlotReader.PAGE
        ? now.plus(READ_AHEAD)
        : options.slots().start(options.slots().of(first)).minusMillis(1);
  }

  /// Whether something is due that no outage has left behind.
  boolean isPunctual(Instant now) {
    return scheduled.isDue(now);
  }

  boolean isDue(Instant now) {
    return scheduled.isDue(now) || backlog.isDue(now) || catchUp.isDue(now);
  }

  /// Whether so `many` that are on time are due.
  boolean hasDue(int many, Instant now) {
    return scheduled.hasDue(many, now);
  }

  /// Takes what is to be judged next: what is on time, then what isn't judged yet, then whoever's
  /// turn it is. Something must be due.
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

  /// When something is due next, as nothing is now; null when nobody knows yet.
  @Nullable Instant nextAt(Instant now) {
    return earliest(earliest(scheduled.first(), catchUp.next(now)), delayed.next());
  }

  static @Nullable Instant earliest(@Nullable Instant one, @Nullable Instant other) {
    return one == null || (other != null && other.isBefore(one)) ? other : one;
  }

  @Nullable Instant first() {
    return scheduled.first();
  }

  /// How many haven't been started.
  int waiting() {
    return states.size() - in(EntryState.IN_FLIGHT) - in(EntryState.SETTLING);
  }
}
