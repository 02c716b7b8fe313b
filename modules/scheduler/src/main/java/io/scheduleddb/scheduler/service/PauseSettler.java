package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records what a paused job has missed so far, when it isn't to go on from where it stands: it is
/// about to be cancelled, or to get another schedule.
record PauseSettler(CommandClient requests, DueTimes dues) {
  /// Entries of the log for one request, each with a thousand instants.
  private static final int MOST = 200;

  /// @param expected of the job, as for what follows
  void settle(JobId id, Precondition expected, Instant until) {
    for (int parts = 0; parts < MOST; parts++) {
      Command.PassPause pass = part(requests.reader().job(id), until);
      if (pass == null || !isPassed(id, expected, pass)) {
        return;
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "job \"" + id + "\" was paused for very long; ask again to go on recording it");
  }

  /// Null when the job doesn't stand at an instant that is past, or nobody can tell what follows.
  private Command.@Nullable PassPause part(@Nullable Job job, Instant until) {
    Instant first = job == null || job.status() != JobStatus.PAUSED ? null : job.nextDue();
    if (job == null || first == null || first.isAfter(until)) {
      return null;
    }
    DueTimes.Span span = dues.span(job.spec(), first, until);
    Instant last = span.dues().getLast();
    if (span.next() != null && span.next().isAfter(last)) {
      return new Command.PassPause(job.id(), span.dues(), span.next());
    }
    // It stays at its last.
    List<Instant> before = span.dues().subList(0, span.dues().size() - 1);
    return before.isEmpty() ? null : new Command.PassPause(job.id(), before, last);
  }

  /// While the cluster is upgraded, pauses leave no trace, as before.
  private boolean isPassed(JobId id, Precondition expected, Command.PassPause pass) {
    try {
      return requests.submit(id, expected, pass) instanceof Reply.Done;
    } catch (ProblemException refusal) {
      if (refusal.problem().kind() == Problem.Kind.NOT_UPGRADED) {
        return false;
      }
      throw refusal;
    }
  }
}
