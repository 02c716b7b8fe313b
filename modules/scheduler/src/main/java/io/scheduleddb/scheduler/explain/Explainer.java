package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.SchedulePeriods;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import io.scheduleddb.scheduler.step.HolderLink;
import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Explains why a job did, didn't, will or won't run at an instant. [DueTimes] determines whether
/// the instant is scheduled; the history, the slot entries and the job's state show what happened
/// to the execution.
///
/// Only the job's current definition is known. For a past instant that the history has no record
/// of, the verdict is unknown.
public final class Explainer {
  private final JobStore.Reader reader;
  private final CommandChecks checks;
  private final DueTimes dueTimes;
  private final ExecutionExplainer executionExplainer;

  public Explainer(
      JobStore.Reader reader,
      CommandChecks checks,
      DueTimes dueTimes,
      ExecutionExplainer executionExplainer) {
    this.reader = reader;
    this.checks = checks;
    this.dueTimes = dueTimes;
    this.executionExplainer = executionExplainer;
  }

  /// Whether an instant is due, and why.
  ///
  /// @param due null if this node can't determine it
  private record DueStatus(@Nullable Boolean due, List<Reason> reasons) {}

  public Explanation explain(Job job, Instant at, Instant now) {
    // Read the entry before the history. If the entry is removed in between, the history has its
    // outcome.
    SlotEntry entry = entry(job, at);
    Execution execution = reader.execution(job.number(), at);
    boolean known = execution != null || entry != null;
    if (!known && job.spec().schedule() instanceof Schedule.After) {
      List<Reason> reasons = new ArrayList<>();
      Verdict verdict =
          new DependencyExplainer(reader).withoutRecord(job, at, now, dueTimes, reasons);
      return new Explanation(
          job, at, verdict, verdict != Verdict.NOT_DUE, reasons, null, null, null);
    }
    boolean stored =
        known ? origin(execution, entry) == Origin.SCHEDULED : at.equals(job.nextDue());
    DueStatus dueStatus = dueStatus(specAt(job, at), at, stored);
    List<Reason> reasons = new ArrayList<>();
    boolean due = Boolean.TRUE.equals(dueStatus.due);
    if (due || !known) {
      reasons.addAll(dueStatus.reasons);
    }
    if (known && (!due || origin(execution, entry) != Origin.SCHEDULED)) {
      reasons.add(
          dueTimes.isFirstRun(job.spec(), at)
              ? Reason.of(Code.START, "it is the first execution, set by start_date")
                  .with("start_date", at)
              : unscheduled(origin(execution, entry)));
    }
    Verdict verdict;
    if (execution != null && execution.outcome() != null) {
      verdict = executionExplainer.settled(job, execution, execution.outcome(), now, reasons);
    } else if (entry != null) {
      verdict = executionExplainer.open(job, entry, execution, now, reasons);
    } else if (due) {
      verdict = executionExplainer.withoutRecord(job, at, now, reasons);
    } else {
      verdict =
          dueStatus.due == null
              ? executionExplainer.unknownSchedule(job, at, now, reasons)
              : Verdict.NOT_DUE;
    }
    Uniqueness unique = job.spec().policies().unique();
    if (unique != null && HolderLink.of(reader.notes(), job) == null) {
      addUniqueKey(job, unique, now, reasons);
    }
    Instant before = Boolean.FALSE.equals(dueStatus.due) ? before(job, at) : null;
    Instant after = Boolean.FALSE.equals(dueStatus.due) ? dueTimes.next(job.spec(), at) : null;
    return new Explanation(job, at, verdict, dueStatus.due, reasons, execution, before, after);
  }

  /// An edit leaves out only times that follow it.
  private static JobSpec specAt(Job job, Instant at) {
    ScheduleEdit edit = job.spec().edit();
    return edit == null || at.isAfter(edit.at()) ? job.spec() : job.spec().withEdit(null);
  }

  private void addUniqueKey(Job job, Uniqueness unique, Instant now, List<Reason> reasons) {
    Job holder = checks.uniqueHolder(job.id().namespace(), unique.key());
    if (holder == null) {
      return;
    }
    Instant end = unique.windowEnd(job);
    String event = unique.release() == Uniqueness.Release.STARTED ? "started" : "finished";
    boolean isOwn = holder.number() == job.number();
    String text =
        isOwn
            ? "new jobs with its unique_key are duplicates until "
                + (end.isAfter(now) ? "at least " + end : "it has " + event)
            : "it can't run again while another job holds its unique_key";
    reasons.add(
        Reason.of(Code.UNIQUE_KEY, text)
            .with("unique_key", unique.key())
            .with("until", isOwn && end.isAfter(now) ? end : null));
  }

  private @Nullable SlotEntry entry(Job job, Instant at) {
    return reader.entries(job.number()).stream()
        .filter(entry -> entry.due().equals(at))
        .findFirst()
        .orElse(null);
  }

  private static Origin origin(@Nullable Execution execution, @Nullable SlotEntry entry) {
    return entry != null
        ? entry.cause().origin()
        : execution == null ? Origin.SCHEDULED : execution.origin();
  }

  /// Explains an execution that the current schedule doesn't produce.
  private static Reason unscheduled(Origin origin) {
    return origin == Origin.SCHEDULED
        ? Reason.of(
            Code.EARLIER_SCHEDULE,
            "it was due under an earlier schedule or different time zone data")
        : Reason.of(Code.REQUESTED, "a user requested it").with("origin", origin.text());
  }

  /// @param stored whether the store has `at` as a scheduled time, which alone decides for a fixed
  ///   delay and for a dependent job
  private DueStatus dueStatus(JobSpec spec, Instant at, boolean stored) {
    try {
      boolean due =
          spec.schedule() instanceof Schedule.FixedDelay
                  || spec.schedule() instanceof Schedule.After
              ? stored
              : dueTimes.isDue(spec, at);
      List<Reason> reasons = new ArrayList<>(dueTimes.reasons(spec, at));
      String leftOut =
          !due && spec.edit() != null && dueTimes.isDue(spec.withEdit(null), at)
              ? new SchedulePeriods(dueTimes, spec).leftOutAfter(at.minusMillis(1))
              : null;
      if (leftOut != null) {
        reasons.add(Reason.of(Code.EARLIER_SCHEDULE, leftOut));
      }
      if (due && spec.jitter() != null) {
        reasons.add(
            Reason.of(Code.JITTER, "jitter delays its start by " + DurationText.of(spec.offset()))
                .with("jitter_offset", spec.offset().toString())
                .with("starts_at", spec.startOf(at)));
      }
      return new DueStatus(due, reasons);
    } catch (ZoneRulesException e) {
      String zone = spec.schedule().zone();
      String text = "time zone " + zone + " is unknown to this node";
      return new DueStatus(
          null, List.of(Reason.of(Code.ZONE_UNKNOWN, text).with("time_zone", zone)));
    }
  }

  /// Returns the last due instant between the job's creation and `at`, or null. Schedules can only
  /// be searched forward, so this method doubles the length of a window that ends at `at` until the
  /// window contains a due instant, and then bisects the window.
  private @Nullable Instant before(Job job, Instant at) {
    Instant first = job.createdAt().minusMillis(1);
    Instant after = dueTimes.next(job.spec(), at);
    Duration span = after == null ? Duration.ofDays(1) : Duration.between(at, after);
    Instant found = null;
    Instant from = at;
    while (found == null && from.isAfter(first)) {
      from = at.minus(span);
      from = from.isAfter(first) ? from : first;
      found = dueBefore(job, from, at);
      span = span.multipliedBy(2);
    }
    return found == null ? null : last(job, found, at);
  }

  /// Returns the last due instant before `at`, given any due instant `found` before `at`.
  private Instant last(Job job, Instant found, Instant at) {
    Instant last = found;
    Instant end = at;
    while (Duration.between(last, end).toMillis() > 1) {
      Instant middle = last.plusMillis(Duration.between(last, end).toMillis() / 2);
      Instant later = dueBefore(job, middle.minusMillis(1), at);
      if (later == null) {
        end = middle;
      } else {
        last = later;
      }
    }
    return last;
  }

  private @Nullable Instant dueBefore(Job job, Instant after, Instant at) {
    Instant due = dueTimes.next(job.spec(), after);
    return due != null && due.isBefore(at) ? due : null;
  }
}
