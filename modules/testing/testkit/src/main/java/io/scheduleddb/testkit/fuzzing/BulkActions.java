package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.SelectedJob;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.model.BulkSelection;
import io.scheduleddb.testkit.model.JobHistory;
import java.util.Random;
import java.util.Set;

/// Applies an action to the jobs that match a filter, as `POST /jobs/bulk` does. Time passes
/// between the selection and the change to each job. If a job has changed in the meantime, the
/// command for that job is rejected. It isn't retried, because a simulated request can submit only
/// one command.
record BulkActions(RandomUsers users) {
  private static final int MAX_JOBS = 3;

  private enum Action {
    PAUSE,
    RESUME,
    TRIGGER,
    CANCEL,
    DELETE
  }

  void run() {
    Random random = users.random();
    Action action = Action.values()[random.nextInt(Action.values().length)];
    Set<JobStatus> statuses = action == Action.RESUME ? Set.of(JobStatus.PAUSED) : Set.of();
    JobFilter filter = new JobFilter(statuses, null, JobGenerator.group(random));
    users.request(services -> {
      var page = services.jobs().jobs(filter, 0, MAX_JOBS, Consistency.LINEARIZABLE);
      page.items()
          .forEachRemaining(job -> users.later(() -> apply(action, SelectedJob.of(job, filter))));
      return page;
    });
  }

  private void apply(Action action, SelectedJob job) {
    JobHistory history = users.history(job.id());
    switch (action) {
      case PAUSE, RESUME, TRIGGER -> {}
      case CANCEL -> history.requests().askCancel(users.now());
      case DELETE -> history.requests().askBulkDelete(job.number());
    }
    users.requestServices(
        history,
        services -> {
          job.change(services.jobs(), expected -> apply(action, job, expected, services));
          return job;
        });
  }

  private static void apply(
      Action action, SelectedJob job, Precondition expected, Services services) {
    String reason = new BulkSelection(job.number(), job.revision()).reason();
    switch (action) {
      case PAUSE -> services.pauses().pause(job.id(), null, null, reason, expected);
      case RESUME -> services.pauses().resume(job.id(), null, reason, expected);
      case TRIGGER -> services.jobs().trigger(job.id(), null, reason, null, expected);
      case CANCEL -> services.jobs().cancel(job.id(), reason, expected);
      case DELETE -> services.jobs().delete(job.id(), expected);
    }
  }
}
