package io.scheduleddb.scheduler.restore;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.ExecutionCommand.SkipExecutions;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.policy.Cancellation;
import io.scheduleddb.scheduler.policy.DispatchDecision;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import io.scheduleddb.scheduler.statemachine.RestoreTransitions;
import io.scheduleddb.scheduler.statemachine.queue.QueuePromoter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/// Records `unknown` for the executions that the old cluster could have run until a given time.
///
/// It selects all [PossibleStarts] before it ends any, because an outcome gives other executions a
/// start time in the present. The selection is a note in the store, so a backlog needs no memory.
final class UnknownExecutions {
  static final String AT_MOST_ONCE_REASON =
      "restored from a backup: the previous cluster may have delivered it";

  /// Operators select by this text, so that a bulk redelivery leaves out at-most-once jobs.
  private static final String REASON =
      "restored from a backup with --ran-until: the previous cluster may have run it";

  private final JobStore store;
  private final Slots slots;
  private final LogEntry stamp;
  private final Instant ranUntil;
  private final RestoreForecast forecast;
  private final DueTimes dueTimes;
  private final Map<ParentLink.Ancestor, Integer> selectedChildren = new HashMap<>();
  private boolean hasChanged;

  /// @param stamp provides the log position and the current time
  /// @param forecast counts the outcomes
  UnknownExecutions(
      JobStore store, Slots slots, LogEntry stamp, Instant ranUntil, RestoreForecast forecast) {
    this.store = store;
    this.slots = slots;
    this.stamp = stamp;
    this.ranUntil = ranUntil;
    this.forecast = forecast;
    this.dueTimes = new DueTimes(CalendarCache.of(store));
  }

  void record() {
    repeat(this::select);
    repeat(this::end);
  }

  /// Passes each page to `change` in a transaction, until a whole pass has changed nothing.
  private void repeat(BiPredicate<PossibleStarts, List<DueJob>> change) {
    var entries = new OverdueEntries(store.reader(), slots, stamp.time().plus(QueuePromoter.AHEAD));
    do {
      hasChanged = false;
      entries.forEachPage(page ->
          hasChanged |=
              store.write(writer ->
                  change.test(new PossibleStarts(writer, ranUntil, selectedChildren), page)));
    } while (hasChanged);
  }

  private boolean select(PossibleStarts starts, List<DueJob> page) {
    boolean any = false;
    for (DueJob due : page) {
      any |= canAdvance(due.job(), due.entry().due()) && starts.select(due.job(), due.entry());
    }
    return any;
  }

  /// A job whose time zone this node doesn't know must keep its entry, so that the leader pauses
  /// it.
  private boolean canAdvance(Job job, Instant due) {
    return !due.equals(job.nextDue()) || !UnknownZones.stays(due, dueTimes.after(job, due, 0));
  }

  private boolean end(PossibleStarts starts, List<DueJob> page) {
    List<SlotEntry> selected =
        page.stream()
            .map(DueJob::entry)
            .filter(entry -> starts.isSelected(entry.job(), entry.due()))
            .toList();
    RestoreTransitions transitions = new RestoreTransitions(starts.store(), slots, stamp);
    selected.forEach(entry -> end(entry.job(), entry.due(), starts, transitions));
    transitions.finish();
    return !selected.isEmpty();
  }

  private void end(
      long number, Instant due, PossibleStarts starts, RestoreTransitions transitions) {
    JobStore.Writer writer = starts.store();
    Job job = Objects.requireNonNull(writer.job(number));
    boolean advances =
        due.equals(job.nextDue()) && job.status() != JobStatus.PAUSED && !starts.isStopped(job);
    SkipExecutions skip =
        outcome(job, Objects.requireNonNull(writer.entry(number, due)), advances, writer.notes());
    writer.notes().putNote(number, due, ExecutionNote.SELECTED_BY_RESTORE, null);
    transitions.end(job, skip, dependent -> forecast.add(Kind.SKIPPED, dependent, 1));
    if (skip.outcome() == Outcome.UNKNOWN) {
      forecast.add(
          isAtMostOnce(job) ? Kind.AT_MOST_ONCE : Kind.UNKNOWN,
          job.id(),
          1L + skip.others().size());
    }
    Instant next = advances ? skip.nextDue() : null;
    if (next != null
        && !job.spec().startOf(next).isAfter(ranUntil)
        && writer.entry(number, next) != null) {
      writer.notes().putNote(number, next, ExecutionNote.SELECTED_BY_RESTORE, true);
    }
  }

  /// Returns the outcome of an entry. One that was cancelled, or that a pause drops, isn't unknown.
  ///
  /// @param advances whether the outcome also applies to the following scheduled times
  private SkipExecutions outcome(
      Job job, SlotEntry entry, boolean advances, NoteStore.Reader notes) {
    Cancellation cancellation = Cancellation.of(job, entry, notes);
    if (cancellation != null) {
      return new SkipExecutions(
          entry,
          0,
          List.of(),
          Outcome.CANCELLED,
          cancellation.reason(),
          dueTimes.after(job, entry.due(), 0));
    }
    Policies.Misfire paused =
        advances && entry.cause().equals(SlotEntry.Cause.SCHEDULE) && job.wasPausedAt(entry.due())
            ? job.pausePolicy()
            : null;
    if (paused != null
        && new MisfireRules(dueTimes).afterPause(entry, job, paused)
            instanceof DispatchDecision.Skip missed) {
      return new SkipExecutions(
          entry, 0, missed.others(), missed.outcome(), missed.reason(), missed.nextDue());
    }
    List<Instant> passed =
        advances ? dueTimes.passed(job, ranUntil.minus(job.spec().offset())) : List.of();
    Instant next =
        dueTimes.after(job, passed.isEmpty() ? entry.due() : passed.getLast(), passed.size());
    return new SkipExecutions(
        entry, 0, passed, Outcome.UNKNOWN, isAtMostOnce(job) ? AT_MOST_ONCE_REASON : REASON, next);
  }

  private static boolean isAtMostOnce(Job job) {
    return job.spec().policies().delivery() == Policies.Guarantee.AT_MOST_ONCE;
  }
}
