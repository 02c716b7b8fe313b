package io.scheduleddb.sdk.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kills, freezes and partitions the leader and a follower of three nodes behind one address, while
/// an application in each language uses that address. Each fault begins once their busy connections
/// have collected at the leader. `scripts/soak service` runs it.
@Timeout(3600)
class ServiceFailoverSoak {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_IDLE = Duration.ofSeconds(8);

  /// Longer than the Service needs to notice a fault.
  private static final Duration FAULT_LENGTH = Duration.ofSeconds(15);

  private final List<Application> applications = new ArrayList<>();

  @TempDir private Path folder;

  private enum Fault {
    KILL,
    FREEZE,
    PARTITION
  }

  @AfterEach
  void stop() {
    applications.forEach(Application::close);
  }

  @Test
  void noEnqueueThrowsNoWorkerIdlesAndNoCancelledCallStarts() throws Exception {
    assertNull(NamespaceNetwork.missing());
    Path image = Path.of(System.getProperty(ServerProcess.IMAGE));
    // The test cluster would otherwise replace these defaults.
    Map<String, String> defaults = Map.of("SLOT_GAP", "10s", "SCHEDULED_DB_JVM_OPTIONS", "");
    var options = new ServerCluster.Options(image, folder, defaults);
    try (ServerCluster cluster = new ServerCluster(options, NamespaceNetwork.open(), 3);
        Receiver receiver = new Receiver(cluster.network().here())) {
      cluster.form(TIMEOUT);
      try (ServiceProxy service = new ServiceProxy(cluster.nodes())) {
        for (String language : List.of("java", "python", "typescript")) {
          Application application = new Application(language, folder, service.url());
          applications.add(application);
          Await.LONG.until(language + " runs a job", () -> !application.events("ran").isEmpty());
        }
        for (int round = 0; round < Integer.getInteger("soak.rounds", 1); round++) {
          for (Fault fault : Fault.values()) {
            for (String role : List.of("leader", "follower")) {
              String name = "%s-%s-%d".formatted(fault, role, round);
              ServerProcess leader = cluster.awaitAgreed(TIMEOUT, cluster.nodes());
              ServerProcess victim =
                  role.equals("leader") ? leader : cluster.others(leader).get(round % 2);
              Await.LONG.untilEquals(
                  "the nodes that get writes",
                  Set.of(leader.place()),
                  () -> service.writtenWithin(Duration.ofSeconds(2)));
              Instant start = Instant.now().plusSeconds(3);
              var calls = new CancelledCalls(name, receiver, start, leader.api());
              Await.pause(Duration.between(Instant.now(), start));
              inject(fault, victim, cluster);
              // A healthy node applies the requests as soon as there is a new leader.
              calls.stop(ScheduledDbClient.of(cluster.others(victim).getFirst().url()));
              Await.pause(Duration.between(Instant.now(), start.plus(FAULT_LENGTH)));
              heal(fault, victim, cluster);
              cluster.awaitAgreed(TIMEOUT, cluster.nodes());
              Await.LONG.untilEquals("the ready nodes", 3, service::readyNodes);
              calls.assertNoneStartedAfterItsResponse();
              assertApplicationsKeptWorking(name, start);
            }
          }
        }
        assertEachJobRanOnce();
      }
    }
  }

  private static void inject(Fault fault, ServerProcess node, ServerCluster cluster)
      throws InterruptedException {
    switch (fault) {
      case KILL -> node.kill();
      case FREEZE -> node.pause();
      case PARTITION -> ((NamespaceNetwork) cluster.network()).isolate(node.node());
    }
  }

  private static void heal(Fault fault, ServerProcess node, ServerCluster cluster) {
    switch (fault) {
      case KILL -> node.start();
      case FREEZE -> node.resume();
      case PARTITION -> ((NamespaceNetwork) cluster.network()).heal(node.node());
    }
  }

  private void assertApplicationsKeptWorking(String fault, Instant start) throws Exception {
    for (Application application : applications) {
      Duration idle = application.longestIdleSince(start);
      String result =
          "service: %s: the %s worker idled for %d ms"
              .formatted(fault, application.language, idle.toMillis());
      System.out.println(result);
      assertEquals(List.of(), application.events("threw"), application.language + " in " + fault);
      assertTrue(idle.compareTo(MAX_IDLE) <= 0, result);
    }
  }

  private void assertEachJobRanOnce() throws Exception {
    for (Application application : applications) {
      List<String> enqueued = ids(application, "enqueued");
      Await.LONG.until("all jobs have run", () -> ids(application, "ran").containsAll(enqueued));
      assertEquals(enqueued, ids(application, "ran").stream().filter(enqueued::contains).toList());
    }
  }

  private static List<String> ids(Application application, String event) throws Exception {
    return application.events(event).stream().map(Application.Event::detail).sorted().toList();
  }
}
