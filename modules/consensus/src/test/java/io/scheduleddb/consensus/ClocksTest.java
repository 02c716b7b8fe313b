package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three real nodes whose clocks are skewed in different ways.
@Timeout(90)
@Tag("extended")
class ClocksTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;

  @Test
  void allNodesFollowAJumpOfAllClocks() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x");
      cluster.write(0, 1);
      cluster.nodes.values().forEach(node -> node.ahead = HOUR);
      Await.SHORT.until(
          "all clocks are an hour ahead",
          () -> cluster.nodes.values().stream().allMatch(ClocksTest::isAnHourAhead));
      Await.SHORT.until("the leader may deliver", cluster.leader().replicator()::mayDeliver);
      cluster.write(1, 2);
      assertTrue(newestStamp(cluster).isAfter(Instant.now().plus(HOUR).minusSeconds(30)));
      cluster.nodes.values().forEach(node -> assertEquals(null, node.clock.trouble()));
    }
  }

  private static boolean isAnHourAhead(TestCluster.Node node) {
    Duration ahead = Duration.between(Instant.now(), node.clock.instant());
    return ahead.minus(HOUR).abs().compareTo(ClusterClock.TOLERANCE) < 0;
  }

  private static Instant newestStamp(TestCluster cluster) {
    return cluster.leader().machine.times.getLast();
  }

  @Test
  void aJumpOnOneNodeIsIgnoredRegardlessOfTheLeader() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x");
      for (String one : List.of(cluster.leader().self.id(), cluster.members().getLast())) {
        cluster.node(one).ahead = HOUR;
        for (int i = 0; i < 40; i++) {
          cluster.leader().replicator().submit(new JobCommand.DeleteJob(new JobId("j" + i))).join();
          assertFalse(isAnHourAhead(cluster.node(one)));
        }
        assertTrue(newestStamp(cluster).isBefore(Instant.now().plusSeconds(1)));
        cluster.node(one).ahead = Duration.ZERO;
      }
    }
  }

  @Test
  void aLeaderThatStartsWithASkewedClockLogsNothingAndStepsDown() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x");
      cluster.write(0, 1);
      TestCluster.Node wrong = otherThanTheLeader(cluster);
      wrong.stop();
      wrong.ahead = HOUR;
      wrong.start(false);
      Await.SHORT.untilValue(
          "the restarted node has caught up",
          () -> wrong.replicator().view().appliedIndex(),
          it -> it == applied(cluster));
      cluster
          .leader()
          .replicator()
          .membership()
          .transfer(wrong.self.id(), TestCluster.WAIT_TIMEOUT);
      Await.SHORT.untilValue(
          "the skewed node has led", () -> wrong.machine.terms, it -> !it.isEmpty());
      Command late = new JobCommand.DeleteJob(new JobId("late"));
      cluster.nodes.values().stream()
          .map(node -> node.replicator().submit(late))
          .toList()
          .forEach(each -> each.join());
      assertFalse(wrong.leads());
      for (TestCluster.Node node : cluster.nodes.values()) {
        assertEquals(List.of(), stamps(node).filter(Instant.now()::isBefore).toList());
      }
    }
  }

  /// Transfers leadership to the node unless it has already led. The transfer fails if a leader
  /// with a skewed clock is stepping down at the same time.
  private static boolean hasLed(TestCluster cluster, TestCluster.Node node) {
    try {
      if (node.machine.terms.isEmpty() && !node.leads()) {
        cluster.leader().replicator().membership().transfer(node.self.id(), Duration.ofSeconds(2));
      }
    } catch (ProblemException e) {
      // The caller retries.
    }
    return !node.machine.terms.isEmpty();
  }

  /// Whichever node leads first, the two skewed nodes don't just pass leadership back and forth.
  @Test
  void leadershipEndsUpOnANodeWithACorrectClock() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x", "n4~x", "n5~x");
      cluster.write(0, 1);
      List<TestCluster.Node> wrong = List.of(cluster.leader(), otherThanTheLeader(cluster));
      cluster.stop();
      wrong.forEach(node -> node.ahead = HOUR);
      wrong.getFirst().machine.terms.clear();
      cluster.nodes.values().forEach(node -> node.start(false));
      Await.SHORT.until("the skewed node has led", () -> hasLed(cluster, wrong.getFirst()));
      cluster.write(1, 2);
      assertFalse(wrong.contains(cluster.leader()));
      assertTrue(newestStamp(cluster).isBefore(Instant.now().plusSeconds(1)));
    }
  }

  private static TestCluster.Node otherThanTheLeader(TestCluster cluster) {
    TestCluster.Node leader = cluster.leader();
    return cluster.nodes.values().stream().filter(s -> s != leader).findFirst().orElseThrow();
  }

  private static long applied(TestCluster cluster) {
    return cluster.leader().replicator().view().appliedIndex();
  }

  private static Stream<Instant> stamps(TestCluster.Node node) {
    return List.copyOf(node.machine.times).stream();
  }
}
