package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Executions that fall within a pause are delivered or missed according to the requested misfire
/// policy, or else the job's own, and a job whose pause has an end time is resumed at that time.
/// The pause covers no later time, even if an outage delays the resume.
final class PausesFollowPolicies extends Promise {
  /// Text that appears in the reason of an execution that expired while waiting in its queue.
  private static final String WAITED = "after waiting for";

  /// A time that is this late at the resume is a misfire by every clock.
  private static final Duration MISFIRE = Duration.ofSeconds(12);

  private final Map<Long, Pause> requestedPauses = new HashMap<>();
  private final Map<Long, Ended> ended = new HashMap<>();

  /// Whether the log entry that is being applied limits a pause to its end time.
  private boolean endsExactly;

  /// A finished pause that covered the due times from `from` to `until`. The checker doesn't track
  /// a pause that ends while an execution is in flight, because that execution then determines how
  /// the job continues.
  ///
  /// @param misfire null if the job's own policies apply
  private record Ended(Instant from, Instant until, @Nullable Misfire misfire) {
    boolean covers(Instant due) {
      return !due.isBefore(from) && !due.isAfter(until);
    }
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    endsExactly = LogFeature.EXACT_PAUSE_END.isIn(entry.format());
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && history.mayPause(logged)) {
      // This attempt may pause the job again while the job is still delivering the executions from
      // the previous pause.
      ended.remove(record.entry().job());
    }
    if (!(logged.reply() instanceof Reply.Changed(Job job))) {
      return;
    }
    if (logged.command() instanceof PauseCommand.PauseJob pause) {
      ended.remove(job.number());
      Pause requested = Objects.requireNonNullElse(pause.pause(), new Pause(Pause.OPEN, null));
      // A repeated pause keeps the policy of the first.
      requestedPauses.merge(
          job.number(),
          requested,
          (first, again) -> again.misfire() == null ? first.until(again.until()) : again);
    } else if (logged.command() instanceof PauseCommand.EndPause end
        && job.status() != JobStatus.PAUSED) {
      end(end, job, logged.time());
    }
  }

  private void end(PauseCommand.EndPause end, Job job, Instant time) {
    // A misfire policy that was given with the pause applies only to that pause.
    @Nullable Pause requested = requestedPauses.remove(job.number());
    @Nullable Misfire before = requested == null ? null : requested.misfire();
    Instant planned = endsExactly && requested != null ? requested.until() : time;
    boolean isLate = planned.isBefore(time);
    Instant until = (isLate ? planned : time).minus(job.spec().offset());
    // The command changes nothing if the job was cancelled during its pause.
    if (isLate && job.pause() != null && job.status() != JobStatus.CANCELLED) {
      check(!job.pause().until().isAfter(until), "a pause outlasts its end time", planned, job);
    }
    if (job.status() == JobStatus.PENDING
        && job.updatedAt().equals(time)
        && job.nextDue() != null
        && job.pause() != null
        // A repeated resume command changes nothing, but can have the same timestamp as the command
        // that did end the pause.
        && job.pause().until().equals(until)) {
      Misfire misfire = end.misfire() != null ? end.misfire() : before;
      Ended known = ended.get(job.number());
      if (known == null || !known.until.equals(until)) {
        // If `until` is unchanged, an earlier command in the same log entry ended the pause.
        ended.put(job.number(), new Ended(job.nextDue(), until, misfire));
      }
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    if (job.status() != JobStatus.PAUSED) {
      requestedPauses.remove(job.number());
    }
    Ended pause = ended.get(job.number());
    if (pause == null) {
      return;
    }
    for (Execution execution : newest) {
      Instant due = execution.due();
      boolean inPause = execution.origin() == Origin.SCHEDULED && pause.covers(due);
      // A calendar may now exclude an execution that was scheduled before the pause.
      boolean excluded = execution.outcome() == Outcome.SKIPPED && history.mayBeExcluded(due);
      boolean fresh =
          execution.outcome() != null && !history.attempts().outcomes().containsKey(due);
      boolean exempt =
          history.lifecycle().endedByCancellation(execution)
              || (execution.outcome() == Outcome.CANCELLED && history.wasCancelled(due))
              || history
                  .exemptions()
                  .covers(due, Exemption.JOB_CANCELLED, Exemption.SCHEDULE_CHANGED);
      boolean blamesPause = StoredReason.DUE_DURING_PAUSE.text().equals(execution.reason());
      if (fresh && blamesPause && !exempt) {
        check(!due.isAfter(pause.until), "missed for a pause that had ended", pause, execution);
      }
      if (inPause && fresh && !excluded && !exempt) {
        // After a failover, the outcome of an at-most-once execution can be unknown.
        boolean right =
            execution.outcome() == Outcome.UNKNOWN || followsPolicy(pause, execution, history);
        check(
            right, "the outcome contradicts the pause's misfire policy", pause, execution, history);
        check(execution.outcome() != Outcome.SKIPPED, "skipped after a pause", execution, history);
      }
    }
  }

  private static boolean followsPolicy(Ended pause, Execution execution, JobHistory history) {
    boolean missed = execution.outcome() == Outcome.MISSED;
    String reason = Objects.requireNonNullElse(execution.reason(), "");
    if (missed && history.mayWait() && reason.contains(WAITED) && pause.misfire != Misfire.SKIP) {
      return true;
    }
    Duration age =
        Duration.between(execution.due(), Objects.requireNonNull(execution.recordedAt()));
    if (missed && PauseExpiry.explains(reason, age, history.spec())) {
      return true;
    }
    if (StoredReason.of(reason) == StoredReason.TRIGGERED_INSTEAD) {
      return Objects.requireNonNullElse(pause.misfire, history.spec().policies().misfire())
              == Misfire.FIRE_LAST
          && history.deviations().isTriggeredAfter(execution.due());
    }
    Misfire misfire = pause.misfire;
    if (misfire == null) {
      return followsJob(pause, execution, age, history);
    }
    boolean last = history.dues().between(execution.due().plusMillis(1), pause.until).isEmpty();
    if (missed && last && history.recurring() && history.mayWait()) {
      // The job has already advanced past this execution, so the execution may have been missed
      // because it expired in its queue.
      return misfire == Misfire.SKIP
          || !StoredReason.DUE_DURING_PAUSE.text().equals(execution.reason());
    }
    return switch (misfire) {
      case FIRE_ALL -> !missed;
      case SKIP -> missed;
      case FIRE_LAST -> {
        // Calendars may have excluded the later due times when the decision was made.
        List<Instant> later = history.dues().between(execution.due().plusMillis(1), pause.until);
        yield missed ? !later.isEmpty() : later.stream().allMatch(history::mayBeExcluded);
      }
    };
  }

  /// Applies the rules of an outage, in which a time that is only a little late is no misfire.
  private static boolean followsJob(
      Ended pause, Execution execution, Duration age, JobHistory history) {
    Policies policies = history.spec().policies();
    Instant due = execution.due();
    if (execution.outcome() == Outcome.MISSED) {
      return policies.misfire() == Misfire.SKIP
          || (policies.misfireMaxAge() != null && age.compareTo(policies.misfireMaxAge()) >= 0)
          || (policies.misfire() == Misfire.FIRE_LAST
              && !history
                  .dues()
                  .between(due.plusMillis(1), due.plus(age).plusSeconds(1))
                  .isEmpty());
    }
    return !due.plus(MISFIRE).isBefore(pause.until)
        || switch (policies.misfire()) {
          case FIRE_ALL -> true;
          case SKIP -> false;
          case FIRE_LAST ->
              history.dues().between(due.plusMillis(1), pause.until).stream()
                  .allMatch(history::mayBeExcluded);
        };
  }

  @Override
  void ended(FinalJobState ending, JobHistory history) {
    if (ending.stored() != null && ending.job().status() == JobStatus.PAUSED) {
      boolean lasts =
          ending.job().pause() == null || ending.job().pause().until().isAfter(ending.now());
      check(lasts, "the job is still paused after the pause's end time", ending, history);
    }
  }
}
