package io.scheduleddb.client;

import static io.scheduleddb.client.ScriptedNode.DISCONNECTS;
import static io.scheduleddb.client.ScriptedNode.HANGS;
import static io.scheduleddb.client.ScriptedNode.response;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests are retried, on which node, and when. */
@Tag("extended")
class ClientRetryTest {
  private static final String JOB = response(201, "{\"id\":\"a\"}");
  private static final String UNAVAILABLE = response(503, "{\"detail\":\"no leader\"}");
  private static final NewJob ANY = NewJob.in(Duration.ofHours(1));

  private static ScheduledDbClient client(Duration limit, String... nodes) {
    return ScheduledDbClient.builder(nodes).timeLimit(limit).build();
  }

  private static ScheduledDbClient client(String... nodes) {
    return client(Duration.ofSeconds(10), nodes);
  }

  @Test
  void retriesACreateWithTheSameKeyWhenTheResponseIsLost() throws IOException {
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, DISCONNECTS, JOB)) {
      assertEquals("a", client(node.url()).jobs().create(ANY).id());
      assertEquals(3, node.requests().size());
      assertEquals(
          1,
          node.requests().stream()
              .map(each -> each.headers().get("idempotency-key"))
              .distinct()
              .count());
    }
  }

  /** Without a key, a retried {@code delay} would schedule the job a second time. */
  @Test
  void retriesAReplacementOrAChangeWithTheSameKey() throws IOException {
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, JOB, DISCONNECTS, JOB)) {
      Jobs jobs = client(node.url()).jobs();
      jobs.replace("a", ANY);
      jobs.change("a", new JobChange().description("changed"));
      List<String> keys =
          node.requests().stream().map(each -> each.headers().get("idempotency-key")).toList();
      assertEquals(List.of(keys.get(0), keys.get(0), keys.get(2), keys.get(2)), keys);
      assertFalse(keys.get(0).equals(keys.get(2)));
    }
  }

  @Test
  void asksTheNextNodeWhenOneIsGoneOrUnavailable() throws IOException {
    try (ScriptedNode ill = new ScriptedNode(UNAVAILABLE);
        ScriptedNode well = new ScriptedNode(JOB)) {
      ScheduledDbClient client = client(ScriptedNode.closedPort(), ill.url(), well.url());
      for (int i = 0; i < 5; i++) {
        client.jobs().create(ANY);
      }
      assertEquals(5, well.requests().size());
      // The client keeps using the node that responded.
      assertTrue(ill.requests().size() <= 1, "requests: " + ill.requests().size());
    }
  }

  @Test
  void honorsARetryAfterOfMoreThanASecond() throws IOException {
    try (ScriptedNode node = new ScriptedNode(response(503, "{}", "Retry-After: 2"), JOB)) {
      long start = System.nanoTime();
      client(node.url()).jobs().create(ANY);
      assertTrue(System.nanoTime() - start >= 2_000_000_000);
    }
  }

  @Test
  void waitsUntilTheQuotaAllowsMore() throws IOException {
    try (ScriptedNode node = new ScriptedNode(limited(0), JOB);
        ScriptedNode other = new ScriptedNode(limited(0), JOB)) {
      assertEquals("a", client(node.url(), other.url()).jobs().create(ANY).id());
    }
    try (ScriptedNode node = new ScriptedNode(limited(30))) {
      Jobs jobs = client(node.url(), ScriptedNode.closedPort()).jobs();
      ApiException full = assertThrows(ApiException.class, () -> jobs.create(ANY));
      assertEquals(429, full.status());
      assertEquals("max_jobs is 2", full.detail());
      assertEquals(1, node.requests().size());
    }
  }

  private static String limited(int seconds) {
    return response(
        429,
        "{\"detail\":\"max_jobs is 2\"}",
        "Retry-After: " + seconds,
        "Content-Type: application/problem+json");
  }

  /** The request may have been applied, and applying it twice would be wrong. */
  @Test
  void doesNotRetryAnUnsafeRequestThatMayHaveArrived() throws IOException {
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS)) {
      Jobs jobs = client(node.url()).jobs();
      NoAnswerException lost =
          assertThrows(
              NoAnswerException.class,
              () -> jobs.changeAll(new JobFilter().queue("mail"), BulkAction.TRIGGER));
      assertTrue(lost.mayHaveBeenDone());
      assertEquals("POST /jobs/bulk?queue=mail HTTP/1.1", node.onlyRequest().line());
    }
  }

  @Test
  void doesNotRepeatABulkRedeliveryThatMayHaveArrived() throws IOException {
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, response(202, "{}"))) {
      Executions executions = client(node.url()).executions();
      assertThrows(NoAnswerException.class, () -> executions.redeliverAll(new ExecutionFilter()));
      assertEquals(1, node.requests().size());
    }
  }

  @Test
  void retriesPreviewsOfBulkActionsBecauseTheyAreDryRuns() throws IOException {
    String jobs = response(200, "{\"done\":2,\"refused\":0,\"refusals\":[],\"dry_run\":true}");
    String executions = response(200, "{\"taken\":3,\"left\":0,\"dry_run\":true}");
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, jobs, executions)) {
      ScheduledDbClient client = client(node.url());
      JobFilter mail = new JobFilter().queue("mail");
      assertEquals(2, client.jobs().previewChangeAll(mail, BulkAction.TRIGGER).done());
      assertEquals(3, client.executions().previewRedeliverAll(new ExecutionFilter()).done());
      assertTrue(node.requests().stream().allMatch(each -> each.line().contains("dry_run=true")));
    }
  }

  @Test
  void retriesAnyRequestThatCertainlyDidNotArrive() throws IOException {
    String done = response(200, "{\"done\":1,\"refused\":0,\"refusals\":[]}");
    try (ScriptedNode node = new ScriptedNode(done)) {
      for (int i = 0; i < 4; i++) {
        ScheduledDbClient client =
            client(ScriptedNode.closedPort(), ScriptedNode.closedPort(), node.url());
        assertEquals(
            1, client.jobs().changeAll(new JobFilter().queue("mail"), BulkAction.TRIGGER).done());
      }
    }
  }

  @Test
  void reportsTheFailureOfEachNodeAtTheTimeLimit() throws IOException {
    try (ScriptedNode ill = new ScriptedNode(UNAVAILABLE)) {
      String closedPort = ScriptedNode.closedPort();
      Jobs jobs = client(Duration.ofSeconds(2), closedPort, ill.url()).jobs();
      NoAnswerException lost = assertThrows(NoAnswerException.class, () -> jobs.get("a"));
      assertEquals(2, lost.nodes().size());
      assertTrue(
          lost.getMessage().contains(ill.url() + ": status 503, no leader"), lost.getMessage());
      assertTrue(
          lost.getMessage().contains(closedPort + ": connection refused"), lost.getMessage());
      Jobs nowhere = client(Duration.ofMillis(500), closedPort).jobs();
      assertFalse(
          assertThrows(NoAnswerException.class, () -> nowhere.create(ANY)).mayHaveBeenDone());
    }
  }

  /** The node could be suspended, or behind a network that drops all packets. */
  @Test
  void failsOverFromAHungNodeWithinTheTimeLimit() throws IOException {
    try (ScriptedNode stuck = ScriptedNode.frozen();
        ScriptedNode well = new ScriptedNode(JOB)) {
      for (int i = 0; i < 4; i++) {
        client(Duration.ofMillis(900), stuck.url(), well.url()).jobs().create(ANY);
      }
      assertEquals(4, well.requests().size());
    }
  }

  /** A NAT or a load balancer has forgotten all idle connections, but accepts new ones. */
  @Test
  void replacesSilentConnectionsToTheOnlyUrl() throws Exception {
    CountDownLatch allOpen = new CountDownLatch(5);
    Set<Thread> silent = ConcurrentHashMap.newKeySet();
    try (ScriptedNode node =
        new ScriptedNode(request -> {
          if (request.line().startsWith("GET")) {
            silent.add(Thread.currentThread());
            allOpen.countDown();
            assertDoesNotThrow(() -> allOpen.await());
            return JOB;
          }
          return silent.contains(Thread.currentThread()) ? HANGS : JOB;
        })) {
      Jobs jobs = client(node.url()).jobs();
      Stream.generate(() -> jobs.async().get("a"))
          .limit(5)
          .toList()
          .forEach(CompletableFuture::join);
      for (int i = 0; i < 3; i++) {
        jobs.create(ANY, RequestOption.timeLimit(Duration.ofMillis(1500)));
      }
      assertEquals(5 + 1 + 3, node.requests().size());
    }
  }

  @Test
  void doesNotCutTheApplicationsOwnLongPollShort() throws IOException {
    try (ScriptedNode node = new ScriptedNode(HANGS, JOB)) {
      ApiRequest poll =
          ApiRequest.get("/jobs", "a").parameter("wait", "1s").timeLimit(Duration.ofMillis(300));
      assertThrows(NoAnswerException.class, () -> client(node.url()).send(poll));
      assertTrue(node.requests().size() <= 1, "requests: " + node.requests());
    }
  }

  @Test
  void repeatsASilentWaitForAnExecution() throws IOException {
    try (ScriptedNode node =
        new ScriptedNode(HANGS, response(200, "{\"outcome\":\"completed\"}"))) {
      Executions executions = client(Duration.ofSeconds(2), node.url()).executions();
      assertEquals(
          Outcome.COMPLETED, executions.await("a", "a@0", Duration.ZERO).outcome().orElseThrow());
    }
  }

  /** A TCP load balancer without a backend accepts connections, and closes or resets them. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retriesATlsHandshakeThatWasClosed(boolean resets) throws Exception {
    try (ServerSocket balancer = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      balancer.setSoTimeout(10_000);
      var created =
          client("https://127.0.0.1:" + balancer.getLocalPort()).jobs().async().create(ANY);
      for (int i = 0; i < 3; i++) {
        try (Socket connection = balancer.accept()) {
          assertTrue(connection.getInputStream().read(new byte[16_384]) > 0);
          connection.setSoLinger(resets, 0);
        }
      }
      assertTrue(created.cancel(true));
    }
  }

  @Test
  @Timeout(20)
  void needsNoThreadOfTheCommonPool() throws Exception {
    CountDownLatch finish = new CountDownLatch(1);
    for (int i = 0; i <= ForkJoinPool.getCommonPoolParallelism(); i++) {
      ForkJoinPool.commonPool()
          .execute(ForkJoinTask.adapt(() -> finish.await(1, TimeUnit.MINUTES)));
    }
    try (ScriptedNode node = new ScriptedNode(UNAVAILABLE, JOB);
        ScriptedNode stuck = new ScriptedNode(HANGS)) {
      Jobs jobs = ScheduledDbClient.builder(node.url()).combineCreates(false).build().jobs();
      NewJob keyed = NewJob.now().concurrencyKey("k");
      var first =
          jobs.async().create(keyed).thenRun(() -> assertDoesNotThrow(() -> finish.await()));
      var second = jobs.async().create(keyed);
      assertEquals("a", jobs.create(keyed).id());
      assertEquals("a", second.get().id());
      assertFalse(first.isDone());
      Jobs silent = client(Duration.ofMillis(200), stuck.url()).jobs();
      assertThrows(NoAnswerException.class, () -> silent.create(ANY));
    } finally {
      finish.countDown();
    }
  }

  @Test
  void timesOutWhenAResponseNeverEnds() throws IOException {
    try (ScriptedNode node = new ScriptedNode("HTTP/1.1 200 x\r\nContent-Length: 9\r\n\r\n{")) {
      Jobs jobs = client(Duration.ofMillis(200), node.url()).jobs();
      long start = System.nanoTime();
      assertThrows(NoAnswerException.class, () -> jobs.get("a"));
      assertTrue(System.nanoTime() - start < 5_000_000_000L);
    }
  }

  @Test
  void countsADeleteByAnEarlierAttempt() throws IOException {
    String missing = response(404, "{\"detail\":\"there is no job\"}");
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, missing, missing)) {
      Jobs jobs = client(node.url()).jobs();
      assertTrue(jobs.delete("a"));
      assertFalse(jobs.delete("a"));
    }
  }

  @Test
  void flagsARejectionThatMayFollowASuccess() throws IOException {
    String over = response(409, "{\"detail\":\"job \\\"a\\\" is cancelled already\"}");
    try (ScriptedNode node = new ScriptedNode(DISCONNECTS, over, over)) {
      Jobs jobs = client(node.url()).jobs();
      assertTrue(assertThrows(ApiException.class, () -> jobs.cancel("a")).mayHaveBeenDone());
      assertFalse(assertThrows(ApiException.class, () -> jobs.cancel("a")).mayHaveBeenDone());
    }
  }

  /** Status 503 for an item of a batch means that its result is unknown. */
  @Test
  void sendsABatchAgainUntilEveryJobIsKnown() throws IOException {
    String half =
        response(
            200,
            "{\"results\":[{\"index\":0,\"status\":201},{\"index\":1,\"status\":503}],\"created\":1}");
    String all =
        response(
            200,
            "{\"results\":[{\"index\":0,\"status\":200},{\"index\":1,\"status\":201}],\"created\":1}");
    try (ScriptedNode node = new ScriptedNode(half, all)) {
      assertEquals(List.of(), client(node.url()).jobs().createAll(List.of(ANY, ANY)).refusals());
      assertEquals(
          node.requests().get(0).headers().get("idempotency-key"),
          node.requests().get(1).headers().get("idempotency-key"));
    }
  }

  @Test
  void keepsFewConnectionsForManyRequests() throws IOException {
    try (ScriptedNode node = new ScriptedNode(JOB)) {
      AsyncJobs jobs = client(Duration.ofMinutes(1), node.url()).jobs().async();
      List<CompletableFuture<Job>> all = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        all.add(jobs.replace("a", ANY));
      }
      all.forEach(CompletableFuture::join);
      assertEquals(300, node.requests().size());
      assertTrue(node.connections() <= 64, "connections: " + node.connections());
    }
  }

  /** With 64 requests in flight, the others time out while they wait for a permit. */
  @Test
  void queuedRequestsRespectTheTimeLimit() throws IOException {
    try (ScriptedNode node = new ScriptedNode(HANGS)) {
      AsyncJobs jobs = client(Duration.ofMillis(500), node.url()).jobs().async();
      List<CompletableFuture<Job>> all = new ArrayList<>();
      for (int i = 0; i < 1000; i++) {
        all.add(jobs.create(ANY));
      }
      for (CompletableFuture<Job> each : all) {
        Throwable thrown = assertThrows(CompletionException.class, each::join).getCause();
        assertTrue(thrown instanceof NoAnswerException, () -> "" + thrown);
      }
      assertTrue(node.requests().size() < 1000, "requests: " + node.requests().size());
    }
  }
}
