package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Records each new term as a fault, from the statuses of arbitrary nodes. Not thread-safe.
///
/// The fault begins when the previous leader was last seen to commit steadily, so the cluster must
/// be under a constant write load. A stalled node can name a leader, or learn of an earlier commit,
/// seconds after that leader has stopped recording the outcomes of its calls.
final class ElectionRecorder {
  /// The longest interval between two commits that counts as steady.
  private static final Duration STEADY_INTERVAL = Duration.ofSeconds(1);

  private final List<Fault> elections = new ArrayList<>();
  private long term = -1;
  private long commitIndex = -1;
  private String leader = "";
  private Instant lastCommit = Instant.MIN;
  private Instant lastSteadyCommit = Instant.MIN;

  /// Records a status, with the times of its request and its response.
  void observe(NodeStatus status, Instant requested, Instant responded) {
    String named = status.leader();
    if (named == null || status.term() < term) {
      return;
    }
    long index = status.commitIndex();
    boolean newTerm = status.term() > term;
    if (newTerm && term >= 0) {
      elections.add(
          new Fault(Fault.Kind.ELECTION, leader, lastSteadyCommit, responded, true, index));
    }
    if (newTerm || index > commitIndex) {
      if (newTerm || !responded.isAfter(lastCommit.plus(STEADY_INTERVAL))) {
        lastSteadyCommit = requested;
      }
      lastCommit = requested;
    }
    term = status.term();
    commitIndex = Math.max(commitIndex, index);
    leader = named;
  }

  List<Fault> elections() {
    return List.copyOf(elections);
  }
}
