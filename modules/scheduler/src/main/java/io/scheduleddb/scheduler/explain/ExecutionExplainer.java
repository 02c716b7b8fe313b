package io.scheduleddb.scheduler.explain;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import io.scheduleddb.scheduler.policy.DispatchRules;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.ObstacleRules;
import io.scheduleddb.scheduler.policy.ObstacleText;
import io.scheduleddb.scheduler.policy.PauseRules;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Determines the verdict for a past or future execution, and collects the reasons for it.
public final class ExecutionExplainer {
  /// The maximum number of future executions that are computed to check `max_occurrences`.
  private static final int MAX_LOOKAHEAD = 10_000;

  private final SchedulerOptions options;
  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final InFlightCalls calls;
  private final QueueExplainer queueExplainer;

  public ExecutionExplainer(
      SchedulerOptions options, JobStore.Reader reader, DueTimes dueTimes, InFlightCalls calls) {
    this.options = options;
    this.reader = reader;
    this.dueTimes = dueTimes;
    this.calls = calls;
    this.queueExplainer = new QueueExplainer(reader);
  }

  /// Explains an execution that has an outcome. A cancelled execution can have an outcome before it
  /// is due.
  Verdict settled(
      Job job, Execution execution, Outcome outcome, Instant now, List<Reason> reasons) {
    queueExplainer.addPastWait(job, execution, reasons);
    boolean mayHaveRun = addExpiryAhead(job, execution.due(), reasons);
    attempted(execution, reasons);
    Reason reason =
        Reason.of(
                code(outcome, StoredReason.of(execution.reason())), ended(job, execution, outcome))
            .with("outcome", outcome.text());
    if (outcome == Outcome.SKIPPED
        && job.spec().schedule() instanceof Schedule.After after
        && new DependencyExplainer(reader).wasSkipped(job, execution.due())) {
      reason =
          new Reason(Code.DEPENDENCY, reason.text(), reason.parameters())
              .with("after_outcome", after.outcome().text());
    } else {
      reason = policy(job, outcome, reason);
    }
    reasons.add(reason.with("recorded_at", execution.recordedAt()));
    return switch (outcome) {
      case COMPLETED -> Verdict.RAN;
      case FAILED, TIMEOUT -> Verdict.FAILED;
      case UNKNOWN -> Verdict.UNKNOWN;
      case CANCELLED, SKIPPED, MISSED -> {
        if (!execution.attempts().isEmpty()) {
          yield Verdict.FAILED;
        }
        if (mayHaveRun) {
          yield Verdict.UNKNOWN;
        }
        yield execution.due().isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
      }
    };
  }

  /// Explains a lease that has left no attempt in the history, and returns whether there was one.
  private boolean addExpiryAhead(Job job, Instant due, List<Reason> reasons) {
    Long fence = reader.notes().note(job.number(), due, ExecutionNote.EXPIRED_AHEAD);
    if (fence != null) {
      String text =
          "a worker leased it ahead and stopped responding; the handler may have run, but no attempt was counted";
      reasons.add(Reason.of(Code.LEASE, text).with("fence", fence));
    }
    return fence != null;
  }

  private static Code code(Outcome outcome, StoredReason reason) {
    return switch (outcome) {
      case COMPLETED, FAILED, TIMEOUT -> Code.OUTCOME;
      case CANCELLED -> Code.CANCELLED;
      case SKIPPED ->
          switch (reason) {
            case PAUSED_WHILE_WAITING -> Code.PAUSED;
            case EXCLUDED -> Code.EXCLUDED;
            default -> Code.OVERLAP;
          };
      case MISSED -> reason.isPause() ? Code.PAUSED : Code.MISFIRE;
      case UNKNOWN -> Code.UNCERTAIN;
    };
  }

  private static String ended(Job job, Execution execution, Outcome outcome) {
    if (execution.reason() != null) {
      return outcome.text() + ": " + DurationText.inStored(execution.reason());
    }
    return switch (outcome) {
      case COMPLETED ->
          execution.attempts().isEmpty()
              ? "the job has no webhook_url, so no call was made"
              : "it was delivered";
      case FAILED, TIMEOUT ->
          execution.attempts().size() < job.spec().retry().maxAttempts()
              ? "it was not retried"
              : "that was the last attempt";
      case CANCELLED, SKIPPED, MISSED, UNKNOWN -> outcome.text();
    };
  }

  private static Reason policy(Job job, Outcome outcome, Reason reason) {
    return switch (outcome) {
      case SKIPPED ->
          reason.code() == Code.OVERLAP
              ? reason.with("overlap_policy", apiName(job.spec().policies().overlap()))
              : reason;
      case MISSED ->
          reason.code() == Code.MISFIRE
              ? reason.with("misfire_policy", apiName(job.spec().policies().misfire()))
              : reason;
      case UNKNOWN -> reason.with("delivery", apiName(job.spec().policies().delivery()));
      case COMPLETED, FAILED, TIMEOUT, CANCELLED -> reason;
    };
  }

  private static String apiName(Enum<?> policy) {
    return policy.name().toLowerCase(Locale.ROOT);
  }

  /// Adds a reason that describes the last attempt, if there is one. Earlier attempts aren't
  /// described.
  private static void attempted(@Nullable Execution execution, List<Reason> reasons) {
    if (execution == null || execution.attempts().isEmpty()) {
      return;
    }
    Attempt last = execution.attempts().getLast();
    Attempt.Result result = last.result();
    String ending = LeaseExplainer.ending(result);
    if (ending == null) {
      ending =
          result.httpStatus() != 0
              ? "received HTTP " + result.httpStatus()
              : "ended with " + Objects.requireNonNull(result.errorType()).text();
    }
    reasons.add(
        Reason.of(
                Code.ATTEMPT,
                "attempt %d from %s %s"
                    .formatted(
                        last.number(),
                        last.worker() == null ? last.node() : "worker \"" + last.worker() + "\"",
                        ending))
            .with("attempt", last.number())
            .with("node_id", last.node())
            .with("worker", last.worker())
            .with("fence", last.fence())
            .with("started_at", result.startedAt())
            .with("http_status", result.httpStatus() == 0 ? null : result.httpStatus())
            .with("error_type", result.errorType() == null ? null : result.errorType().text()));
  }

  /// Explains an execution that has an entry, and therefore no outcome yet.
  Verdict open(
      Job job, SlotEntry entry, @Nullable Execution execution, Instant now, List<Reason> reasons) {
    queueExplainer.addPastWait(job, execution, reasons);
    addExpiryAhead(job, entry.due(), reasons);
    attempted(execution, reasons);
    StoredLease lease = reader.leases().lease(entry.job(), entry.due());
    if (lease != null && lease.phase().isOpen()) {
      reasons.add(LeaseExplainer.open(lease));
      return Verdict.OPEN;
    }
    if (lease != null && entry.state() == LEASED) {
      if (reader.notes().note(entry.job(), entry.due(), ExecutionNote.HELD_SINCE) != null) {
        String text =
            "it is suspended, and neither wakes nor times out its children until the job is resumed";
        reasons.add(withJobReason(Code.PAUSED, text, job));
      } else {
        reasons.addAll(LeaseExplainer.suspended(lease, reader));
      }
      queueExplainer.addBlockedJobs(job, entry, reasons);
      return Verdict.OPEN;
    }
    boolean isInFlight = calls.isInFlight(job.id(), entry.due());
    if (!isInFlight) {
      addDeliveryPause(reasons);
    }
    if (PauseRules.holdsRetry(job, entry, reader.notes()) && !isInFlight) {
      String text = "attempt " + entry.attempt() + " is held until the job is resumed";
      reasons.add(withJobReason(Code.PAUSED, text, job).with("attempt", entry.attempt()));
      return Verdict.OPEN;
    }
    if (entry.state() instanceof ExecutionState.Timed(Instant at) && at.isAfter(now)) {
      boolean first = entry.isFirst();
      String text = first ? "it will start at " : "attempt " + entry.attempt() + " will start at ";
      reasons.add(
          Reason.of(first ? Code.SCHEDULED : Code.RETRY, text + at)
              .with("attempt", entry.attempt())
              .with("starts_at", at));
      queueExplainer.addBlockedJobs(job, entry, reasons);
      queueExplainer.ahead(job, reasons);
      return first ? Verdict.WILL_RUN : Verdict.OPEN;
    }
    if (isInFlight && entry.state() instanceof ExecutionState.Timed) {
      delivering(job, entry, reasons);
    } else {
      waiting(job, entry, now, reasons);
    }
    return Verdict.OPEN;
  }

  private void waiting(Job job, SlotEntry entry, Instant now, List<Reason> reasons) {
    List<Obstacle> obstacles = new ObstacleRules(reader, now).of(entry);
    for (Obstacle obstacle : obstacles) {
      String text = "it is waiting for " + ObstacleText.of(obstacle);
      switch (obstacle) {
        case Obstacle.JobPaused(boolean isParent) ->
            reasons.add(
                isParent ? Reason.of(Code.PAUSED, text) : withJobReason(Code.PAUSED, text, job));
        case Obstacle.EarlierExecution _ -> reasons.add(Reason.of(Code.OVERLAP, text));
        case Obstacle.UniqueKey _ -> reasons.add(Reason.of(Code.UNIQUE_KEY, text));
        case Obstacle.DiskFull(Instant since) -> reasons.add(storageHold(since));
        case Obstacle.Capacity _ -> delivering(job, entry, reasons);
        case Obstacle.DeliveriesPaused _, Obstacle.Predecessors _ -> {} // The callers report these.
        case Obstacle.QueuePaused _,
            Obstacle.Limit _,
            Obstacle.Key _,
            Obstacle.Worker _,
            Obstacle.Turn _ -> {} // See below.
      }
    }
    if (entry.state() == QUEUED) {
      queueExplainer.inLine(job, entry, obstacles, now, reasons);
    }
  }

  /// Adds the cluster-wide pause to `reasons`, which also delays executions that aren't due yet.
  private void addDeliveryPause(List<Reason> reasons) {
    if (reader.deliveryState() instanceof DeliveryState.Paused pause) {
      String text = "all deliveries have been paused since " + pause.since();
      reasons.add(
          Reason.of(
                  Code.DELIVERIES_PAUSED,
                  pause.reason() == null ? text : text + ": " + pause.reason())
              .with("since", pause.since())
              .with("reason", pause.reason()));
    }
  }

  private static Reason storageHold(Instant since) {
    String text =
        "executions have been held since %s, because a disk is nearly full; it will start once space is freed, and won't be missed"
            .formatted(since);
    return Reason.of(Code.STORAGE_HOLD, text).with("since", since);
  }

  /// Explains an entry that is due: which node delivers it, and under which grant.
  private void delivering(Job job, SlotEntry entry, List<Reason> reasons) {
    Grant grant =
        reader.grants().stream()
            .filter(each -> each.slot() == entry.slot())
            .findFirst()
            .orElse(null);
    if (grant == null || grant.owners().isEmpty()) {
      reasons.add(
          Reason.of(
              Code.GRANT,
              "it isn't assigned to a node yet, possibly because of a leader election"));
      return;
    }
    String owner = grant.owners().getFirst();
    reasons.add(
        Reason.of(
                Code.GRANT,
                "%s is delivering it (assigned at log index %d)".formatted(owner, grant.fence()))
            .with("node_id", owner)
            .with("fence", grant.fence())
            .with("epoch", grant.epoch()));
    if (DispatchRules.earlierHolderMayHaveCalled(reader, entry, job, grant)) {
      reasons.add(
          Reason.of(Code.UNCERTAIN, "a previous leader may already have made the call")
              .with("uncertain_until", grant.uncertainUntil()));
    }
    queueExplainer.addPastWait(job, entry, reasons);
    reasons.add(Reason.of(Code.UNDER_WAY, progress(job, entry, owner)));
  }

  private String progress(Job job, SlotEntry entry, String owner) {
    if (calls.isInFlight(job.id(), entry.due())) {
      return "its call is in flight";
    }
    return owner.equals(options.node())
        ? "it is waiting because its host is at the concurrency limit or on-time calls go first"
        : "its call is in flight or waiting to start (only " + owner + " knows which)";
  }

  /// Explains a due instant that has neither an entry nor an outcome.
  Verdict withoutRecord(Job job, Instant at, Instant now, List<Reason> reasons) {
    if (at.isBefore(job.createdAt())) {
      reasons.add(
          Reason.of(Code.CREATION, "the job was created later, at " + job.createdAt())
              .with("created_at", job.createdAt()));
      return Verdict.DID_NOT_RUN;
    }
    PausePrediction pause = PausePrediction.of(job, now, dueTimes, reader);
    if (pause != null && pause.keeps(at)) {
      return despitePause(job, pause, at, now, reasons);
    }
    Reason stopped = stopped(job, at);
    if (stopped != null) {
      reasons.add(stopped);
      return at.isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
    }
    Instant next = job.nextDue();
    if (next != null && at.isAfter(next)) {
      return ahead(job, next, at, now, reasons);
    }
    if (at.isAfter(now)) {
      reasons.add(next == null ? exhausted(job) : notNext(next));
      return Verdict.WILL_NOT_RUN;
    }
    Instant purged = reader.earlyPurge().purgedThrough(job.id());
    reasons.add(
        purged == null || at.isAfter(purged)
            ? unrecorded(at, now)
            : Reason.of(
                    Code.NO_RECORD,
                    "its successes up to "
                        + purged
                        + " were purged, because of keep_completed or to free space")
                .with("purged_through", purged));
    return Verdict.UNKNOWN;
  }

  /// Explains an instant for which this node can't evaluate the schedule. The verdict is known only
  /// if the job is paused or finished.
  Verdict unknownSchedule(Job job, Instant at, Instant now, List<Reason> reasons) {
    Reason stopped = stopped(job, at);
    if (stopped == null) {
      return Verdict.UNKNOWN;
    }
    reasons.add(stopped);
    return at.isAfter(now) ? Verdict.WILL_NOT_RUN : Verdict.DID_NOT_RUN;
  }

  private static Reason exhausted(Job job) {
    long limit = job.spec().bounds().maxOccurrences();
    return limit > 0 && job.executions() >= limit
        ? Reason.of(Code.MAX_OCCURRENCES, "the job has reached max_occurrences (" + limit + ")")
            .with("max_occurrences", limit)
        : Reason.of(Code.OVER, "the job has no more scheduled times");
  }

  private static Reason notNext(Instant next) {
    String text = "the job's next execution was already scheduled for " + next;
    return Reason.of(Code.RECKONED_OTHERWISE, text).with("next_due", next);
  }

  /// Returns the reason why a paused or finished job doesn't run at `at`, or null if the job's
  /// status allows it to run then.
  private static @Nullable Reason stopped(Job job, Instant at) {
    Instant since = job.updatedAt();
    if (job.status() == JobStatus.PAUSED && job.nextDue() != null && !at.isBefore(job.nextDue())) {
      return withJobReason(Code.PAUSED, "the job is paused", job).with("since", since);
    }
    if (!job.status().isFinal() || at.isBefore(since)) {
      return null;
    }
    return job.status() == JobStatus.CANCELLED
        ? withJobReason(Code.CANCELLED, "the job was cancelled at " + since, job)
            .with("since", since)
        : withJobReason(Code.OVER, "the job finished at " + since, job).with("since", since);
  }

  private static Reason withJobReason(Code code, String text, Job job) {
    String reason = job.reason();
    return Reason.of(code, reason == null ? text : text + ": " + reason).with("reason", reason);
  }

  private Verdict despitePause(
      Job job, PausePrediction pause, Instant at, Instant now, List<Reason> reasons) {
    reasons.add(
        withJobReason(Code.PAUSED, pause.description(), job).with("since", job.updatedAt()));
    Instant first = pause.afterFirstKept(at);
    if (at.isAfter(first) && exceedsMaxOccurrences(job, first, at)) {
      reasons.add(reachesMaxOccurrences(job));
      return Verdict.WILL_NOT_RUN;
    }
    addDeliveryPause(reasons);
    queueExplainer.ahead(job, reasons);
    return at.isAfter(now) ? Verdict.WILL_RUN : Verdict.OPEN;
  }

  private Verdict ahead(Job job, Instant next, Instant at, Instant now, List<Reason> reasons) {
    if (exceedsMaxOccurrences(job, next, at)) {
      reasons.add(reachesMaxOccurrences(job));
      return Verdict.WILL_NOT_RUN;
    }
    addDeliveryPause(reasons);
    reasons.add(
        Reason.of(Code.AHEAD, "it follows the job's next scheduled time, " + next)
            .with("next_due", next));
    queueExplainer.ahead(job, reasons);
    return at.isAfter(now) ? Verdict.WILL_RUN : Verdict.OPEN;
  }

  /// Returns whether the job ends before `at`, if its next execution is the one at `next`.
  private boolean exceedsMaxOccurrences(Job job, Instant next, Instant at) {
    long limit = job.spec().bounds().maxOccurrences();
    long left = limit - job.executions();
    if (limit == 0 || left >= MAX_LOOKAHEAD) {
      return false;
    }
    List<Instant> rest = left <= 0 ? List.of() : dueTimes.next(job.spec(), next, (int) left);
    return rest.isEmpty() || rest.getLast().isBefore(at);
  }

  private static Reason reachesMaxOccurrences(Job job) {
    long limit = job.spec().bounds().maxOccurrences();
    return Reason.of(
            Code.MAX_OCCURRENCES, "the job will reach max_occurrences (" + limit + ") first")
        .with("max_occurrences", limit)
        .with("occurrences", job.executions());
  }

  private Reason unrecorded(Instant at, Instant now) {
    boolean old = at.isBefore(now.minus(options.retention()));
    return old
        ? Reason.of(
                Code.NO_RECORD, "history is kept for only " + DurationText.of(options.retention()))
            .with("retention", options.retention().toString())
        : Reason.of(
            Code.NO_RECORD,
            "the history has no record of it: the job was stopped or had a different schedule");
  }
}
