package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The deviations of one job from its schedule: triggered executions and rescheduled due times.
public final class ScheduleDeviations {
  private final Map<Instant, Overlap> triggered = new HashMap<>();
  private final TreeSet<Instant> passed = new TreeSet<>();
  private final Set<Instant> deferred = new HashSet<>();
  private final List<Gap> gaps = new ArrayList<>();
  private @Nullable Instant last;
  private @Nullable Instant exhaustedSince;

  /// A period without executions, between `from` and `to`. It arises when a job has reached its
  /// last execution at `from`, and later gets an extra execution at `to` to make up for one that
  /// was missed.
  private record Gap(Instant from, Instant to) {
    boolean covers(Instant due) {
      return due.isAfter(from) && due.isBefore(to);
    }

    /// Returns the part of the gap that remains after the job's next due time has moved back to
    /// `due`.
    Gap until(Instant due) {
      return due.isBefore(to) ? new Gap(from, due) : this;
    }
  }

  /// Records a command of the job, whose current specification is `spec`.
  void log(LoggedCommand logged, JobSpec spec) {
    if (logged.command() instanceof ManualRunCommand.TriggerJob trigger
        && logged.reply() instanceof Reply.Placed placed) {
      @Nullable Overlap wanted = trigger.overlap();
      triggered.put(placed.due(), wanted == null ? spec.policies().overlap() : wanted);
    }
    if (logged.command() instanceof CalendarCommand.RescheduleJob move
        && logged.reply() instanceof Reply.Rescheduled(_, boolean moved)
        && moved) {
      move(move.expected(), move.nextDue());
    }
    if (logged.command() instanceof ExecutionCommand.DeferExecution defer) {
      deferred.add(defer.entry().due());
    }
    Instant time = logged.time();
    switch (logged.command()) {
      case ExecutionCommand.AdvanceJob advance when advance.nextDue() == null ->
          end(advance.due(), time);
      case ManualRunCommand.CancelExecution cancel
          when logged.reply() instanceof Reply.Done
              && cancel.advance() != null
              && cancel.advance().nextDue() == null ->
          end(cancel.due(), time);
      case QueueCommand.Enqueue enqueue when enqueue.nextDue() == null ->
          end(enqueue.entry(), time);
      case ExecutionCommand.SkipExecutions skip when skip.nextDue() == null ->
          end(skip.entry(), time);
      case ExecutionCommand.DeferExecution defer when defer.nextDue() == null ->
          end(defer.entry(), time);
      default -> {}
    }
  }

  /// Records that `entry` is the last execution of the schedule. Ignores triggered executions. An
  /// earlier execution may still be open.
  private void end(SlotEntry entry, Instant time) {
    if (entry.cause().origin() == Origin.SCHEDULED) {
      end(entry.due(), time);
    }
  }

  private void end(Instant due, Instant time) {
    if (last == null || due.isAfter(last)) {
      last = due;
      exhaustedSince = time;
    }
  }

  /// Records that the next due time moved from `from` to `to`. If it moved forward, the due times
  /// that it passed are skipped, unless a later move goes back to them.
  private void move(@Nullable Instant from, @Nullable Instant to) {
    if (from != null) {
      passed.add(from);
    } else if (to != null && last != null) {
      gaps.add(new Gap(last, to));
    }
    if (to != null) {
      continueAt(to);
    }
  }

  /// Records that every due time from `next` on is expected, even one that was passed before.
  void continueAt(Instant next) {
    exhaustedSince = null;
    passed.tailSet(next, true).clear();
    gaps.replaceAll(gap -> gap.until(next));
  }

  /// Returns the log time at which the job reached its last execution, or null if it hasn't, or if
  /// it has been rescheduled to another one since.
  public @Nullable Instant exhaustedSince() {
    return exhaustedSince;
  }

  boolean isTriggered(Instant due) {
    return triggered.containsKey(due);
  }

  /// Returns whether a triggered execution has a later scheduled time.
  public boolean isTriggeredAfter(Instant due) {
    return triggered.keySet().stream().anyMatch(due::isBefore);
  }

  /// Returns the overlap policy of a triggered execution, or `usual` if it wasn't triggered.
  public Overlap overlap(Instant due, Overlap usual) {
    return triggered.getOrDefault(due, usual);
  }

  /// Returns whether an execution had to wait for an earlier one.
  public boolean isDeferred(Instant due) {
    return deferred.contains(due);
  }

  /// Returns whether an execution that is due after `from`, and no later than `to`, had to wait.
  public boolean isAnyDeferred(Instant from, Instant to) {
    return deferred.stream().anyMatch(due -> due.isAfter(from) && !due.isAfter(to));
  }

  /// Returns whether `due` was skipped because the job was rescheduled to a later time.
  public boolean isPassed(Instant due) {
    return passed.contains(due) || gaps.stream().anyMatch(gap -> gap.covers(due));
  }
}
