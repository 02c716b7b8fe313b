package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.system.Containers.Container;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.receiver.Receiver;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Runs the container image as an orchestrator would. Run it with `scripts/container test`.
@EnabledIfSystemProperty(named = Containers.IMAGE, matches = ".+")
@Timeout(300)
class ContainerIT {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  private static final String FAST = "--env=SLOT_GAP=1s";
  private static final String[] CLUSTER = {
    FAST,
    "--env=DISCOVERY_STRATEGY=dns",
    "--env=DNS_NAME=" + Containers.NAME,
    "--env=BOOTSTRAP_EXPECT=3",
    "--env=CLUSTER_TOKEN=a-secret-of-tests"
  };

  /// Commands for debugging, and those that `kubectl cp` and the node itself need.
  private static final List<String> COMMANDS =
      List.of("sh", "wget", "nslookup", "tar", "sleep", "chattr", "scheduled-db");

  @Test
  void threeContainersSurviveAFailureAndTransferLeadership() throws Exception {
    try (Containers containers = new Containers()) {
      List<Container> nodes = new ArrayList<>();
      for (String name : List.of("n1", "n2", "n3")) {
        nodes.add(containers.start(name, CLUSTER));
      }
      for (Container each : nodes) {
        each.await("/health/ready", WAIT_TIMEOUT);
      }
      assertEquals(Set.of("n1", "n2", "n3"), status(nodes.getFirst()).memberNodes());
      try (Receiver receiver = new Receiver(containers.here())) {
        outlivesItsLeader(nodes, receiver);
      }
      passesTheLeadershipOn(nodes);
    }
  }

  private static void outlivesItsLeader(List<Container> nodes, Receiver receiver) throws Exception {
    Container lost = leader(nodes);
    List<Container> others = without(lost, nodes);
    create(others.getFirst(), job("before", "8s", receiver));
    lost.kill();
    create(others.getLast(), job("after", "1s", receiver));
    Await.within(WAIT_TIMEOUT)
        .until(
            "both jobs are delivered",
            () -> delivered(receiver, "before", "after"),
            others.get(0)::log);
    lost.startAgain();
    lost.await("/health/ready", WAIT_TIMEOUT);
    try (ApiClient api = lost.api()) {
      assertTrue(api.get("/jobs/after/status").body().contains("\"completed\""));
    }
  }

  private static void passesTheLeadershipOn(List<Container> nodes) throws Exception {
    Container leader = leader(nodes);
    assertEquals(0, leader.stop(WAIT_TIMEOUT), leader::log);
    // Without a leadership transfer, the election would outlast this request.
    String next = status(without(leader, nodes).getFirst()).leader();
    assertNotNull(next);
    assertNotEquals(leader.name(), next);
  }

  @Test
  void runsOneUnprivilegedProcessAndHasDebuggingCommands() throws Exception {
    try (Containers containers = new Containers()) {
      Container node = containers.start("n1", FAST);
      node.await("/health/ready", WAIT_TIMEOUT);
      assertTrue(node.exec("wget", "-qO-", "http://localhost:8080/health").contains("\"n1\""));
      assertTrue(node.exec("nslookup", Containers.NAME).contains(address(node)));
      for (String command : COMMANDS) {
        node.exec("sh", "-c", "command -v " + command);
      }
      assertEquals("65534 65534", node.exec("sh", "-c", "echo $(id -u) $(id -g)"));
      assertTrue(node.exec("cat", "/proc/1/cmdline").startsWith("/opt/scheduled-db/bin/java"));
      assertEquals("", node.exec("sh", "-c", "grep -l '^State:.Z' /proc/[0-9]*/status || true"));
      String rights = node.exec("sh", "-c", "grep -E '^(CapEff|NoNewPrivs)' /proc/1/status");
      assertEquals("CapEff:\t0000000000000000\nNoNewPrivs:\t1", rights);
    }
  }

  @Test
  void writesOnlyToItsDataDirectory() throws Exception {
    try (Containers containers = new Containers()) {
      Container readOnly = containers.start("n1", FAST);
      Container writable = containers.startWritable("n2", FAST);
      try (Receiver receiver = new Receiver(containers.here())) {
        for (Container each : List.of(readOnly, writable)) {
          each.await("/health/ready", WAIT_TIMEOUT);
          create(each, job(each.name(), "1s", receiver));
        }
        Await.within(WAIT_TIMEOUT)
            .until("both jobs are delivered", () -> delivered(receiver, "n1", "n2"), readOnly::log);
      }
      assertEquals(0, writable.stop(WAIT_TIMEOUT), writable::log);
      // Podman mounts its own files there.
      List<String> written =
          writable.changes().stream()
              .filter(each -> !each.matches("[AC] /(etc|run)(/.*)?"))
              .toList();
      assertEquals(List.of(), written);
      for (String line : readOnly.log().lines().toList()) {
        assertTrue(line.startsWith("{\"time\":"), line);
        assertFalse(line.contains("\"level\":\"error\""), line);
        assertFalse(line.contains("not synced immediately"), line);
      }
    }
  }

  private static NodeStatus status(Container node) throws Exception {
    try (ApiClient api = node.api()) {
      NodeStatus status = NodeStatus.of(api);
      assertNotNull(status, node::log);
      return status;
    }
  }

  private static Container leader(List<Container> nodes) throws Exception {
    for (Container each : nodes) {
      if (status(each).leads()) {
        return each;
      }
    }
    throw new AssertionError("nobody leads: " + nodes.getFirst().log());
  }

  private static List<Container> without(Container one, List<Container> nodes) {
    return nodes.stream().filter(each -> !each.equals(one)).toList();
  }

  private static String address(Container node) throws Exception {
    String[] addresses = node.exec("hostname", "-I").split(" ");
    return InetAddress.ofLiteral(addresses[0]).getHostAddress();
  }

  private static String job(String id, String delay, Receiver receiver) {
    return "{\"id\":\"%s\",\"delay\":\"%s\",\"webhook_url\":\"%s\"}"
        .formatted(id, delay, receiver.url("/hook"));
  }

  private static void create(Container node, String job) throws Exception {
    try (ApiClient api = node.api()) {
      ApiClient.Response response = api.post("/jobs", job);
      assertEquals(201, response.status(), response.body());
    }
  }

  private static boolean delivered(Receiver receiver, String... ids) {
    List<String> found = receiver.received().stream().map(each -> each.job()).toList();
    return found.containsAll(List.of(ids));
  }
}
