package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// All nodes share the calls of a burst, including calls that use secrets.
@Timeout(180)
class CallDelegationIT {
  private static final int JOBS = 120;
  private static final Duration SLOW = Duration.ofSeconds(2);

  @TempDir private Path folder;

  @Test
  void allNodesMakeCallsAndThoseOfAKilledNodeAreRepeated() throws Exception {
    Path key = Files.writeString(folder.resolve("secrets.key"), "0123456789abcdef".repeat(4));
    Map<String, String> settings = Map.of("SECRETS_KEY_FILE", key.toString());
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, settings);
        Receiver receiver =
            new Receiver().on("/known", Behavior.late(SLOW, Behavior.status(200)))) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      String secret = "{\"value\":\"known\"}";
      assertEquals(201, leader.api().send("PUT", "/secrets/path", secret, Map.of()).status());
      burst(leader, "a", receiver);
      Await.LONG.untilValue(
          JOBS + " jobs have completed", () -> completed(leader), it -> it == JOBS);
      assertEquals(JOBS, receiver.received().size());
      assertEquals(Set.of("n1", "n2", "n3"), callers(leader, "a"));

      CountDownLatch arrivals = new CountDownLatch(JOBS);
      CountDownLatch killed = new CountDownLatch(1);
      receiver.on("/known", Behavior.counting(arrivals, after(killed)));
      burst(leader, "b", receiver);
      assertTrue(
          arrivals.await(WAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS),
          () -> "timed out waiting for " + arrivals.getCount() + " more calls");
      helping(cluster.others(leader)).kill();
      killed.countDown();
      Await.LONG.untilValue(
          2 * JOBS + " jobs have completed", () -> completed(leader), it -> it == 2 * JOBS);
      Set<String> delivered =
          receiver.received().stream().map(Received::webhookId).collect(Collectors.toSet());
      assertEquals(2 * JOBS, delivered.size());
      assertTrue(receiver.received().size() > 2 * JOBS, "none of its calls was made again");
    }
  }

  private static Behavior after(CountDownLatch event) {
    Behavior ok = Behavior.status(200);
    return (out, closed) -> {
      event.await();
      return ok.respond(out, closed);
    };
  }

  /// Returns a follower that is currently making calls. Nodes update that count every second.
  private static ServerProcess helping(List<ServerProcess> helpers) throws Exception {
    AtomicReference<ServerProcess> found = new AtomicReference<>();
    Await.LONG.until(
        "a follower makes calls for the leader",
        () -> {
          for (ServerProcess helper : helpers) {
            if (callsForLeader(helper) > 0) {
              found.set(helper);
            }
          }
          return found.get() != null;
        });
    return found.get();
  }

  private static double callsForLeader(ServerProcess node) throws Exception {
    String metric = "scheduled_db_calls_for_leader ";
    return node.api()
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
        .sum();
  }

  private static void burst(ServerProcess node, String name, Receiver receiver) throws Exception {
    // Use a slot that is granted after all nodes have become members.
    Instant due = Instant.now().plus(ServerCluster.SLOT_GAP.multipliedBy(3));
    String jobs =
        IntStream.range(0, JOBS)
            .mapToObj(i ->
                "{\"id\":\"%s%d\",\"timestamp\":\"%s\",\"webhook_url\":\"%s{secret:path}\"}"
                    .formatted(name, i, due, receiver.url("/")))
            .collect(Collectors.joining(",", "[", "]"));
    assertTrue(node.api().post("/jobs/batch", jobs).isOk());
  }

  private static int completed(ServerProcess node) throws Exception {
    Object total = node.api().get("/jobs?status=completed&limit=1").json().get("total");
    return ((Number) total).intValue();
  }

  /// Returns the nodes that appear in the jobs' history.
  private static Set<String> callers(ServerProcess node, String name) throws Exception {
    Set<String> callers = new TreeSet<>();
    for (int i = 0; i < JOBS; i++) {
      String history = node.api().get("/jobs/" + name + i + "/executions").body();
      for (String caller : List.of("n1", "n2", "n3")) {
        if (history.contains("\"node_id\":\"" + caller + "\"")) {
          callers.add(caller);
        }
      }
    }
    return callers;
  }
}
