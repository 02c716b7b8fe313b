package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.List;

/// An acknowledged write survives crashes, power cuts and failovers.
final class AcknowledgedIsKept extends Promise {

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    Job job = logged.created(history.id());
    if (job != null) {
      JobHistory predecessor = history.predecessor();
      check(
          predecessor == null || predecessor.lifecycle().isDeleted(),
          "the job was created twice",
          job,
          history);
    }
  }

  @Override
  void replied(SimulatedNode node, Reply reply, JobHistory history) {
    switch (reply) {
      case Reply.Stored(Job job, boolean _, _) -> checkStored(node, job, history);
      case Reply.Cancelled(Job job, boolean _) -> checkStored(node, job, history);
      case Reply.Changed(Job job) -> checkStored(node, job, history);
      default -> {}
    }
  }

  private void checkStored(SimulatedNode node, Job acknowledged, JobHistory history) {
    Job job = node.reader().job(acknowledged.id());
    check(
        job != null || history.lifecycle().isDeleted(),
        "an acknowledged job isn't in the store",
        acknowledged);
    boolean stored =
        job == null
            || job.number() != acknowledged.number()
            || job.revision() >= acknowledged.revision();
    check(stored, "the store has an older revision than was acknowledged", acknowledged, history);
  }

  /// Checks a node that has applied all committed entries.
  @Override
  void recovered(SimulatedNode node, List<JobHistory> histories) {
    for (JobHistory history : histories) {
      boolean expected = history.requests().acknowledged() && !history.lifecycle().isDeleted();
      Job job = expected ? node.reader().job(history.id()) : null;
      check(!expected || job != null, "an acknowledged job was lost", history, node);
      boolean kept = job == null || job.revision() >= history.requests().revision();
      check(kept, "an acknowledged change was lost", history, node, job);
      boolean over = job == null || !history.lifecycle().isStopped() || job.status().isFinal();
      check(over, "a cancelled job is still active", history, node, job);
    }
  }
}
