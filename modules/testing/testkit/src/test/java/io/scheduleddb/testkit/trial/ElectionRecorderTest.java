package io.scheduleddb.testkit.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.NodeStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests when a failover is considered to have begun. A tick is 500 ms.
class ElectionRecorderTest {
  private final ElectionRecorder recorder = new ElectionRecorder();

  @Test
  void aLeaderThatKeptCommittingIsNotAtFaultBeforeItsLastCommit() {
    observe(1, "n1", 1, 10);
    observe(2, "n1", 1, 20);
    observe(3, "n1", 1, 30);
    observe(4, "n2", 2, 32);
    assertEquals(List.of(election("n1", 3, 4, 32)), recorder.elections());
  }

  @Test
  void aFailoverBeginsWhenCommitsStopEvenIfNodesStillNameTheLeader() {
    observe(1, "n1", 1, 10);
    observe(2, "n1", 1, 20);
    observe(8, "n1", 1, 20);
    observe(10, null, 1, 20);
    observe(14, "n2", 2, 22);
    assertEquals(List.of(election("n1", 2, 14, 22)), recorder.elections());
  }

  @Test
  void anIsolatedCommitDoesNotEndAStall() {
    observe(1, "n1", 1, 10);
    observe(2, "n1", 1, 20);
    observe(10, "n1", 1, 21);
    observe(20, "n2", 2, 23);
    assertEquals(List.of(election("n1", 2, 20, 23)), recorder.elections());
  }

  @Test
  void steadyCommitsEndAStall() {
    observe(1, "n1", 1, 10);
    observe(10, "n1", 1, 11);
    observe(11, "n1", 1, 20);
    observe(20, "n2", 2, 23);
    assertEquals(List.of(election("n1", 11, 20, 23)), recorder.elections());
  }

  @Test
  void alternatingBetweenALaggingAndACurrentNodeIsNotProgress() {
    observe(1, "n1", 1, 20);
    observe(2, "n1", 1, 15);
    observe(3, "n1", 1, 20);
    observe(4, "n2", 2, 22);
    assertEquals(List.of(election("n1", 1, 4, 22)), recorder.elections());
  }

  @Test
  void neitherAStallNorAnOlderTermIsAFault() {
    observe(1, "n2", 2, 20);
    observe(5, "n1", 1, 15);
    observe(9, "n2", 2, 20);
    assertEquals(List.of(), recorder.elections());
  }

  private void observe(int tick, @Nullable String leader, long term, long index) {
    var status = new NodeStatus("n3", false, leader, term, index, index, List.of(), 0, -1, "");
    recorder.observe(status, at(tick), at(tick).plusMillis(5));
  }

  private static Fault election(String deposed, int from, int to, long index) {
    return new Fault(Fault.Kind.ELECTION, deposed, at(from), at(to).plusMillis(5), true, index);
  }

  private static Instant at(int tick) {
    return Instant.ofEpochMilli(500L * tick);
  }
}
