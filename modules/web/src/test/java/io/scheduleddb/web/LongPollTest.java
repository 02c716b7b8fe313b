package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.web.body.MemoryPool;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests polls that wait for work.
@Tag("extended")
final class LongPollTest {
  private static final String POLL = "/queues/q/leases";
  private static final String BODY = "{\"handlers\":[\"h\"],\"wait\":\"50s\"}";
  private static final String EMPTY = "{\"leases\":[]}";
  private static final String JOB = "{\"timestamp\":1,\"queue\":\"q\",\"handler\":\"h\"}";

  /// Allows 8 long polls, and 4 for one tenant.
  private final RunningServer server = RunningServer.withRequests(4);

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  private static String request(String path, String body) {
    return "POST %s HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(path, body.length(), body);
  }

  /// Sends a poll, and returns once it is waiting.
  private Socket waiting(String path, String body) throws Exception {
    int before = longPolls();
    Socket socket = RawHttp.connect(server.rest.port());
    sockets.add(socket);
    RawHttp.send(socket, request(path, body));
    awaitLongPolls(before + 1);
    return socket;
  }

  private int longPolls() {
    return (int) Scrape.of(server).value("scheduled_db_long_polls");
  }

  private void awaitLongPolls(int count) throws Exception {
    Await.within(Duration.ofSeconds(20))
        .untilValue(count + " long polls are open", () -> longPolls(), it -> it == count);
  }

  private static String body(Socket socket) throws Exception {
    String head = RawHttp.head(socket);
    assertTrue(head.startsWith("HTTP/1.1 200"), head);
    int length = Integer.parseInt(head.replaceFirst("(?s).*Content-Length: (\\d+).*", "$1"));
    return new String(socket.getInputStream().readNBytes(length), StandardCharsets.UTF_8).strip();
  }

  @Test
  void getsAJobAndKeepsItsConnection() throws Exception {
    Socket socket = waiting(POLL, BODY);
    server.create(JOB);
    assertTrue(body(socket).contains("\"token\""));
    RawHttp.send(socket, request(POLL, BODY.replace("50s", "50ms")));
    assertEquals(EMPTY, body(socket));
    RawHttp.send(socket, "GET /jobs HTTP/1.1\r\nHost: h\r\n\r\n");
    assertTrue(body(socket).contains("\"total\":1"));
  }

  @Test
  void aWaitingPollIsLeasedInTheEntryThatCreatesItsJob() throws Exception {
    server.create(JOB);
    assertTrue(server.post(POLL, BODY).body().contains("\"token\""));
    Socket other = waiting(POLL, BODY.replace("\"h\"", "\"other\""));
    Socket socket = waiting(POLL, BODY);
    server.scheduler.settle();
    long entry = server.scheduler.logIndex() + 1;
    server.create(JOB.replace("\"timestamp\":1", "\"delay\":\"0s\""));
    assertTrue(body(socket).contains("\"fence\":" + entry + ","));
    assertEquals(0, other.getInputStream().available());
    try (MemoryPool.Part all = server.rest.memory().working().part()) {
      Await.within(Duration.ofSeconds(20))
          .untilValue(
              "all memory is free",
              () -> all.tryReserve(Runtime.getRuntime().maxMemory()),
              it -> it);
    }
  }

  @Test
  void aRetryGoesToAnotherWaitingWorker() throws Exception {
    failOnce();
    Socket broken = waiting(POLL, pollOf("broken"));
    Socket healthy = waiting(POLL, pollOf("healthy"));
    server.scheduler.advance(Duration.ofSeconds(2));
    assertTrue(body(healthy).contains("\"attempt\":2"));
    assertEquals(0, broken.getInputStream().available());
  }

  @ParameterizedTest
  @ValueSource(strings = {"healthy", "broken"})
  void aRetryIsBrieflyLeftToAnotherWorkerThatWaitsOnAnotherNode(String remote) throws Exception {
    WaitingWorkers there = new WaitingWorkers();
    WorkerDirectory member = new WorkerDirectory(new RecentWorkers(), there);
    server.rest.connect(
        (PeerLink)
            Proxy.newProxyInstance(
                PeerLink.class.getClassLoader(),
                new Class<?>[] {PeerLink.class},
                (_, _, arguments) ->
                    CompletableFuture.completedFuture(
                        member.respond((byte[]) arguments[2], Instant.EPOCH))));
    failOnce();
    server.scheduler.advance(Duration.ofSeconds(2));
    try (var _ = there.add(new LeaseRequest("q", List.of("h"), remote, 1, null))) {
      int before = server.spy.invocations("passOnRetry").size();
      // No other worker takes it, so this poll does after all.
      assertTrue(server.post(POLL, pollOf("broken")).body().contains("\"attempt\":2"));
      int looks = server.spy.invocations("passOnRetry").size() - before;
      assertEquals(remote.equals("healthy"), looks > 1);
    }
  }

  private static String pollOf(String worker) {
    return BODY.replace("}", ",\"worker\":\"" + worker + "\"}");
  }

  private void failOnce() {
    server.create(JOB.replace("}", ",\"retry\":{\"initial_backoff\":\"1s\",\"jitter\":\"none\"}}"));
    String leases = server.post(POLL, pollOf("broken")).body();
    String token = leases.replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1");
    assertEquals(200, server.post("/leases/" + token + "/fail", "{\"error\":\"x\"}").statusCode());
  }

  @Test
  void aWaitingPollIsNotLeasedBeforeItHasMemory() throws Exception {
    server.create(JOB);
    assertTrue(server.post(POLL, BODY).body().contains("\"token\""));
    Socket socket = waiting(POLL, BODY);
    try (MemoryPool.Part all = server.rest.memory().working().part()) {
      all.reserve(Runtime.getRuntime().maxMemory());
      server.create(JOB.replace("\"timestamp\":1", "\"delay\":\"0s\""));
      assertEquals(1, server.scheduler.services().leases().leasesOf("q").leased());
    }
    assertTrue(body(socket).contains("\"attempt\":1"));
  }

  @Test
  void aRepeatGetsTheLeasesOfAChosenPollThatWereNotCommittedYet() throws Exception {
    CompletableFuture<Boolean> awaited = new CompletableFuture<>();
    CompletableFuture<Boolean> committed = new CompletableFuture<>();
    choosePolls(() -> {
      awaited.complete(true);
      committed.join();
    });
    String poll = BODY.replace("}", ",\"request_id\":\"r\"}");
    Socket original = waiting(POLL, poll);
    Socket repeat = RawHttp.connect(server.rest.port());
    sockets.add(repeat);
    RawHttp.send(repeat, request(POLL, poll.replace("50s", "0s")));
    awaited.join();
    server.create(JOB);
    committed.complete(true);
    String leases = body(original);
    assertTrue(leases.contains("\"token\""), leases);
    assertEquals(leases, body(repeat));
  }

  @Test
  void aChosenPollReturnsItsLeasesAlthoughItsWaitFails() throws Exception {
    server.create(JOB);
    choosePolls(() -> {});
    server.spy.fail("hasWork", new ProblemException(Problem.Kind.UNAVAILABLE, "no leader"));
    assertTrue(server.post(POLL, BODY).body().contains("\"attempt\":1"));
  }

  @Test
  void aNodeThatHasLostItsLeaderRefusesPollsAndClosesTheirConnections() throws Exception {
    Socket waiting = waiting(POLL, BODY);
    server.replicator.loseLeader();
    String ended = new String(waiting.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(ended.contains("this node has no leader"), ended);
    server.spy.fail("hasWork", new ProblemException(Problem.Kind.UNAVAILABLE, "no leader"));
    for (String response :
        List.of(ended, RawHttp.exchange(server.rest.port(), request(POLL, BODY)))) {
      assertTrue(response.startsWith("HTTP/1.1 503"), response);
      assertTrue(response.contains("Connection: close"), response);
    }
  }

  /// Treats every waiting poll as chosen, with an entry that is applied after `commit` has run.
  private void choosePolls(Runnable commit) {
    server.spy.intercept(
        "standBy",
        call ->
            new StandbyPoll() {
              @Override
              public CompletableFuture<?> signal() {
                return new CompletableFuture<>();
              }

              @Override
              public boolean withdraw() {
                return false;
              }

              @Override
              public List<GrantedLease> leases() {
                commit.run();
                return server
                    .scheduler
                    .services()
                    .leases()
                    .lease(call.argument(LeaseRequest.class));
              }

              @Override
              public void close() {}
            });
  }

  @Test
  void idlePollsWriteNothingAndTakeNoRequestSlots() throws Exception {
    server.scheduler.services().namespaces().put(new NamespaceName("busy"), Quota.NONE);
    long index = server.scheduler.logIndex();
    for (int i = 0; i < 4; i++) {
      waiting("/namespaces/busy" + POLL, BODY);
    }
    var beyondShare = server.post("/namespaces/busy" + POLL, BODY);
    assertEquals(503, beyondShare.statusCode());
    assertTrue(beyondShare.body().contains("long polls for this namespace"), beyondShare.body());
    assertEquals("close", beyondShare.headers().firstValue("Connection").orElse(""));
    for (int i = 0; i < 3; i++) {
      waiting(POLL, BODY);
    }
    String handlers = IntStream.range(0, 100).mapToObj(i -> "h" + i).toList().toString();
    String large = BODY.replace("[\"h\"]", handlers.replaceAll("\\w+", "\"$0\""));
    assertEquals(503, server.post(POLL, large).statusCode(), "a large poll needs more room");
    waiting(POLL, BODY);
    assertEquals(503, server.post(POLL, BODY).statusCode());
    assertEquals(200, server.get("/namespaces/busy/jobs").statusCode());
    assertEquals(index, server.scheduler.logIndex());
  }

  @Test
  void aBacklogReachesEveryWaitingPoll() throws Exception {
    server.post("/queues/q/pause", "");
    for (int i = 0; i < 5; i++) {
      server.create(JOB);
      waiting(POLL, BODY);
    }
    server.post("/queues/q/resume", "");
    for (Socket socket : sockets) {
      assertTrue(body(socket).contains("\"token\""));
    }
  }

  @Test
  void aDisconnectedPollGetsNoLease() throws Exception {
    waiting(POLL, BODY).close();
    awaitLongPolls(0);
    server.create(JOB);
    assertTrue(server.post(POLL, BODY).body().contains("\"attempt\":1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"}", ",\"request_id\":\"r\"}"})
  void aPollThatClosedWhileTheNodeStalledGetsNoLease(String ending) throws Exception {
    server.create(JOB);
    server.scheduler.settle();
    long index = server.scheduler.logIndex();
    Socket socket = RawHttp.connect(server.rest.port());
    sockets.add(socket);
    try (var _ = server.scheduler.rows.stall()) {
      // A poll starts before it reads the store, so another request holds it up until the close.
      RawHttp.send(socket, "GET /jobs HTTP/1.1\r\nHost: h\r\n\r\n");
      RawHttp.send(socket, request(POLL, BODY.replace("}", ending)));
      socket.shutdownOutput();
    }
    assertTrue(body(socket).contains("\"total\":1"));
    assertEquals(EMPTY, body(socket));
    assertEquals(index, server.scheduler.logIndex());
    assertTrue(server.post(POLL, BODY).body().contains("\"attempt\":1"));
  }

  @Test
  void aRepeatedPollEndsTheOneThatIsWaiting() throws Exception {
    String body = BODY.replace("}", ",\"request_id\":\"r\"}");
    Socket socket = waiting(POLL, body);
    assertEquals(EMPTY, server.post(POLL, body.replace("50s", "0s")).body());
    assertEquals(EMPTY, body(socket));
  }

  @Test
  void aStoppingNodeEndsItsPollsAndRejectsNewOnes() throws Exception {
    Socket socket = waiting(POLL, BODY);
    server.stopping();
    assertEquals(EMPTY, body(socket));
    assertEquals(503, server.post(POLL, BODY).statusCode());
  }

  @Test
  void callersThatWaitForResultsLeaveRoomForAWorker() throws Exception {
    server.scheduler.services().namespaces().put(new NamespaceName("team"), Quota.NONE);
    server.post(
        "/namespaces/team/jobs",
        "{\"id\":\"a\",\"timestamp\":\"2100-01-01T00:00:00Z\",\"queue\":\"q\",\"handler\":\"h\"}");
    String result = "/namespaces/team/jobs/a/executions/2100-01-01T00:00:00Z?wait=30s";
    for (int i = 1; i <= 3; i++) {
      Socket socket = RawHttp.connect(server.rest.port());
      sockets.add(socket);
      RawHttp.send(socket, "GET " + result + " HTTP/1.1\r\nHost: h\r\n\r\n");
      awaitLongPolls(i);
    }
    String refusal = server.get(result).body();
    assertTrue(refusal.contains("too many waits for results for this namespace"), refusal);
    waiting("/namespaces/team" + POLL, BODY);
    assertEquals(4, longPolls());
  }

  @Test
  void slowReportsWithoutAKeyUseUpNeitherTheNodeNorATeamsShare() throws Exception {
    server.scheduler.services().namespaces().put(new NamespaceName("team"), Quota.NONE);
    for (int i = 0; i < 2; i++) {
      Socket socket = RawHttp.connect(server.rest.port());
      sockets.add(socket);
      String head = request("/namespaces/team/leases/batch", "{}").replace("{}", "");
      RawHttp.send(socket, head.replace("Host: h", "Host: h\r\nExpect: 100-continue"));
      assertTrue(RawHttp.head(socket).startsWith("HTTP/1.1 100"));
    }
    assertEquals(503, server.post("/leases/forged/heartbeat", "{}").statusCode());
    assertEquals(200, server.get("/namespaces/team/jobs").statusCode());
  }
}
