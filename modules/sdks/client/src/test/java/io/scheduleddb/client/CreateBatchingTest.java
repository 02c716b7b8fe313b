package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScriptedNode.Request;
import io.scheduleddb.client.json.JsonWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how concurrent creates are combined. Two hanging requests make later calls wait. */
@Timeout(30)
class CreateBatchingTest {
  private static final int CALLS = 200;

  private final List<CompletableFuture<Job>> hanging = new ArrayList<>();
  private ScriptedNode node;

  @AfterEach
  void stop() throws Exception {
    hanging.forEach(each -> each.cancel(true));
    node.close();
  }

  private AsyncJobs busyClient(Function<Request, String> batches) throws Exception {
    node = new ScriptedNode(request -> isBatch(request) ? batches.apply(request) : single(request));
    AsyncJobs jobs =
        ScheduledDbClient.builder(node.url())
            .timeLimit(Duration.ofMinutes(1))
            .build()
            .jobs()
            .async();
    hanging.add(jobs.create(job("hangs")));
    hanging.add(jobs.create(job("hangs")));
    return jobs;
  }

  private static NewJob job(String id) {
    return NewJob.in(Duration.ZERO).id(id);
  }

  private static boolean isBatch(Request request) {
    return request.line().startsWith("POST /jobs/batch?separate=true ");
  }

  private static String single(Request request) {
    if (request.body().contains("hangs")) {
      return ScriptedNode.HANGS;
    }
    return request.body().contains("\"id\":\"taken")
        ? ScriptedNode.response(409, "{\"detail\":\"the ID is taken\"}")
        : ScriptedNode.response(201, request.body());
  }

  private static List<JsonObject> elements(Request batch) {
    return batch.body().lines().map(JsonObject::parse).toList();
  }

  private static String results(Request batch) {
    List<Map<String, ?>> results = new ArrayList<>();
    for (JsonObject element : elements(batch)) {
      results.add(
          element.toString().contains("\"id\":\"taken")
              ? Map.of("status", 409)
              : Map.of("status", 201, "job", element.value("job")));
    }
    return ScriptedNode.response(200, JsonWriter.write(Map.of("results", results)));
  }

  private static List<CompletableFuture<Job>> createAll(AsyncJobs jobs, String prefix) {
    // The one instance is changed after each call, as callers may do.
    NewJob job = job("none");
    return IntStream.range(0, CALLS)
        .mapToObj(i -> jobs.create(job.id(prefix + i), RequestOption.idempotencyKey("key-" + i)))
        .toList();
  }

  private static void assertOwnResults(List<CompletableFuture<Job>> results) {
    for (int i = 0; i < CALLS; i++) {
      assertEquals("j" + i, results.get(i).join().id());
    }
  }

  private List<Request> batches() {
    return node.requests().stream().filter(CreateBatchingTest::isBatch).toList();
  }

  @Test
  void createsWithOneKeyStayInOrderWhenTheyAreResentSingly() throws Exception {
    AsyncJobs jobs = busyClient(_ -> ScriptedNode.response(400, "{}"));
    CompletableFuture<Job> first = jobs.create(job("hangs").concurrencyKey("k"));
    List<String> ids = IntStream.range(0, 40).mapToObj(i -> "j" + i).toList();
    List<CompletableFuture<Job>> results =
        ids.stream().map(id -> jobs.create(job(id).concurrencyKey("k"))).toList();
    assertEquals("other", jobs.create(job("other").concurrencyKey("free")).join().id());
    first.cancel(true);
    results.forEach(CompletableFuture::join);
    assertEquals(
        ids,
        node.requests().stream()
            .filter(each -> !isBatch(each))
            .map(each -> JsonObject.parse(each.body()).value("id"))
            .filter(ids::contains)
            .toList());
  }

  @Test
  void theTimeLimitsOfOneKeyDoNotAddUpDuringAnOutage() throws Exception {
    node = new ScriptedNode(ScriptedNode.HANGS);
    AsyncJobs jobs =
        ScheduledDbClient.builder(node.url())
            .timeLimit(Duration.ofMillis(300))
            .build()
            .jobs()
            .async();
    List<CompletableFuture<Job>> results =
        IntStream.range(0, CALLS)
            .mapToObj(_ -> jobs.replace("a", job("a").concurrencyKey("k")))
            .toList();
    results.forEach(each -> assertThrows(NoAnswerException.class, () -> Requests.await(each)));
    assertTrue(node.requests().size() < CALLS / 2);
  }

  @Test
  void callsThatDoNotOverlapAreSentAlone() throws Exception {
    node = new ScriptedNode(CreateBatchingTest::single);
    Jobs jobs = ScheduledDbClient.of(node.url()).jobs();
    IntStream.range(0, 5).forEach(i -> jobs.create(job("j" + i)));
    assertEquals(5, node.requests().size());
    assertEquals(List.of(), batches());
  }

  @Test
  void concurrentCallsShareRequestsAndKeepTheirResultsAndKeys() throws Exception {
    assertOwnResults(createAll(busyClient(CreateBatchingTest::results), "j"));
    assertTrue(node.requests().size() < CALLS, "requests: " + node.requests().size());
    for (JsonObject element : elements(batches().get(0))) {
      String id = element.object("job").orElseThrow().string("id").orElseThrow();
      assertEquals("key-" + id.substring(1), element.value("idempotency_key"));
    }
  }

  @Test
  void aRejectedCallGetsTheErrorOfASingleRequest() throws Exception {
    AsyncJobs jobs = busyClient(CreateBatchingTest::results);
    List<CompletableFuture<Job>> taken = createAll(jobs, "taken");
    assertOwnResults(createAll(jobs, "j"));
    for (CompletableFuture<Job> each : taken) {
      Throwable cause = assertThrows(CompletionException.class, each::join).getCause();
      assertEquals(
          "409: the ID is taken", assertInstanceOf(ApiException.class, cause).getMessage());
    }
  }

  @Test
  @Tag("extended")
  void aServerThatRejectsBatchesGetsSingleRequestsWithTheSameKeys() throws Exception {
    AsyncJobs jobs = busyClient(_ -> ScriptedNode.response(400, "{\"detail\":\"unknown\"}"));
    assertOwnResults(createAll(jobs, "j"));
    int rejected = batches().size();
    assertOwnResults(createAll(jobs, "j"));
    assertTrue(rejected > 0);
    assertEquals(rejected, batches().size());
    assertEquals(
        2,
        node.requests().stream()
            .filter(each -> "key-150".equals(each.headers().get("idempotency-key")))
            .count());
  }

  @Test
  void aCallWithOtherOptionsIsNotCombined() throws Exception {
    AsyncJobs jobs = busyClient(CreateBatchingTest::results);
    IntStream.range(0, 20)
        .mapToObj(i -> jobs.create(job("j" + i), request -> request.header("traceparent", "t")))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(List.of(), batches());
  }

  @Test
  void aBlockingCallbackDoesNotDelayTheOtherCallsOfItsBatch() throws Exception {
    CompletableFuture<Void> registered = new CompletableFuture<>();
    List<CompletableFuture<Job>> results =
        createAll(busyClient(batch -> registered.thenApply(_ -> results(batch)).join()), "j");
    CompletableFuture<Job> last = results.get(CALLS / 2).thenApply(_ -> results.getLast().join());
    registered.complete(null);
    assertEquals("j" + (CALLS - 1), last.join().id());
  }

  @Test
  void anEnqueueIsRetriedWithTheSameIdAndNoKey() throws Exception {
    node =
        new ScriptedNode(request ->
            node.requests().size() < 2 ? ScriptedNode.response(503, "{}") : single(request));
    String id = ScheduledDbClient.of(node.url()).jobs().enqueue(NewJob.now()).id();
    assertEquals(7, UUID.fromString(id).version());
    assertTrue(node.requests().size() > 1);
    for (Request request : node.requests()) {
      assertEquals(Map.of("delay", "PT0S", "id", id), JsonObject.parse(request.body()).asMap());
      assertEquals("return=minimal", request.headers().get("prefer"));
      assertEquals(null, request.headers().get("idempotency-key"));
    }
  }

  @Test
  void anEnqueueWhoseRetriesCanOutlastTheJobHasAKey() throws Exception {
    node = new ScriptedNode(ScriptedNode.response(201, "{\"id\":\"a\"}"));
    RequestOption limit = RequestOption.timeLimit(Duration.ofSeconds(61));
    assertEquals("a", ScheduledDbClient.of(node.url()).jobs().enqueue(NewJob.now(), limit).id());
    assertTrue(node.requests().get(0).headers().containsKey("idempotency-key"));
  }
}
