package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.testkit.model.FailureStreak;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A job is paused as soon as a failed attempt brings its consecutive failures to
/// `pause_after_failures`, and not earlier. Retries that the next scheduled time ends don't count.
final class FailingJobsArePaused extends Promise {
  private static final String REASON = "in a row have failed";

  private final Set<JobHistory> mustBePaused = new HashSet<>();
  private final Set<JobHistory> mayBePaused = new HashSet<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    switch (logged.command()) {
      case ExecutionCommand.RecordAttempt record when FailureStreak.isFailedAttempt(logged) -> {
        int limit = history.spec().policies().pauseAfterFailures();
        if (history.mayPause(logged)) {
          mayBePaused.add(history);
        }
        if (limit > 0
            && history.streak().atLeast() + 1 >= limit
            && !record.entry().cause().origin().isRedeliveryOrBackfill()) {
          mustBePaused.add(history);
        }
      }
      // These commands can resume the job or reactivate it before the checker reads its state.
      case PauseCommand.EndPause _, JobCommand.ReplaceJob _, CalendarCommand.RescheduleJob _ ->
          mustBePaused.remove(history);
      default -> {}
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    boolean paused = job.status() == JobStatus.PAUSED;
    if (mustBePaused.remove(history)) {
      check(paused || job.status().isFinal(), "not paused after its failures", job);
    }
    if (!paused) {
      mayBePaused.remove(history);
    } else if (job.reason() != null && job.reason().contains(REASON)) {
      check(mayBePaused.contains(history), "paused after too few failures", job);
    }
  }
}
