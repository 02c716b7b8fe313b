package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.scheduler.coordination.StartingLeases;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.stream.Stream;

/// Keeps this node's [StartingLeases] in step with the log. It changes nothing in the store.
///
/// A pause of a queue or of the cluster waits for all its new leases. An operation on a job waits
/// only for leases that were granted ahead, so that a handler that cancels its own schedule doesn't
/// wait for itself.
final class StartTracking {
  private StartTracking() {}

  /// Called before a command is applied, while the job that it deletes still exists.
  static void before(Command command, StartingLeases starting, ApplyContext context) {
    switch (command) {
      case JobCommand.CancelJob cancel -> stopJob(cancel.id(), starting, context);
      case JobCommand.DeleteJob delete -> stopJob(delete.id(), starting, context);
      case PauseCommand.PauseJob pause -> stopJob(pause.id(), starting, context);
      case ManualRunCommand.CancelExecution cancel -> stopJob(cancel.id(), starting, context);
      case QueueCommand.PauseQueue pause when pause.paused() -> starting.stopQueue(pause.name());
      case QueueCommand.PutQueue put when put.queue().paused() ->
          starting.stopQueue(put.queue().name());
      case PauseCommand.PauseDeliveries _ -> starting.stopAll(null);
      case NamespaceCommand.DeleteNamespace delete -> starting.stopAll(delete.name());
      default -> {}
    }
  }

  static void after(Command command, Reply reply, StartingLeases starting, ApplyContext context) {
    if (command instanceof LeaseCommand.TakeLeases take
        && reply instanceof Reply.LeasesTaken(var leases)) {
      for (int i = 0; i < leases.size(); i++) {
        StoredLease lease = leases.get(i).lease();
        List<Long> jobs = i < take.request().max() ? List.of() : lineage(lease.job(), context);
        starting.granted(lease.id(), lease.holder().queue(), jobs);
      }
    } else if (command instanceof LeaseCommand.ReportLeases(var reports)) {
      for (LeaseCommand.Report report : reports) {
        // A node sends this report, and another response may still have delivered the lease.
        if (!LeaseReport.Release.UNDELIVERED.equals(report.action())) {
          starting.reported(report.lease());
        }
      }
    }
  }

  private static void stopJob(JobId id, StartingLeases starting, ApplyContext context) {
    Job job = starting.isEmpty() ? null : context.writer().job(id);
    if (job != null) {
      starting.stopJob(id.namespace(), job.number());
    }
  }

  /// Returns a job and its ancestors.
  private static List<Long> lineage(long number, ApplyContext context) {
    Job job = context.writer().job(number);
    ParentLink parent = job == null ? null : StepRecords.parentOf(context.notes(), job);
    return parent == null
        ? List.of(number)
        : Stream.concat(Stream.of(number), parent.lineage().stream().map(ParentLink.Ancestor::job))
            .toList();
  }
}
