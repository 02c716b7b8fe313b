package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService.DroppedPeriod;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.EarlyRunRules;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.MovedRunRules;
import io.scheduleddb.scheduler.policy.ScheduleEditRules;
import io.scheduleddb.scheduler.policy.SchedulePeriods;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds the commands that replace a job's spec.
record ReplaceCommandFactory(
    JobAdmission admission,
    CommandChecks checks,
    DueTimes dueTimes,
    JobStore.Reader reader,
    Duration retention) {
  /// How far the retries of a stale replacement advance, past any executions in that time.
  private static final Duration RETRY_REACH =
      DeliveryFence.CLOCKS_APART.multipliedBy(ReplicatedJobService.MAX_TRIES - 1);

  /// Returns the command that replaces `stored`, or creates the job if `stored` is null.
  ///
  /// @param from the last instant at which the old schedule applies
  /// @param trace the span of the request
  /// @throws ProblemException if a field is invalid
  JobCommand.ReplaceJob replacement(
      JobDraft draft, @Nullable Job stored, Instant from, @Nullable TraceContext trace) {
    JobSpec spec = spec(draft, stored, from);
    if (new EndedDeclarations(dueTimes, reader, retention).hasEnded(draft, spec, stored, from)) {
      JobCommand.CreateJob job =
          new JobCommand.CreateJob(
              storable(spec, stored), asBefore(spec, from), draft.fingerprint(), null, trace);
      return new JobCommand.ReplaceJob(job, from, List.of(), List.of(), List.of())
          .withDeclaration(DeclarationState.MARKER);
    }
    return command(draft, spec, stored, from, trace)
        .withDeclaration(
            stored == null && draft.isDeclaration()
                ? DeclarationState.DECLARED
                : DeclarationState.NONE);
  }

  private JobSpec spec(JobDraft draft, @Nullable Job stored, Instant from) {
    JobSpec spec = keepStoredSchedule(draft, admission.spec(draft, from), stored);
    return stored == null
        ? spec
        : editRules().edited(stored, ImplicitAnchors.keep(draft, spec, stored.spec(), from), from);
  }

  ScheduleEditRules editRules() {
    return new ScheduleEditRules(dueTimes, reader, retention);
  }

  /// During a rolling upgrade, an edit can only decide on the job's first time.
  private JobSpec storable(JobSpec spec, @Nullable Job stored) {
    return spec.edit() == null
            || (stored != null && stored.spec().edit() != null)
            || checks.has(LogFeature.SCHEDULE_EDITS)
        ? spec
        : spec.withEdit(null);
  }

  private JobCommand.ReplaceJob command(
      JobDraft draft,
      JobSpec spec,
      @Nullable Job stored,
      Instant from,
      @Nullable TraceContext trace) {
    boolean dueAsBefore = stored != null && spec.isDueAs(stored.spec());
    MisfireRules.@Nullable Overdue overdue =
        stored == null || dueAsBefore
            ? MisfireRules.Overdue.NOTHING
            : new MisfireRules(dueTimes).overdue(stored, from, reader.storageHold());
    if (overdue == null) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "job \""
              + spec.id()
              + "\" has thousands of overdue executions; retry after they are recorded");
    }
    Instant past = stored == null || dueAsBefore ? null : pastTime(stored, spec, from);
    Instant first =
        dueAsBefore
            ? asBefore(spec, from)
            : firstDue(draft, spec, stored, overdue, past == null ? from : past.minusMillis(1));
    if (past != null && stored != null && stored.status() == JobStatus.PAUSED) {
      // A pause would drop the run, so the job moves when it is resumed.
      first = Objects.requireNonNull(stored.nextDue());
    } else if (stored != null && !dueAsBefore && spec.schedule().recurring()) {
      while (spec.schedule().hasInstants() && isUsed(stored, spec, first, from)) {
        first = admission.firstDue(spec, first);
      }
    }
    JobSpec edited =
        storable(stored == null ? spec : withDropped(stored, spec, first, from), stored);
    return new JobCommand.ReplaceJob(
        new JobCommand.CreateJob(
            edited, first, draft.fingerprint(), null, trace, IdOrigin.CALLER, draft.isPaused()),
        from,
        List.of(),
        overdue.due(),
        overdue.missed());
  }

  /// Returns the time up to `from` to which `previous_day` moves a run that is still owed, or null.
  private @Nullable Instant pastTime(Job stored, JobSpec spec, Instant from) {
    return spec.schedule().equals(stored.spec().schedule())
        ? new EarlyRunRules(dueTimes, reader).pastTime(stored, spec, from)
        : editRules().pastTime(stored, spec, from);
  }

  private JobSpec withDropped(Job stored, JobSpec spec, Instant first, Instant from) {
    ScheduleEdit edit = spec.edit();
    DroppedPeriod dropped = edit == null ? null : editRules().dropped(stored, spec, first, from);
    return edit == null || dropped == null
        ? spec
        : spec.withEdit(new ScheduleEdit(edit.at(), edit.lastRun(), edit.begins(), dropped.due()));
  }

  /// Returns the precondition of a replacement. An edit of a daily or longer schedule depends on
  /// whether the pending execution has started, so it applies only to the revision that was read.
  Precondition precondition(JobCommand.ReplaceJob replace, Job stored, Precondition expected) {
    Precondition pinned = expected.pinnedTo(stored);
    boolean allowsAnyRevision =
        pinned.equals(new Precondition.None().pinnedTo(stored))
            || pinned.equals(new Precondition.Present().pinnedTo(stored));
    SchedulePeriods periods = new SchedulePeriods(dueTimes, stored.spec());
    return allowsAnyRevision
            && stored.status() != JobStatus.PAUSED
            && !replace.job().spec().schedule().equals(stored.spec().schedule())
            && UnknownZones.known(() -> periods.cadence(replace.from())) != null
        ? new Precondition.Revision(stored.revision()).pinnedTo(stored)
        : pinned;
  }

  /// Returns whether a time of the new schedule was cancelled in advance, or would repeat a run.
  private boolean isUsed(Job stored, JobSpec spec, Instant due, Instant from) {
    return (due.isAfter(from.plus(RETRY_REACH)) && reader.outcome(stored.number(), due) != null)
        || new MovedRunRules(dueTimes, reader).isRepetition(stored, spec, due);
  }

  /// Returns the debounced form of a request that has a `delay` but no `max_delay`, or null if it
  /// has none. Under the overlap policy `queue`, any number of such requests during one execution
  /// cause only one more. So do those with a zero delay under `skip`, which must not send a waiting
  /// execution to the back of its queue.
  static JobCommand.@Nullable ReplaceJob debounced(JobDraft draft, JobCommand.ReplaceJob replace) {
    Duration delay = draft.get(JobSchema.DELAY);
    Policies.Overlap overlap = replace.job().spec().policies().overlap();
    if (delay == null
        || draft.get(JobSchema.AFTER) != null
        || draft.get(JobSchema.MAX_DELAY) != null
        || !(overlap == Policies.Overlap.QUEUE
            || (overlap == Policies.Overlap.SKIP && delay.isZero()))) {
      return null;
    }
    Schedule.Debounce unlimited = new Schedule.Debounce(replace.from(), null);
    return replace.with(new Schedule.Once(replace.job().firstDue(), unlimited));
  }

  /// Returns the value for the command's first due instant when the schedule is unchanged. For a
  /// recurring job, this is a placeholder, because the job keeps its current due time and may have
  /// none. For a one-time job, it is the job's timestamp, which may be in the past.
  private static Instant asBefore(JobSpec spec, Instant from) {
    return spec.schedule() instanceof Schedule.Once once ? once.due() : from;
  }

  /// Returns `spec` with the stored schedule if the draft requests an equivalent one. Fields that
  /// the draft omits thus keep the defaults that were stored earlier. This matters for the DST
  /// rules, which clients see in responses, and for the anchor of an interval, which would
  /// otherwise move each time the request is repeated. A debounced job stays in its round.
  private static JobSpec keepStoredSchedule(JobDraft draft, JobSpec spec, @Nullable Job stored) {
    if (stored == null || draft.get(JobSchema.MAX_DELAY) != null) {
      return spec;
    }
    JobSpec same = spec.copy(it -> it.schedule = stored.spec().schedule());
    Instant start = JobSchema.ANCHOR.of(same);
    Schedule requested =
        start == null ? spec.schedule() : new ScheduleParser(draft, start).schedule();
    boolean alike =
        withoutDefaults(requested).equals(withoutDefaults(same.schedule()))
            && Objects.equals(ScheduleCalculator.dst(spec), ScheduleCalculator.dst(same));
    return alike ? same : spec;
  }

  private static Schedule withoutDefaults(Schedule schedule) {
    return switch (schedule) {
      case Schedule.Cron cron ->
          new Schedule.Cron(cron.expression(), cron.zone(), cron.dialect(), DstRules.UNSPECIFIED);
      case Schedule.EveryPeriod every ->
          new Schedule.EveryPeriod(every.interval(), every.anchor(), every.zone());
      case Schedule.Once once -> new Schedule.Once(once.due());
      case Schedule.Every _,
          Schedule.FixedDelay _,
          Schedule.Recurrence _,
          Schedule.After _,
          Schedule.Manual _ ->
          schedule;
    };
  }

  private Instant firstDue(
      JobDraft draft,
      JobSpec spec,
      @Nullable Job stored,
      MisfireRules.Overdue overdue,
      Instant from) {
    long limit = spec.bounds().maxOccurrences();
    long scheduled = stored == null ? 0 : started(stored, overdue, from);
    if (limit > 0 && scheduled >= limit) {
      throw JobAdmission.bad(
          "/max_occurrences",
          limit + " must be greater than the number of executions so far (" + scheduled + ")");
    }
    if (spec.schedule() instanceof Schedule.FixedDelay(Duration delay)
        && stored != null
        && stored.spec().schedule() instanceof Schedule.FixedDelay
        && stored.lastOutcome() != null) {
      // Changing the delay doesn't cause an immediate execution.
      return admission.firstDue(spec, from.plus(delay).minusMillis(1));
    }
    // Ignore the explicit first run of an existing job if it is in the past.
    Instant run = spec.bounds().start();
    return stored == null || (run != null && run.isAfter(from))
        ? admission.firstDue(draft, spec, from)
        : admission.firstDue(spec, from);
  }

  /// Counts the executions that have started, plus the overdue ones that will still be delivered.
  /// The pending execution and missed executions aren't counted.
  private static long started(Job job, MisfireRules.Overdue overdue, Instant now) {
    Instant next = job.nextDue();
    boolean pending = next != null && (next.isAfter(now) || job.spec().schedule().recurring());
    return job.executions() - (pending ? 1 : 0) + overdue.due().size();
  }
}
