package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Settles the times that a pause has held so far, before the job is cancelled or gets a new
/// schedule.
record PauseSettler(CommandClient commandClient, DueTimes dueTimes, CommandChecks checks) {
  /// The maximum number of commands per request. Each covers up to 1,000 instants.
  private static final int MAX_COMMANDS = 200;

  /// Returns a replacement with the times that the job's pause has held, or null if they must be
  /// recorded as missed instead. Under `fire_last`, that applies if they don't fit into one
  /// command.
  JobCommand.@Nullable ReplaceJob withHeldTimes(JobCommand.ReplaceJob replace, Job job) {
    Instant first = job.nextDue();
    if (first == null || first.isAfter(replace.from()) || !checks.keepsHeldTimes(job)) {
      return null;
    }
    List<Instant> all = dueTimes.span(job.spec(), first, replace.from()).dues();
    boolean keepsAll = job.pausePolicy() == Misfire.FIRE_ALL;
    if (all.size() == DueTimes.MAX_AT_ONCE) {
      if (keepsAll) {
        throw new ProblemException(
            Problem.Kind.CONFLICT,
            "the pause of job \"%s\" holds at least %d scheduled times, which is too many to keep under a new schedule; resume the job first"
                .formatted(job.id(), all.size()));
      }
      return null;
    }
    long max = job.spec().bounds().maxOccurrences();
    int room = max == 0 ? all.size() : Math.clamp(max - job.executions() + 1, 1, all.size());
    return keepsAll
        ? replace.withOverdue(all.subList(0, room), List.of())
        : replace.withOverdue(List.of(all.getLast()), all.subList(0, all.size() - 1));
  }

  /// Records the missed executions up to `until`.
  ///
  /// @param expected the precondition of the command that follows
  void settle(JobId id, Precondition expected, Instant until) {
    for (int parts = 0; parts < MAX_COMMANDS; parts++) {
      PauseCommand.PassPause pass = part(commandClient.reader().job(id), until);
      if (pass == null || !(commandClient.submit(id, expected, pass) instanceof Reply.Done)) {
        return;
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "job \""
            + id
            + "\" has too many missed executions to record in one request; retry to continue");
  }

  /// Returns the times that the first command of [#settle] would record.
  List<Instant> preview(Job job, Instant until) {
    PauseCommand.PassPause pass = part(job, until);
    return pass == null
            || commandClient.reader().entry(job.number(), pass.missed().getFirst()) != null
        ? List.of()
        : pass.missed();
  }

  /// Returns the next command. Returns null if the job isn't paused, if its next due time is after
  /// `until`, or if no later due time can be computed.
  private PauseCommand.@Nullable PassPause part(@Nullable Job job, Instant until) {
    Instant first = job == null || job.status() != JobStatus.PAUSED ? null : job.nextDue();
    if (job == null || first == null || first.isAfter(until)) {
      return null;
    }
    DueTimes.Span span = dueTimes.span(job.spec(), first, until);
    Instant last = span.dues().getLast();
    if (span.next() != null && span.next().isAfter(last)) {
      return new PauseCommand.PassPause(job.id(), span.dues(), span.next());
    }
    // The schedule has no later instant. Leave the last one unrecorded, as the job's next due time.
    List<Instant> before = span.dues().subList(0, span.dues().size() - 1);
    return before.isEmpty() ? null : new PauseCommand.PassPause(job.id(), before, last);
  }
}
