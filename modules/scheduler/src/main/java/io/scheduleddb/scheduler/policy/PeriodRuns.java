package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the periods for which a stored job has run. An execution that is open, overdue or held by
/// a pause counts if it is going to start. A trigger counts only if it replaced a held time.
public record PeriodRuns(DueTimes dueTimes, JobStore.Reader reader, Job job) {
  private static final int PAGE = 4;

  /// The most executions that are read for one period. Only triggers make it have several.
  private static final int MAX_READ = 64;

  /// Returns the latest run of this or an earlier schedule, or null if there is no recent one.
  ///
  /// @param retention how long the history is kept
  ScheduleEdit.@Nullable Run last(Instant now, Duration retention) {
    ScheduleEdit edit = job.spec().edit();
    ScheduleEdit.Run earlier = edit == null ? null : edit.lastRun();
    Cadence cadence = periods().cadence(now);
    if (cadence == null) {
      return earlier;
    }
    // An exclusion or another time zone can give the previous period's run a time in this one.
    LocalDate previous = cadence.start(cadence.start(periods().date(now)).minusDays(2));
    Instant after = periods().startOf(previous).minusMillis(1);
    Instant origin =
        Stream.concat(
                periods().between(after, now).stream().filter(due -> runs(due, now, retention)),
                recorded(after.isAfter(since()) ? after : since()))
            .max(Comparator.naturalOrder())
            .map(this::origin)
            .orElse(null);
    return origin == null || (earlier != null && earlier.date().isAfter(periods().date(origin)))
        ? earlier
        : new ScheduleEdit.Run(periods().date(origin), cadence);
  }

  /// Returns whether a time of the current schedule has run, or is going to.
  private boolean runs(Instant due, Instant now, Duration retention) {
    Instant pending = job.nextDue();
    if (pending != null && !due.isBefore(pending)) {
      return startsLater(due, now);
    }
    // Read the entry first. If it is removed in between, the history has its outcome.
    if (reader.entry(job.number(), due) != null) {
      return true;
    }
    Execution execution = reader.execution(job.number(), due);
    return execution != null ? hasRun(execution) : wasPurged(due, now.minus(retention));
  }

  private boolean startsLater(Instant due, Instant now) {
    if (job.status() != JobStatus.PAUSED) {
      MisfireRules.Overdue overdue =
          new MisfireRules(dueTimes).overdue(job, now, reader.storageHold());
      return overdue != null && overdue.due().contains(due);
    }
    return job.pausePolicy() != Misfire.SKIP || reader.entry(job.number(), due) != null;
  }

  /// Returns whether a time without a record has run, as far as the job still shows.
  private boolean wasPurged(Instant due, Instant oldest) {
    HealthRecord health = job.healthRecord();
    return (due.isAfter(since()) || periods().origin(due).isAfter(since()))
        && (due.isBefore(oldest)
            || Stream.of(health.lastSuccess(), health.failedDue())
                .anyMatch(time -> time != null && !time.isBefore(due)));
  }

  /// Returns the times of stored runs, which a calendar may have placed differently than it now
  /// would.
  private Stream<Instant> recorded(Instant after) {
    return Stream.concat(
        open(after)
            .filter(entry -> entry.cause().origin() == Origin.SCHEDULED)
            .map(SlotEntry::due)
            .filter(due -> !due.equals(job.nextDue())),
        history(after, null)
            .filter(each -> each.origin() == Origin.SCHEDULED && hasRun(each))
            .map(Execution::due)
            .limit(1));
  }

  /// A run that `previous_day` had moved keeps its origin if the holiday was removed since.
  private Instant origin(Instant run) {
    Instant origin = periods().origin(run);
    if (job.spec().exclude().policy() != JobExclusions.Policy.PREVIOUS_DAY
        || !origin.equals(run)
        || run.equals(job.spec().bounds().start())) {
      return origin;
    }
    Instant next = periods().unmoved(run.minusMillis(1));
    Instant pending = job.nextDue();
    return next != null && pending != null && next.isBefore(pending) ? next : run;
  }

  /// Returns the test for times of a backfill whose period has succeeded, or is running, at the
  /// time of an earlier schedule.
  public Predicate<Instant> doneAtAnotherTime() {
    ScheduleEdit edit = job.spec().edit();
    SchedulePeriods all = new SchedulePeriods(dueTimes, job.spec().withEdit(null));
    Cadence cadence = edit == null ? null : all.cadence(edit.at());
    return due -> edit != null && cadence != null && isDone(due, edit, all, cadence);
  }

  /// Returns from when on a history that begins at `oldest` shows all runs of a time's period. An
  /// earlier schedule may have run in the period that contains `oldest`, but before it.
  public Instant knownFrom(Instant oldest) {
    ScheduleEdit edit = job.spec().edit();
    SchedulePeriods all = new SchedulePeriods(dueTimes, job.spec().withEdit(null));
    Cadence cadence = edit == null ? null : all.cadence(edit.at());
    if (edit == null || cadence == null) {
      return oldest;
    }
    LocalDate date = all.date(oldest);
    return edit.at().isBefore(all.startOf(cadence.start(date)))
        ? oldest
        : all.startOf(cadence.end(date));
  }

  /// Returns the last time of a schedule without periods whose work an earlier schedule may have
  /// done, or null. Nothing relates the times of the two, so a run before the edit may cover any
  /// earlier time of the new schedule, and the next one.
  ///
  /// @param oldest the time from which the history is complete. An older edit is ignored
  public @Nullable Instant lastAmbiguousTime(Instant oldest) {
    ScheduleEdit edit = job.spec().edit();
    JobSpec unedited = job.spec().withEdit(null);
    if (edit == null
        || edit.at().isBefore(oldest)
        || new SchedulePeriods(dueTimes, unedited).cadence(edit.at()) != null) {
      return null;
    }
    Instant end = edit.at().plusMillis(1);
    List<Execution> recent = history(Instant.MIN, end).toList();
    Instant purged = reader.earlyPurge().purgedThrough(job.id());
    Stream<Instant> unknown =
        Stream.of(
                purged,
                job.createdAt().isBefore(oldest) ? oldest : null,
                recent.size() == MAX_READ ? recent.getLast().due() : null)
            .filter(Objects::nonNull);
    Stream<Instant> runs =
        Stream.concat(
            OpenExecutions.of(reader, job.number()).before(end).stream()
                .filter(entry -> isOfEarlierSchedule(entry.cause().origin(), entry.due()))
                .map(SlotEntry::due),
            recent.stream()
                .filter(each -> isOfEarlierSchedule(each.origin(), each.due()) && isDone(each))
                .map(Execution::due));
    Instant last = Stream.concat(unknown, runs).max(Comparator.naturalOrder()).orElse(null);
    Instant next = last == null ? null : dueTimes.next(unedited, last.minusMillis(1));
    return last != null && (next == null || next.isAfter(edit.at())) ? edit.at() : next;
  }

  private boolean isOfEarlierSchedule(Origin origin, Instant dueBeforeEdit) {
    return origin != Origin.TRIGGERED
        && (origin != Origin.BACKFILLED || !dueTimes.isDue(job.spec(), dueBeforeEdit));
  }

  private static boolean isDone(Execution execution) {
    return execution.outcome() == Outcome.COMPLETED
        || StoredReason.of(execution.reason()) == StoredReason.TRIGGERED_INSTEAD;
  }

  private boolean isDone(Instant due, ScheduleEdit edit, SchedulePeriods all, Cadence cadence) {
    boolean isLeftOut = edit.begins() != null && !dueTimes.isDue(job.spec(), due);
    if ((due.isAfter(edit.at()) && !isLeftOut) || reader.outcome(job.number(), due) != null) {
      return false;
    }
    LocalDate origin = all.date(all.origin(due));
    LocalDate day = all.date(due);
    List<@Nullable Outcome> others = new ArrayList<>();
    outcomes(all, cadence.start(origin), cadence.end(origin), due).forEach(others::add);
    if (!day.equals(origin)) {
      outcomes(all, day, day.plusDays(1), due).forEach(others::add);
    }
    ScheduleEdit.Run run = edit.lastRun();
    return others.isEmpty()
        ? isLeftOut
            && run != null
            && !cadence.start(origin).isBefore(cadence.start(run.date()))
            && !wasDropped(run, all)
        : others.stream().anyMatch(outcome -> outcome == null || outcome == Outcome.COMPLETED);
  }

  /// Returns whether a run that an edit counted on, because it was waiting, never started.
  private boolean wasDropped(ScheduleEdit.Run run, SchedulePeriods all) {
    return history(all.startOf(run.date()).minusMillis(1), all.startOf(run.date().plusDays(1)))
        .anyMatch(each -> each.origin() == Origin.SCHEDULED && !hasRun(each));
  }

  /// Returns the outcomes of the runs in a range of days, with null for an open one.
  private Stream<@Nullable Outcome> outcomes(
      SchedulePeriods all, LocalDate first, LocalDate end, Instant except) {
    Instant after = all.startOf(first).minusMillis(1);
    Instant before = all.startOf(end);
    return Stream.concat(
        open(after)
            .filter(entry -> entry.due().isBefore(before) && !entry.due().equals(except))
            .filter(entry -> entry.cause().origin() != Origin.TRIGGERED)
            .map(_ -> null),
        history(after, before)
            .filter(each -> each.origin() != Origin.TRIGGERED && !each.due().equals(except))
            .filter(PeriodRuns::hasRun)
            .map(Execution::outcome));
  }

  private static boolean hasRun(Execution execution) {
    return switch (execution.outcome()) {
      case null -> true;
      case COMPLETED, FAILED, TIMEOUT, UNKNOWN -> true;
      case CANCELLED, SKIPPED, MISSED ->
          !execution.attempts().isEmpty()
              || StoredReason.of(execution.reason()) == StoredReason.TRIGGERED_INSTEAD;
    };
  }

  private Stream<SlotEntry> open(Instant after) {
    return OpenExecutions.of(reader, job.number()).after(after).stream().limit(MAX_READ);
  }

  /// Returns the executions in a range, newest first.
  private Stream<Execution> history(Instant after, @Nullable Instant before) {
    return Stream.iterate(
            reader.executions(job.number(), before, PAGE),
            page -> !page.isEmpty(),
            page -> reader.executions(job.number(), page.getLast().due(), PAGE))
        .flatMap(List::stream)
        .takeWhile(each -> each.due().isAfter(after))
        .limit(MAX_READ);
  }

  /// Returns the instant after which the job has had its current schedule.
  private Instant since() {
    ScheduleEdit edit = job.spec().edit();
    return edit == null ? job.createdAt() : edit.at();
  }

  private SchedulePeriods periods() {
    return new SchedulePeriods(dueTimes, job.spec());
  }
}
