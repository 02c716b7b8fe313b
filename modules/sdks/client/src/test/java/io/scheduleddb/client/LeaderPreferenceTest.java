package io.scheduleddb.client;

import static io.scheduleddb.client.ScriptedNode.HANGS;
import static io.scheduleddb.client.ScriptedNode.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which of several URLs gets a request. At first, all nodes are followers. */
@Tag("extended")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeaderPreferenceTest {
  private static final String LEADS = "Scheduled-Db-Leader: true";
  private static final String FOLLOWS = "Scheduled-Db-Leader: false";
  private static final String PROBE = "GET /health/ready ";
  private static final String POLL = "POST /queues/q/leases ";
  private static final String LEASE =
      """
      {"token":"t","job_id":"a","handler":"h","attempt":1,"fence":1,"execution_id":"w",\
      "scheduled_at":"2030-01-01T00:00:00.000Z","heartbeat_timeout":"PT30S"}\
      """;

  private final AtomicBoolean hasJob = new AtomicBoolean(true);
  private final List<Node> nodes = List.of(new Node("0"), new Node("1"), new Node("2"));
  private final ScheduledDbClient client =
      ScheduledDbClient.builder(
              nodes.stream().map(node -> node.server.url()).toArray(String[]::new))
          .timeLimit(Duration.ofMinutes(1))
          .build();
  private final Node own = served();
  private final Node first;
  private final Node second;

  LeaderPreferenceTest() throws IOException {
    List<Node> others = new ArrayList<>(nodes);
    others.remove(own);
    first = others.get(0);
    second = others.get(1);
  }

  private final class Node {
    final String index;
    final ScriptedNode server;
    volatile String header = FOLLOWS;
    volatile int status = 200;
    volatile boolean isFrozen;

    Node(String index) throws IOException {
      this.index = index;
      server = new ScriptedNode(this::respond);
    }

    private String respond(ScriptedNode.Request request) {
      boolean leases = request.line().startsWith(POLL) && hasJob.getAndSet(false);
      String body =
          "{\"index\":\"%s\",\"leases\":[%s],\"results\":[{\"index\":0,\"status\":200}]}"
              .formatted(index, leases ? LEASE : "");
      return isFrozen
          ? HANGS
          : response(request.line().startsWith(PROBE) ? 200 : status, body, header);
    }

    long count(String line) {
      return server.requests().stream().filter(each -> each.line().startsWith(line)).count();
    }

    List<String> waits() {
      return server.requests().stream()
          .filter(each -> each.line().startsWith(POLL))
          .map(each -> JsonObject.parse(each.body()).string("wait").orElseThrow())
          .toList();
    }
  }

  @AfterEach
  void stopNodes() throws IOException {
    for (Node node : nodes) {
      node.server.close();
    }
  }

  @Test
  void findsTheLeaderPastAFrozenNodeWhichGetsNoRequest() {
    first.isFrozen = true;
    elect(second);
    assertStaysOn(second);
    assertEquals(
        List.of(1L, 1L, 1L), List.of(first.count(""), first.count(PROBE), second.count(PROBE)));
  }

  @Test
  void keepsRequestsThatWaitOrCannotBeRepeatedOnItsOwnNode() {
    elect(first);
    assertSame(own, served(ApiRequest.post("/jobs")));
    assertSame(own, served(ApiRequest.get("/executions", "a").parameter("wait", "5s")));
    assertSame(first, served());
  }

  @Test
  void probesEachUrlOnceIfNoneReachesTheLeader() {
    assertStaysOn(own);
    until(() -> second.count(PROBE) > 0);
    assertStaysOn(own);
    assertEquals(
        List.of(0L, 1L, 1L), List.of(own.count(PROBE), first.count(PROBE), second.count(PROBE)));
  }

  @Test
  void probesNothingWhileResponsesLackTheHeader() {
    own.header = "Scheduled-Db-Index: 1";
    first.header = LEADS;
    assertStaysOn(own);
    assertEquals(0, first.count("") + second.count(""));
  }

  @Test
  void returnsToItsOwnNodeWhenAUrlNoLongerReachesTheLeader() {
    elect(first);
    first.header = FOLLOWS;
    assertSame(first, served());
    assertStaysOn(own);
  }

  @Test
  void doesNotReturnToALeaderThatFailsRequestsButPassesItsHealthCheck() {
    elect(first);
    long before = first.count("");
    first.status = 503;
    until(() -> !served().equals(first) && second.count(PROBE) > 0);
    assertStaysOn(own);
    assertEquals(before + 1, first.count(""));
  }

  @Test
  void aWorkerPollsTheLeaderOnlyWhileItGetsJobs() {
    elect(first);
    try (Worker _ = client.worker("q").handle("h", _ -> {}).start()) {
      until(() -> nodes.stream().anyMatch(node -> node.waits().contains("PT4S")));
    }
    assertEquals(
        List.of(1L, 0L, 0L),
        List.of(first, second, own).stream()
            .map(node -> node.waits().stream().filter("PT1S"::equals).count())
            .toList());
  }

  private Node served() {
    return served(ApiRequest.get("/jobs"));
  }

  private Node served(ApiRequest request) {
    return nodes.get(Integer.parseInt(client.send(request).json().string("index").orElseThrow()));
  }

  private void elect(Node node) {
    node.header = LEADS;
    until(() -> served().equals(node));
  }

  private void assertStaysOn(Node node) {
    for (int i = 0; i < 50; i++) {
      assertSame(node, served());
    }
  }

  private static void until(BooleanSupplier condition) {
    while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
