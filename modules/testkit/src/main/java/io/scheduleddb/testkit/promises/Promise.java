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
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A promise: told of each event before the [EventRecorder] notes it, it throws a
/// [BrokenPromiseException] as soon as it is broken.
abstract class Promise {
  /// A call sets out.
  void started(SeenCall call, JobHistory history) {}

  /// The same, told of the node as it is then.
  void setsOut(SimulatedNode node, SeenCall call, JobHistory history) {}

  /// A call arrives at its receiver.
  void arrived(SeenCall call, JobHistory history) {}

  /// A notification arrives. Its calls aren't passed to the other methods.
  void notified(SeenNotification notification) {}

  /// All jobs have been cancelled, and no notification is pending.
  void drained(List<JobHistory> histories) {}

  /// A node has applied an entry, for the first time or once more.
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {}

  /// A command of a job is applied for the first time.
  void logged(LoggedCommand logged, JobHistory history) {}

  /// The newest occurrences of a job, as the first node has them that has applied its commands.
  void recorded(Job job, List<Execution> newest, JobHistory history) {}

  /// A user is told what came of a request.
  void replied(SimulatedNode node, Reply reply, JobHistory history) {}

  /// A user is told how a job stands; null: there is none.
  void read(SimulatedNode node, Consistency consistency, @Nullable Job job, JobHistory history) {}

  /// A node has caught up after it started, or lost something.
  void recovered(SimulatedNode node, List<JobHistory> histories) {}

  /// A node has lost what it had applied last, or got it from another.
  void setBack(SimulatedNode node) {}

  /// All has been quiet long enough for whatever was under way to end.
  void ended(FinalJobState ending, JobHistory history) {}

  /// @param details become text only when it doesn't hold, since most always do
  final void check(boolean holds, String what, @Nullable Object... details) {
    if (!holds) {
      throw new BrokenPromiseException(this, what + "; " + Arrays.asList(details));
    }
  }
}
