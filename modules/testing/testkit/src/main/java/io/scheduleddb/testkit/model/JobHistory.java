package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.ExemptionCounts;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Everything that users, receivers and the log have observed about one job.
public final class JobHistory {
  /// An execution may be missing from the history if it was due at most this long before a cancel
  /// request, because the clocks of the requesting node and of the leader can both be skewed.
  private static final Duration CANCEL_CLOCK_MARGIN = Duration.ofMillis(1_500);

  private final JobId id;
  private final NaiveCalendars calendars;
  private final RequestHistory requests;
  private final AttemptHistory attempts = new AttemptHistory();
  private final CallHistory calls = new CallHistory();
  private final PauseHistory pauses = new PauseHistory();
  private final RedeliveryHistory redeliveries = new RedeliveryHistory();
  private final FailureStreak streak = new FailureStreak();
  private @Nullable Job created;
  private final List<SpecPhase> phases = new ArrayList<>();
  private final Set<Instant> cancelledExecutions = new HashSet<>();
  private boolean waits;
  private final Exemptions exemptions = new Exemptions();
  private final JobLifecycle lifecycle = new JobLifecycle();
  private final ExemptionRules exemptionRules = new ExemptionRules(this);
  private final @Nullable JobHistory predecessor;

  /// The last next due time that the job was seen to have.
  private Instant reached = Instant.MIN;

  private final ScheduleDeviations deviations = new ScheduleDeviations();

  public JobHistory(JobId id, NaiveCalendars calendars) {
    this(id, calendars, null);
  }

  private JobHistory(JobId id, NaiveCalendars calendars, @Nullable JobHistory predecessor) {
    this.id = id;
    this.calendars = calendars;
    this.predecessor = predecessor;
    this.requests = predecessor == null ? new RequestHistory() : predecessor.requests.recreated();
  }

  public JobId id() {
    return id;
  }

  /// Returns a history for a new job with the same id. It is needed when a delayed request creates
  /// the job again after it was deleted. Earlier requests are copied to the new history, because
  /// they may also be delayed and then affect the new job.
  public JobHistory recreated() {
    return new JobHistory(id, calendars, this);
  }

  /// Returns the history of the previous job with this id, or null if there was none.
  public @Nullable JobHistory predecessor() {
    return predecessor;
  }

  public void store(Job job, Instant horizon) {
    created = job;
    waits = job.spec().placement().waits();
    lifecycle.create(job.spec());
    phases.add(SpecPhase.of(job, Instant.MIN, horizon));
  }

  /// Records that `job` replaced the previous version of the job. The previous schedule applies up
  /// to `from`.
  public void replace(Job job, Instant from, Instant horizon, LoggedCommand logged) {
    waits |= job.spec().placement().waits();
    if (!spec().isDueAs(job.spec())) {
      phases.add(SpecPhase.of(job, from, horizon));
      deviations.continueAt(Objects.requireNonNull(job.nextDue()));
      pauses.replace(Objects.requireNonNull(job.nextDue()));
    }
    exemptionRules.replace(job, logged.time());
    lifecycle.replace(job.spec(), logged.position().index());
  }

  public List<SpecPhase> phases() {
    return phases;
  }

  public ScheduleDeviations deviations() {
    return deviations;
  }

  /// Returns the job's jitter offset: the delay between a due time and its start.
  public Duration jitterOffset() {
    return jitterOffset(phases.getLast());
  }

  private Duration jitterOffset(SpecPhase phase) {
    return NaiveJitter.of(id, phase.job().spec().jitter());
  }

  /// Returns the earliest start of an execution's first attempt under the schedule that it belongs
  /// to, or under a later one, because a shorter jitter also applies to a pending execution.
  public Instant startOf(Instant due) {
    return phases.stream()
        .dropWhile(phase -> !(isScheduled(due) && phase.dues().isDue(due)))
        .map(phase -> due.plus(jitterOffset(phase)))
        .min(Instant::compareTo)
        .orElse(due);
  }

  /// Returns whether no trigger, redelivery or backfill has requested the execution at `due`.
  public boolean isScheduled(Instant due) {
    return !deviations.isTriggered(due) && redeliveries.times(due) == 0;
  }

  /// Returns the given due times without those that were triggered.
  public List<Instant> scheduled(List<Instant> dues) {
    return dues.stream().filter(due -> !deviations.isTriggered(due)).toList();
  }

  /// Returns whether the job's creation has been applied.
  public boolean isStored() {
    return created != null;
  }

  public Job created() {
    return Objects.requireNonNull(created);
  }

  public JobSpec spec() {
    return lifecycle.specAt(Long.MAX_VALUE);
  }

  /// Returns the version of the job under which a call started.
  public JobSpec specOf(SeenCall call) {
    return lifecycle.specAt(call.delivery().fence());
  }

  /// Returns the version of the job under which an attempt started.
  public JobSpec specOf(Attempt attempt) {
    return lifecycle.specAt(attempt.fence());
  }

  public boolean recurring() {
    return spec().schedule().recurring();
  }

  /// Returns whether the job has ever had a queue or a concurrency key.
  public boolean mayWait() {
    return waits;
  }

  public NaiveDues dues() {
    return phases.getLast().dues();
  }

  /// Returns whether `due` was triggered or belongs to the current or an earlier schedule.
  public boolean isDue(Instant due) {
    return deviations.isTriggered(due)
        || phases.stream().anyMatch(phase -> phase.dues().isDue(due));
  }

  /// Returns the job's redeliveries and backfills.
  public RedeliveryHistory redeliveries() {
    return redeliveries;
  }

  /// Records an applied command of this job.
  public void log(LoggedCommand logged) {
    if (created != null) {
      redeliveries.log(logged, created.number()).forEach(attempts::reopen);
    }
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && logged.reply() instanceof Reply.Done) {
      if (mayPause(logged)) {
        exemptionRules.pause(logged.time().plus(ExemptionRules.CLOCK_REACH));
        // A triggered execution, or one of an earlier schedule, can be ahead of the schedule.
        Instant after = record.entry().due().plusMillis(1);
        pauses.begin(after.isAfter(reached) ? reached : after);
      }
      attempts.log(record);
    }
    if (created != null) {
      deviations.log(logged, spec());
      streak.log(logged);
      lifecycle.log(logged);
      exemptionRules.log(logged);
    }
    if (logged.reply() instanceof Reply.Stored stored) {
      // A cancellation in the same entry hides this time from `observe`.
      reached = Objects.requireNonNullElse(stored.job().nextDue(), reached);
    }
    if (logged.command() instanceof CalendarCommand.RescheduleJob move
        && logged.reply() instanceof Reply.Rescheduled(_, boolean moved)
        && moved) {
      pauses.move(move.nextDue());
    }
    if (logged.command() instanceof ManualRunCommand.CancelExecution cancel
        && logged.reply() instanceof Reply.Done) {
      cancelledExecutions.add(cancel.due());
    }
    if (logged.command() instanceof ManualRunCommand.RetryJob retry) {
      if (logged.reply() instanceof Reply.Changed) {
        attempts.retryNow(retry, logged.time());
      }
    } else if (logged.reply() instanceof Reply.Changed(Job job)) {
      Instant next = job.nextDue() == null ? Instant.MAX : job.nextDue();
      if (job.status() == JobStatus.PAUSED) {
        exemptionRules.pause(next);
        pauses.begin(next);
      } else {
        pauses.end(next);
      }
    }
  }

  /// Records the job's stored state after a batch of commands, before the outcomes are checked.
  public void observe(Job job, List<SlotEntry> open, List<Execution> newest) {
    reached = Objects.requireNonNullElse(job.nextDue(), reached);
    lifecycle.observe(job);
    exemptionRules.observe(open);
    exemptions.observe(
        open.stream().map(SlotEntry::due).collect(Collectors.toSet()),
        newest.stream()
            .map(Execution::due)
            .filter(due -> !attempts.outcomes().containsKey(due))
            .toList());
    if (job.status() != JobStatus.PAUSED) {
      exemptions.revoke(Exemption.JOB_PAUSED);
    }
  }

  /// Counts the executions that have been called or have finished; see [Exemptions#count].
  public ExemptionCounts countExemptions(Instant until) {
    return exemptions.count(
        until, due -> calls.hasStarted(due) || attempts.outcomes().containsKey(due));
  }

  public Exemptions exemptions() {
    return exemptions;
  }

  public JobLifecycle lifecycle() {
    return lifecycle;
  }

  /// Returns whether `logged` may pause the job, because of a 410 response or
  /// `pause_after_failures`. Call this before passing the command to [#log].
  public boolean mayPause(LoggedCommand logged) {
    if (!(logged.command() instanceof ExecutionCommand.RecordAttempt record)) {
      return false;
    }
    int limit = created == null ? 0 : spec().policies().pauseAfterFailures();
    return record.pauseJob()
        || (limit > 0 && FailureStreak.isFailedAttempt(logged) && mayHaveFailed(limit - 1));
  }

  /// Returns whether the job's last `count` executions may all have failed.
  public boolean mayHaveFailed(int count) {
    return streak.atLeast() >= count || !streak.isExact() || mayExpire();
  }

  /// Returns whether an execution can be missed in its queue, which no command shows.
  public boolean mayExpire() {
    return waits && spec().policies().misfireMaxAge() != null;
  }

  /// Returns whether a request or an attempt may have paused the job since it was last resumed.
  public boolean mayBePaused() {
    return pauses.isPaused();
  }

  /// Returns whether a request to cancel only this execution was accepted.
  public boolean wasCancelled(Instant due) {
    return cancelledExecutions.contains(due);
  }

  public FailureStreak streak() {
    return streak;
  }

  public RequestHistory requests() {
    return requests;
  }

  public AttemptHistory attempts() {
    return attempts;
  }

  public CallHistory calls() {
    return calls;
  }

  /// Returns whether a calendar has ever excluded `due`.
  public boolean mayBeExcluded(Instant due) {
    return phases.stream()
        .anyMatch(phase -> calendars.haveExcluded(phase.job().spec().exclude(), due));
  }

  /// Returns the first due time after `instant` that isn't currently excluded, or null if there is
  /// none before the horizon.
  public @Nullable Instant dueAfter(Instant instant) {
    Instant due = dues().after(instant);
    while (due != null && calendars.excludes(spec().exclude(), due)) {
      due = dues().after(due);
    }
    return due;
  }

  /// Like [#dueAfter], but also ignores the due times that were skipped when the job was
  /// rescheduled.
  public @Nullable Instant nextAfter(Instant instant) {
    Instant due = dueAfter(instant);
    while (due != null && deviations.isPassed(due)) {
      due = dueAfter(due);
    }
    return due;
  }

  /// Returns whether an execution may be absent from the history because of a pause, an exclusion,
  /// a reschedule or an earlier cancel.
  public boolean mayLack(Instant due, JobStatus status) {
    Instant cancelAsked = requests.cancelAsked();
    boolean cancelled =
        status == JobStatus.CANCELLED
            && cancelAsked != null
            && due.isAfter(reached)
            && (!due.isBefore(cancelAsked.minus(CANCEL_CLOCK_MARGIN)) || wasUnknown(cancelAsked));
    return cancelled || mayBeExcluded(due) || deviations.isPassed(due) || pauses.covers(due);
  }

  /// Returns whether a cancel request may have been made before the job was created. The command
  /// for such a request lists no overdue scheduled times, so those that pass before it takes effect
  /// get no outcome.
  private boolean wasUnknown(Instant asked) {
    return !created().createdAt().plusMillis(SimulationSettings.CLOCK_OFF_MS).isBefore(asked);
  }

  @Override
  public String toString() {
    return "%s %s cancel asked %s pauses %s".formatted(id, created, requests.cancelAsked(), pauses);
  }
}
