package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records the executions that a paused job has missed so far, before the job is cancelled or gets
/// a new schedule.
record PauseSettler(CommandClient commandClient, DueTimes dueTimes) {
  /// The maximum number of commands per request. Each covers up to 1,000 instants.
  private static final int MAX_COMMANDS = 200;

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
