package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What users, receivers and the log have seen of one job.
public final class JobHistory {
  /// How long before a cancel is asked for an occurrence may be due that it finds unscheduled, and
  /// doesn't know of: the clocks of the asker and of the leader may both be off.
  private static final Duration ASKED = Duration.ofMillis(1_500);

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
  private boolean waits;
  private boolean uncalled;
  private final ScheduleDeviations deviations = new ScheduleDeviations();

  public JobHistory(JobId id, NaiveCalendars calendars) {
    this(id, calendars, new RequestHistory());
  }

  private JobHistory(JobId id, NaiveCalendars calendars, RequestHistory requests) {
    this.id = id;
    this.calendars = calendars;
    this.requests = requests;
  }

  public JobId id() {
    return id;
  }

  /// The job was deleted, and a request that was late has created it anew: what was asked before
  /// may be late, too.
  public JobHistory anew() {
    return new JobHistory(id, calendars, requests.anew());
  }

  public void store(Job job, Instant horizon) {
    created = job;
    waits = job.spec().placement().waits();
    uncalled = !job.spec().target().isCalled();
    phases.add(SpecPhase.of(job, Instant.MIN, horizon));
  }

  /// The log has put `job` in the place of what there was; the old schedule holds up to `from`.
  public void replace(Job job, Instant from, Instant horizon) {
    waits |= job.spec().placement().waits();
    uncalled |= !job.spec().target().isCalled();
    if (!spec().isDueAs(job.spec())) {
      phases.add(SpecPhase.of(job, from, horizon));
      pauses.replace(Objects.requireNonNull(job.nextDue()));
    }
  }

  public List<SpecPhase> phases() {
    return phases;
  }

  public ScheduleDeviations deviations() {
    return deviations;
  }

  /// How much later than it is due an occurrence of the schedule starts.
  public Duration share() {
    return share(phases.getLast());
  }

  private Duration share(SpecPhase phase) {
    return NaiveJitter.of(id, phase.job().spec().jitter());
  }

  /// When the first attempt of an occurrence may start, at the earliest: by a schedule that was
  /// replaced it may have been earlier.
  public Instant startOf(Instant due) {
    boolean asked = deviations.isTriggered(due) || redeliveries.times(due) > 0;
    return phases.stream()
        .filter(phase -> !asked && phase.dues().isDue(due))
        .map(phase -> due.plus(share(phase)))
        .min(Instant::compareTo)
        .orElse(due);
  }

  /// Those of these instants that nobody asked for but the schedule.
  public List<Instant> scheduled(List<Instant> dues) {
    return dues.stream().filter(due -> !deviations.isTriggered(due)).toList();
  }

  /// Whether the log has the job.
  public boolean isStored() {
    return created != null;
  }

  public Job created() {
    return Objects.requireNonNull(created);
  }

  public JobSpec spec() {
    return phases.getLast().job().spec();
  }

  public boolean recurring() {
    return spec().schedule().recurring();
  }

  /// Whether it stands in line with other jobs, or did: a pause skips what waits there.
  public boolean mayWait() {
    return waits;
  }

  /// Whether it calls nobody, or did: then its occurrences are completed without a call.
  public boolean mayBeUncalled() {
    return uncalled;
  }

  public NaiveDues dues() {
    return phases.getLast().dues();
  }

  /// Whether it is an instant of the schedule, or of one that it had before.
  public boolean isDue(Instant due) {
    return deviations.isTriggered(due)
        || phases.stream().anyMatch(phase -> phase.dues().isDue(due));
  }

  /// What was asked for to make up for its past.
  public RedeliveryHistory redeliveries() {
    return redeliveries;
  }

  /// The log has applied a command of the job.
  public void log(LoggedCommand logged) {
    if (created != null) {
      redeliveries.log(logged, created.number()).forEach(attempts::reopen);
    }
    if (logged.command() instanceof Command.RecordAttempt record
        && logged.reply() instanceof Reply.Done) {
      if (mayPause(logged)) {
        requests.disturb();
        // One of an earlier schedule says nothing of where the job stands in its new one.
        pauses.begin(requests.replaced() ? Instant.MIN : record.entry().due().plusMillis(1));
      }
      attempts.log(record);
    }
    if (created != null) {
      deviations.log(logged, spec());
      streak.log(logged);
    }
    if (logged.command() instanceof Command.RescheduleJob move
        && logged.reply() instanceof Reply.Done(int moved)
        && moved > 0) {
      pauses.move(move.nextDue());
    }
    if (logged.command() instanceof Command.RetryJob) {
      if (logged.reply() instanceof Reply.Changed) {
        attempts.retryNow(logged.time());
      }
    } else if (logged.reply() instanceof Reply.Changed(Job job)) {
      Instant next = job.nextDue() == null ? Instant.MAX : job.nextDue();
      if (job.status() == JobStatus.PAUSED) {
        requests.disturb();
        pauses.begin(next);
      } else {
        pauses.end(next);
      }
    }
  }

  /// Returns whether `logged`, which [#log] hasn't seen yet, may pause the job because of a 410 or
  /// `pause_after_failures`.
  public boolean mayPause(LoggedCommand logged) {
    if (!(logged.command() instanceof Command.RecordAttempt record)) {
      return false;
    }
    int limit = created == null ? 0 : spec().policies().pauseAfterFailures();
    return record.pauseJob()
        || (limit > 0 && FailureStreak.isFailedAttempt(logged) && mayHaveFailed(limit - 1));
  }

  /// Returns whether the job's last `count` executions may all have failed.
  public boolean mayHaveFailed(int count) {
    boolean expires = waits && spec().policies().misfireMaxAge() != null;
    return streak.atLeast() >= count || !streak.isExact() || expires;
  }

  public FailureStreak streak() {
    return streak;
  }

  /// What users asked of it.
  public RequestHistory requests() {
    return requests;
  }

  /// What became of its occurrences.
  public AttemptHistory attempts() {
    return attempts;
  }

  /// The calls that were made for it.
  public CallHistory calls() {
    return calls;
  }

  /// Whether calendars excluded an instant at some time.
  public boolean mayBeExcluded(Instant due) {
    return phases.stream()
        .anyMatch(phase -> calendars.haveExcluded(phase.job().spec().exclude(), due));
  }

  /// The first instant of the schedule after another that nothing excludes now; null when there is
  /// none up to the horizon.
  public @Nullable Instant dueAfter(Instant instant) {
    Instant due = dues().after(instant);
    while (due != null && calendars.excludes(spec().exclude(), due)) {
      due = dues().after(due);
    }
    return due;
  }

  /// The same, but for what the job passed over.
  public @Nullable Instant nextAfter(Instant instant) {
    Instant due = dueAfter(instant);
    while (due != null && deviations.isPassed(due)) {
      due = dueAfter(due);
    }
    return due;
  }

  /// Whether an occurrence may lack: it fell into a pause, was excluded or passed over, or the job
  /// was cancelled before.
  public boolean mayLack(Instant due, JobStatus status) {
    Instant cancelAsked = requests.cancelAsked();
    boolean cancelled =
        status == JobStatus.CANCELLED
            && cancelAsked != null
            && (!due.isBefore(cancelAsked.minus(ASKED)) || wasUnknown(cancelAsked));
    return cancelled || mayBeExcluded(due) || deviations.isPassed(due) || pauses.covers(due);
  }

  /// Whoever cancels a job that isn't there yet knows none of the instants that pass until it is.
  private boolean wasUnknown(Instant asked) {
    return !created().createdAt().plusMillis(SimulationSettings.CLOCK_OFF_MS).isBefore(asked);
  }

  @Override
  public String toString() {
    return "%s %s cancel asked %s pauses %s".formatted(id, created, requests.cancelAsked(), pauses);
  }
}
