package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.model.SentNotification;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A checker for one guarantee. It receives each event before the [EventRecorder] records it, and
/// throws [BrokenPromiseException] at the first violation.
abstract class Promise {
  /// Called when a call starts.
  void started(SeenCall call, JobHistory history) {}

  /// Like [#started], with access to the node's state at that moment.
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {}

  /// Called when a call arrives at its receiver.
  void arrived(SeenCall call, JobHistory history) {}

  /// Called when a notification arrives. The HTTP calls that deliver notifications aren't passed to
  /// the other methods.
  void notified(SentNotification notification) {}

  /// Called when all jobs have been cancelled and no notification is pending.
  void drained(List<JobHistory> histories, List<SentNotification> notifications) {}

  /// Called whenever a node applies an entry, including replays.
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {}

  /// Called when a job's command is applied for the first time.
  void logged(LoggedCommand logged, JobHistory history) {}

  /// Called with a job's newest executions, as read from the first node that applied the job's
  /// latest commands.
  void recorded(Job job, List<Execution> newest, JobHistory history) {}

  /// Called when a user receives a response.
  void replied(SimulatedNode node, Reply reply, JobHistory history) {}

  /// Called when a user reads a job. `job` is null if the job wasn't found.
  void read(SimulatedNode node, Consistency consistency, @Nullable Job job, JobHistory history) {}

  /// Called when a node has caught up after a restart or a loss of state.
  void recovered(SimulatedNode node, List<JobHistory> histories) {}

  /// Called when a node has lost its newest transactions or installed a snapshot.
  void onStateReset(SimulatedNode node) {}

  /// Called after the quiet period, when all work in flight has ended.
  void ended(FinalJobState ending, JobHistory history) {}

  /// Throws unless `holds` is true. For speed, `details` are formatted only on failure.
  final void check(boolean holds, String what, @Nullable Object... details) {
    if (!holds) {
      throw new BrokenPromiseException(this, what + "; " + Arrays.asList(details));
    }
  }
}
