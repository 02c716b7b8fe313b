package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Sends the log commands for a call: `AdvanceJob` when an execution of a recurring job starts, and
/// `RecordAttempt` when an attempt ends.
///
/// `RecordAttempt` is sent only after the log has applied `AdvanceJob`. Otherwise, if `AdvanceJob`
/// failed and the leader then crashed, the job would be left without a next execution.
final class AttemptRecorder {
  private final CommandSender commandSender;
  private final JobLocks jobLocks;
  private final DueTimes dueTimes;
  private final Map<ExecutionKey, List<Command>> advancing = new HashMap<>();
  private final Map<SlotEntry, PauseLock> lockedForPause = new HashMap<>();

  private record ExecutionKey(long job, Instant due) {}

  /// The holder of a lock on a job.
  private record PauseLock(JobId job) {}

  AttemptRecorder(LeaderContext context) {
    this.commandSender = context.commandSender();
    this.jobLocks = context.jobLocks();
    this.dueTimes = context.dueTimes();
  }

  void clear() {
    advancing.clear();
    lockedForPause.clear();
  }

  /// Returns the commands that move a recurring job to its next execution, to be sent when this
  /// call starts. Returns an empty list if the call isn't for the job's newest execution. Has no
  /// side effects.
  List<Command> advance(InFlightAttempt flight) {
    Job job = flight.job();
    Instant due = flight.entry().due();
    boolean newest = job.spec().schedule().recurring() && due.equals(job.nextDue());
    // A call that was withheld is started again later. By then, the `AdvanceJob` from its first
    // start may not have been applied yet.
    if (!newest || advancing.containsKey(new ExecutionKey(job.number(), due))) {
      return List.of();
    }
    long index = dueTimes.index();
    Instant next = dueTimes.after(job, due, 0);
    Command advance =
        dueTimes.withCalendarCheck(
            index, job.spec(), new ExecutionCommand.AdvanceJob(job.number(), due, next));
    return UnknownZones.stays(due, next)
        ? List.of(advance, UnknownZones.pause(job))
        : List.of(advance);
  }

  /// Sends the commands that [#advance] returned. Called when the call starts.
  void started(InFlightAttempt flight, List<Command> advance) {
    if (!advance.isEmpty()) {
      advancing.put(
          new ExecutionKey(flight.job().number(), flight.entry().due()), new ArrayList<>(1));
      advance.forEach(commandSender::send);
    }
  }

  /// Notes that the job has advanced past `due`, and sends the `RecordAttempt` commands that were
  /// waiting for `AdvanceJob` to be applied.
  void advanced(long job, Instant due) {
    var waiting = advancing.remove(new ExecutionKey(job, due));
    if (waiting != null) {
      waiting.forEach(commandSender::send);
    }
  }

  /// Records the end of a call. If the result may pause the job, locks the job until the command is
  /// applied. The lock is needed because a pause removes the job's next entry, and assumes that the
  /// call for that entry hasn't started.
  void ended(InFlightAttempt flight, ExecutionCommand.RecordAttempt attempt) {
    if (mayPause(flight.job(), attempt) && !lockedForPause.containsKey(flight.entry())) {
      PauseLock lock = new PauseLock(flight.job().id());
      lockedForPause.put(flight.entry(), lock);
      jobLocks.hold(lock.job(), lock);
    }
    send(attempt);
  }

  /// Sends the record of a call as soon as its job has advanced.
  void send(ExecutionCommand.RecordAttempt attempt) {
    var waiting = advancing.get(new ExecutionKey(attempt.entry().job(), attempt.entry().due()));
    if (waiting == null) {
      commandSender.send(attempt);
    } else {
      waiting.add(attempt);
    }
  }

  private static boolean mayPause(Job job, ExecutionCommand.RecordAttempt attempt) {
    boolean failed =
        attempt.verdict() instanceof ExecutionCommand.Verdict.Final(Outcome outcome, _)
            && outcome != Outcome.COMPLETED;
    return attempt.pauseJob() || (failed && job.spec().policies().pauseAfterFailures() > 0);
  }

  /// Notes that the log has settled the entry of a call. Returns true if that unlocked its job.
  boolean settled(SlotEntry entry) {
    PauseLock lock = lockedForPause.remove(entry);
    if (lock != null) {
      jobLocks.unlock(lock.job(), lock);
    }
    return lock != null;
  }
}
