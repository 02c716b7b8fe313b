package io.scheduleddb.scheduler;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.FarFuture;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.JobStore.SlotLoad;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.statemachine.QueuePromoter;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Makes the content of a backup the beginning of another cluster.
///
/// Between the backup and now the old cluster may have delivered anything that was due by now, and
/// nothing tells which. So:
///
/// - no grant of the old cluster holds any more; in every slot that has something due, what is due
///   by now is *uncertain*, as after a crash ([io.scheduleddb.api.delivery.Grant#uncertainUntil]);
/// - jobs that asked for at most once get the outcome `unknown` for each instant that is due by
///   now, also for those that follow from the schedule and that the backup has no entry for, and go
///   on behind now; the same holds for what waited for its turn, in a queue, behind an earlier
///   occurrence, or to make up for the past;
/// - all others are left to their misfire policies: they may be delivered a second time, with the
///   same webhook-id.
///
/// It does so by commands, applied as if they had been logged right behind the backup. Everything
/// that comes later is of a later term and has a higher index.
public final class BackupRestorer {
  private static final String WHY =
      "restored from a backup: the cluster before it may have delivered this";

  private static final int PAGE = 256;
  private static final long PAGE_BYTES = 4 << 20;

  private final SchedulerOptions options;
  private final JobStore store;
  private final DueTimes dues;
  private final Instant now;
  private LogPosition next;
  private long unknown;

  /// @param first where to begin in the log: behind everything that the old cluster has logged, in
  ///   a term that it had not come to when the backup was made
  /// @param now whole milliseconds; not before anything in the backup
  public BackupRestorer(SchedulerOptions options, JobStore store, LogPosition first, Instant now) {
    this.options = options;
    this.store = store;
    this.dues = new DueTimes(CalendarCache.of(store));
    this.next = first;
    this.now = now;
  }

  /// Does it; returns how many occurrences are unknown. The store then holds the position up to
  /// which it has come.
  public long run() {
    makeUncertain();
    boolean more = true;
    while (more) {
      // What follows from a schedule is stored where it is due at once, and settled in turn. What
      // waited for one that has ended by this has its turn now: it is looked at again.
      boolean past = settles(() -> forEachSlot(this::settle));
      more = past || settles(() -> settle(options.slots().of(FarFuture.PARKED)));
    }
    return unknown;
  }

  /// Makes the restored cluster start with all deliveries paused. Call this after [#run].
  public void pauseDeliveries() {
    apply(List.of(new Command.PauseDeliveries("restored from a backup", null)));
  }

  /// Whether it settles anything.
  private boolean settles(Runnable work) {
    long before = unknown;
    work.run();
    return unknown > before;
  }

  private void makeUncertain() {
    SortedSet<Long> slots = new TreeSet<>();
    store.reader().grants().forEach(grant -> slots.add(grant.slot()));
    forEachSlot(slots::add);
    List<Command> commands = new ArrayList<>();
    List<Command.UnderWay> past = new ArrayList<>();
    for (long slot : slots) {
      commands.add(new Command.GrantSlot(slot, next.term(), List.of(options.node())));
      past.add(new Command.UnderWay(slot, now));
    }
    commands.add(new Command.ReleaseGrants(next.term(), past));
    apply(commands);
  }

  /// Slots up to now that have entries; and a moment more, for what is given its turn here.
  private void forEachSlot(LongConsumer slot) {
    long last = options.slots().of(now.plus(QueuePromoter.AHEAD));
    List<SlotLoad> loads = store.reader().slots(Long.MIN_VALUE, last, PAGE);
    while (!loads.isEmpty()) {
      loads.forEach(load -> slot.accept(load.slot()));
      long reached = loads.getLast().slot();
      loads = reached == last ? List.of() : store.reader().slots(reached + 1, last, PAGE);
    }
  }

  private void settle(long slot) {
    @Nullable SlotEntry last = null;
    List<DueJob> page = store.reader().due(slot, last, PAGE, PAGE_BYTES);
    while (!page.isEmpty()) {
      apply(
          page.stream()
              .filter(due -> mayHaveStarted(due.entry(), due.job()))
              .filter(due -> due.job().spec().target().isCalled())
              .filter(due -> due.job().spec().policies().delivery() == Guarantee.AT_MOST_ONCE)
              .map(due -> unknown(due.entry(), due.job()))
              .toList());
      last = page.getLast().entry();
      page = store.reader().due(slot, last, PAGE, PAGE_BYTES);
    }
  }

  /// What waited for something when the backup was made may have had its turn since. When it is
  /// given its turn here, it lies right behind now, and not where its schedule has it.
  private boolean mayHaveStarted(SlotEntry entry, Job job) {
    boolean soon = !entry.at().isAfter(now.plus(QueuePromoter.AHEAD));
    boolean planned = entry.at().equals(job.spec().startOf(entry.due()));
    return !entry.at().isAfter(now) || (soon && !planned) || entry.isParked() || entry.isInLine();
  }

  /// The instants that have passed since end with the entry, a thousand at a time.
  private Command.SkipOccurrences unknown(SlotEntry entry, Job job) {
    List<Instant> passed =
        entry.due().equals(job.nextDue()) ? dues.passed(job, now) : List.<Instant>of();
    Instant last = passed.isEmpty() ? entry.due() : passed.getLast();
    return new Command.SkipOccurrences(
        entry, 0, passed, Outcome.UNKNOWN, WHY, dues.after(job, last, passed.size()));
  }

  private void apply(List<? extends Command> commands) {
    if (commands.isEmpty()) {
      return;
    }
    List<Reply> replies =
        SchedulerStateMachine.alone(options, store)
            .apply(List.of(new LogEntry(next, now, List.copyOf(commands))))
            .getFirst();
    for (int i = 0; i < replies.size(); i++) {
      if (commands.get(i) instanceof Command.SkipOccurrences skip
          && replies.get(i) instanceof Reply.Done) {
        unknown += 1 + skip.others().size();
      }
    }
    next = new LogPosition(next.term(), next.index() + 1);
  }
}
