package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What falls into a pause is delivered or recorded as missed as whoever ended it wanted, and a
/// pause that ends by itself does.
final class PausesAsWanted extends Promise {
  /// Of an occurrence that was let go on after its pause, and then stood in line for too long.
  private static final String WAITED = "after waiting for";

  private final Map<Long, Misfire> named = new HashMap<>();
  private final Map<Long, Ended> ended = new HashMap<>();

  /// A pause that is over: the schedule's instants from `from` up to `until` fell into it. None is
  /// noted when an occurrence was under way, which then says how the job goes on.
  private record Ended(Instant from, Instant until, Misfire misfire) {
    boolean covers(Instant due) {
      return !due.isBefore(from) && !due.isAfter(until);
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof Command.RecordAttempt record && history.mayPause(logged)) {
      // The job may be paused again while it catches up.
      ended.remove(record.entry().job());
    }
    if (!(logged.reply() instanceof Reply.Changed(Job job))) {
      return;
    }
    if (logged.command() instanceof Command.PauseJob pause) {
      ended.remove(job.number());
      @Nullable Misfire misfire = pause.pause() == null ? null : pause.pause().misfire();
      named.put(job.number(), misfire);
    } else if (logged.command() instanceof Command.EndPause end
        && job.status() != JobStatus.PAUSED) {
      end(end, job, logged.time());
    }
  }

  private void end(Command.EndPause end, Job job, Instant time) {
    // Said of this pause, and not of the next.
    @Nullable Misfire before = named.remove(job.number());
    if (job.status() == JobStatus.PENDING
        && job.updatedAt().equals(time)
        && job.nextDue() != null
        && job.pause() != null
        // A repeated command changes nothing, and may have the time of another that did.
        && job.pause().until().equals(time.minus(job.spec().offset()))) {
      Misfire standard = job.spec().schedule().recurring() ? Misfire.SKIP : Misfire.FIRE_ALL;
      Misfire misfire =
          end.misfire() != null ? end.misfire() : Objects.requireNonNullElse(before, standard);
      Instant until = job.pause().until();
      Ended known = ended.get(job.number());
      if (known == null || !known.until.equals(until)) {
        // Else it had ended, in the same entry of the log.
        ended.put(job.number(), new Ended(job.nextDue(), until, misfire));
      }
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    Ended pause = ended.get(job.number());
    if (pause == null || history.requests().replaced() || history.requests().mayBeCancelled()) {
      return;
    }
    for (Execution execution : newest) {
      Instant due = execution.due();
      boolean fell = execution.origin() == Origin.SCHEDULED && pause.covers(due);
      // A calendar may exclude by now what was planned before the pause.
      boolean excluded = execution.outcome() == Outcome.SKIPPED && history.mayBeExcluded(due);
      boolean fresh =
          execution.outcome() != null && !history.attempts().outcomes().containsKey(due);
      if (fell && fresh && !excluded) {
        // Of one at most once that a leader left behind nobody knows whether it was delivered.
        boolean right =
            execution.outcome() == Outcome.UNKNOWN || asWanted(pause, execution, history);
        check(right, "not as wanted after a pause", pause, execution, history);
        check(execution.outcome() != Outcome.SKIPPED, "skipped after a pause", execution, history);
      }
    }
  }

  private static boolean asWanted(Ended pause, Execution execution, JobHistory history) {
    boolean missed = execution.outcome() == Outcome.MISSED;
    String reason = Objects.requireNonNullElse(execution.reason(), "");
    if (missed && history.mayWait() && reason.contains(WAITED) && pause.misfire != Misfire.SKIP) {
      return true;
    }
    boolean last = history.dues().between(execution.due().plusMillis(1), pause.until).isEmpty();
    if (missed && last && history.recurring() && history.mayWait()) {
      // Its job has gone on, and it may have waited in line until it was too old.
      return pause.misfire == Misfire.SKIP || !Pause.REASON.equals(execution.reason());
    }
    return switch (pause.misfire) {
      case FIRE_ALL -> !missed;
      case SKIP -> missed;
      case FIRE_LAST -> {
        // Calendars may have excluded what comes behind it, when that was decided.
        List<Instant> later = history.dues().between(execution.due().plusMillis(1), pause.until);
        yield missed ? !later.isEmpty() : later.stream().allMatch(history::mayBeExcluded);
      }
    };
  }

  @Override
  void ended(FinalJobState ending, JobHistory history) {
    if (ending.stored() != null && ending.job().status() == JobStatus.PAUSED) {
      boolean lasts =
          ending.job().pause() == null || ending.job().pause().until().isAfter(ending.now());
      check(lasts, "a pause that doesn't end", ending, history);
    }
  }
}
