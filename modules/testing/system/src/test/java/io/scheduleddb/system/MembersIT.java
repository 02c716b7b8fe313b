package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Membership changes only through explicit operations.
@Timeout(1800)
class MembersIT {
  @TempDir private Path folder;

  @Test
  void growsAndShrinksUnderLoadWhileALeaderDies() throws Exception {
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      cluster.form(WAIT_TIMEOUT);
      try (Trial trial = Clusters.trial(cluster)) {
        for (int i = 0; i < 2; i++) {
          cluster.add(Map.of()).start();
        }
        cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
        awaitVoters(cluster, 5);
        trial.open(cluster.node(4));
        trial.open(cluster.node(5));
        ServerProcess leader = trial.harmLeader(Fault.Kind.KILL, node -> node::kill);
        cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader));
        leader.start();
        cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
        for (int number = 5; number > 3; number--) {
          trial.shut(cluster.node(number));
          remove(cluster, number);
          awaitVoters(cluster, 3);
        }
        Clusters.assertGuaranteesHeld(trial);
      }
    }
  }

  private static void awaitVoters(ServerCluster cluster, int count) throws Exception {
    Await.within(WAIT_TIMEOUT)
        .until(
            "there are " + count + " voters",
            () -> {
              NodeStatus status = NodeStatus.of(cluster.node(1).api());
              return status != null
                  && status.members().stream().filter(it -> !it.role().equals("listener")).count()
                      == count;
            },
            cluster::describe);
  }

  /// Removes the last node through the first.
  private static void remove(ServerCluster cluster, int number) throws Exception {
    ServerProcess leaving = cluster.node(number);
    Response response = new Operator(cluster.node(1).api()).remove(leaving.node());
    assertEquals(204, response.status(), response.body());
    cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes().subList(0, number - 1));
    Await.within(WAIT_TIMEOUT)
        .until(
            "the node reports its removal",
            () ->
                leaving.isUnready() && leaving.api().get("/health").body().contains("was removed"),
            cluster::describe);
    leaving.kill();
  }

  @Test
  void readmitsANodeWithAnEmptyDiskUnderANewId() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      Clusters.create(leader, "before");
      ServerProcess wiped = cluster.others(leader).getFirst();
      String old = peer(leader, wiped);
      wiped.kill();
      wiped.wipe();
      Clusters.create(leader, "meanwhile");
      wiped.start();
      cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
      assertNotEquals(old, peer(leader, wiped));
      Clusters.create(wiped, "after");
      // A member can briefly lack other nodes' writes, unless the request waits for their index.
      long index = Clusters.create(leader, "elsewhere").index();
      Map<String, String> upTo = Map.of("Scheduled-Db-Index", Long.toString(index));
      for (String job : List.of("before", "meanwhile", "after", "elsewhere")) {
        String local = "/jobs/" + job + "?consistency=local";
        assertEquals(200, wiped.api().send("GET", local, "", upTo).status(), job);
      }
      assertEquals(
          1, new Operator(wiped.api()).contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    }
  }

  private static String peer(ServerProcess asked, ServerProcess of) throws Exception {
    return member(asked, of).peer();
  }

  private static NodeStatus.Member member(ServerProcess asked, ServerProcess of) throws Exception {
    return Objects.requireNonNull(NodeStatus.of(asked.api())).members().stream()
        .filter(member -> member.node().equals(of.node()))
        .findFirst()
        .orElseThrow();
  }

  /// Discovery loses nodes on every member, including the leader, and one undiscovered node also
  /// stops responding. This outlasts every removal timeout: a node counts as silent after 3 s and
  /// as gone after 10 s.
  @Test
  void removesNoMemberWhenDiscoveryLosesNodes() throws Exception {
    Duration length = Duration.ofSeconds(Clusters.soak("discovery.seconds", 12));
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      cluster.form(WAIT_TIMEOUT);
      String first = cluster.node(1).place().httpAddress();
      restart(cluster, cluster.node(1).set("PEERS", first));
      restart(cluster, cluster.node(2).set("PEERS", "nobody.invalid:8080"));
      restart(cluster, cluster.node(3).set("PEERS", first));
      Await.pause(length);
      assertAllAreMembers(cluster);
      ServerProcess silent = cluster.node(3);
      silent.kill();
      Await.pause(length);
      assertAllAreMembers(cluster);
      silent.start();
      cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
      assertAllAreMembers(cluster);
    }
  }

  private static void assertAllAreMembers(ServerCluster cluster) throws Exception {
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.running());
    for (ServerProcess node : cluster.running()) {
      NodeStatus status = Objects.requireNonNull(NodeStatus.of(node.api()), cluster::describe);
      assertEquals(Set.of("n1", "n2", "n3"), status.memberNodes(), node.node());
    }
  }

  private static void restart(ServerCluster cluster, ServerProcess node) throws Exception {
    assertEquals(0, node.terminate(WAIT_TIMEOUT));
    node.start();
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
  }
}
