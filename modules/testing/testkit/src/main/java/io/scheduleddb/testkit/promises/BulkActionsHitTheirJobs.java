package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.BulkSelection;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import org.jspecify.annotations.Nullable;

/// A bulk action changes only the job that it selected. It doesn't change a later job with the same
/// id, or a job that was modified after the selection.
final class BulkActionsHitTheirJobs extends Promise {
  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.reply() instanceof Reply.Refused) {
      return;
    }
    switch (logged.command()) {
      case JobCommand.DeleteJob _ ->
          check(
              history.requests().mayDelete(history.created().number()),
              "a job was deleted that no request selected",
              history);
      case PauseCommand.PauseJob pause -> checkSelected(pause.reason(), logged.reply());
      case PauseCommand.EndPause resume -> checkSelected(resume.reason(), logged.reply());
      case JobCommand.CancelJob cancel -> checkSelected(cancel.reason(), logged.reply());
      case ManualRunCommand.TriggerJob trigger -> checkSelected(trigger.reason(), logged.reply());
      default -> {}
    }
  }

  private void checkSelected(@Nullable String reason, Reply reply) {
    BulkSelection selected = BulkSelection.parse(reason);
    Job job =
        switch (reply) {
          case Reply.Changed changed -> changed.job();
          case Reply.Cancelled cancelled -> cancelled.job();
          case Reply.Placed placed -> placed.job();
          default -> null;
        };
    if (selected != null && job != null) {
      check(
          job.number() == selected.number(),
          "the action changed another job with the same id",
          selected,
          job);
      check(
          job.revision() <= selected.revision() + 1,
          "the job was modified after it was selected",
          selected,
          job);
    }
  }
}
