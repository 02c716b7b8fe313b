package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WaitingClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.web.http.Endpoint;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the responses while a deposed leader may still start calls.
final class TakeoverResponsesTest {
  private static final String CHECK = "deposedLeaderMayCall";
  private static final String WEBHOOK = "{'delay':'1h','webhook_url':'http://h'}";
  private static final String WORKER = "{'delay':'0s','queue':'q','handler':'h'}";

  private final RunningServer server = RunningServer.withRequests(2);
  private volatile boolean isTakingOver;

  TakeoverResponsesTest() {
    server.spy.intercept(CHECK, _ -> isTakingOver);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> send(String method, String path, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Authorization", "Bearer " + RunningServer.TOKEN)
            .method(method, BodyPublishers.ofString(body.replace('\'', '"'))));
  }

  /// Sends a request during a takeover, and returns once the server has asked for its end again.
  private CompletableFuture<HttpResponse<String>> held(String method, String path, String body) {
    isTakingOver = true;
    int checks = server.spy.invocations(CHECK).size();
    var response = CompletableFuture.supplyAsync(() -> send(method, path, body));
    Await.SHORT.until(
        method + " " + path + " waits or ends",
        () -> response.isDone() || server.spy.invocations(CHECK).size() >= checks + 2);
    assertFalse(response.isDone(), () -> method + " " + path + " " + response.join().body());
    return response;
  }

  private void assertWaits(int status, String method, String path, String body) {
    var response = held(method, path, body);
    isTakingOver = false;
    assertEquals(status, response.join().statusCode(), response.join()::body);
  }

  @Test
  void everyWayOfStoppingAJobWaits() {
    for (String id : List.of("a", "b", "c")) {
      send("PUT", "/jobs/" + id, WEBHOOK);
    }
    assertWaits(200, "PUT", "/jobs/a", WEBHOOK.replace("1h", "2h"));
    assertWaits(200, "PATCH", "/jobs/a", "{'payload':1}");
    assertWaits(200, "POST", "/jobs/a/pause", "");
    assertWaits(200, "POST", "/jobs/a/cancel", "");
    assertWaits(200, "POST", "/jobs/bulk", "{'action':'cancel','ids':['b']}");
    assertWaits(204, "DELETE", "/jobs/c", "");
    assertWaits(200, "POST", "/queues/q/pause", "");
    assertWaits(200, "POST", "/deliveries/pause", "");
  }

  @Test
  void aWorkersJobWaitsBecauseItsChildrenMayBeWebhooks() {
    send("PUT", "/jobs/a", WORKER);
    send("PUT", "/jobs/b", WORKER);
    assertWaits(200, "POST", "/jobs/a/cancel", "");
    assertWaits(204, "DELETE", "/jobs/b", "");
  }

  @Test
  void aRepeatedDeletionWaitsForItsRefusal() {
    assertWaits(404, "DELETE", "/jobs/gone", "");
  }

  @Test
  void aWaitingResponseHasBeenAppliedAndKeepsNoRequestOut() {
    send("PUT", "/jobs/a", WEBHOOK);
    var response = held("POST", "/jobs/a/cancel", "");
    // One tenant has only one slot.
    assertTrue(server.get("/jobs/a").body().contains("\"status\":\"cancelled\""));
    isTakingOver = false;
    assertEquals(200, response.join().statusCode());
  }

  @Test
  void addingAndDoingWorkAndDryRunsDoNotWait() {
    isTakingOver = true;
    assertEquals(201, send("PUT", "/jobs/a", WEBHOOK).statusCode());
    assertEquals(200, send("PUT", "/jobs/a?dry_run=true", WEBHOOK).statusCode());
    assertEquals(201, send("POST", "/jobs", WORKER).statusCode());
    server.scheduler.advance(Duration.ofSeconds(1));
    String leases = send("POST", "/queues/q/leases", "{'handlers':['h'],'wait':'0s'}").body();
    String token = leases.replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
    assertEquals(200, send("POST", "/leases/" + token + "/complete", "{}").statusCode());
    assertEquals(List.of(), server.spy.invocations(CHECK));
  }

  @Test
  void anExecutionThatStaysOpenIsCancelledOnceAndAccepted() {
    server.scheduler.callsTake("http://h", Duration.ofSeconds(20));
    send("PUT", "/jobs/a", WEBHOOK.replace("1h", "1s"));
    server.scheduler.advance(Duration.ofSeconds(2));
    String due = server.get("/jobs/a").body().replaceAll(".*?\"timestamp\":\"([^\"]+)\".*", "$1");
    // As for an earlier leader's call, the cancellation can't end the execution.
    server.spy.intercept("cancel", _ -> false);
    assertWaits(202, "POST", "/jobs/a/executions/" + due + "/cancel", "");
    assertEquals(1, server.spy.invocations("cancel").size());
  }

  @Test
  void resumingDoesNotWait() {
    send("PUT", "/jobs/a", WEBHOOK);
    List<String> subjects = List.of("/jobs/a", "/queues/q", "/deliveries");
    subjects.forEach(subject -> send("POST", subject + "/pause", ""));
    int checks = server.spy.invocations(CHECK).size();
    isTakingOver = true;
    for (String subject : subjects) {
      assertEquals(200, send("POST", subject + "/resume", "").statusCode());
    }
    assertEquals(checks, server.spy.invocations(CHECK).size());
  }

  @Test
  void aChangeLearnsThatItsClientHasGoneAlsoInABulkAction() throws Exception {
    send("PUT", "/jobs/a", WEBHOOK);
    BlockingQueue<BooleanSupplier> watches = new LinkedBlockingQueue<>();
    Semaphore checked = new Semaphore(0);
    server.spy.intercept(
        "delete",
        _ -> {
          watches.add(WaitingClient.watchCurrent());
          checked.acquire();
          return null;
        });
    String bulk = "{\"action\":\"delete\",\"ids\":[\"a\"]}";
    for (String request : List.of("DELETE /jobs/a", "POST /jobs/bulk")) {
      String body = request.startsWith("POST") ? bulk : "";
      BooleanSupplier hasGone;
      try (Socket client = RawHttp.connect(server.rest.port())) {
        RawHttp.send(
            client,
            "%s HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(request, body.length(), body));
        hasGone = watches.take();
        assertFalse(hasGone.getAsBoolean());
      }
      Await.SHORT.until("the server notices", hasGone::getAsBoolean);
      checked.release();
      Await.SHORT.until("the slot is free", () -> server.get("/jobs/a").statusCode() == 200);
    }
  }

  @Test
  void onlyTheseWritesNeverWait() {
    List<String> exempt =
        EndpointTable.api().stream()
            .filter(each -> !each.method().equals("GET"))
            .filter(each ->
                each.effect() == Endpoint.Effect.KEEPS_WORK
                    || each.effect() == Endpoint.Effect.RELEASES_WORK)
            .map(Endpoint::template)
            .filter(path -> !path.matches(".*/(leases|events|session|cluster|join)(/.*)?"))
            .toList();
    assertEquals(
        Set.of(
            "/jobs",
            "/jobs/batch",
            "/jobs/confirm",
            "/jobs/{id}/resume",
            "/jobs/{id}/acknowledge",
            "/queues/{name}/resume",
            "/deliveries/resume"),
        Set.copyOf(exempt));
  }

  @Test
  void aBulkCancellationCountsTheAttemptsInFlight() {
    server.scheduler.callsTake("http://h", Duration.ofSeconds(20));
    send("PUT", "/jobs/calling", WEBHOOK.replace("1h", "1s"));
    send("PUT", "/jobs/later", WEBHOOK);
    send("PUT", "/jobs/leased", WORKER);
    server.scheduler.advance(Duration.ofSeconds(2));
    send("POST", "/queues/q/leases", "{'handlers':['h'],'wait':'0s'}");
    assertEquals(
        "{\"done\":3,\"refused\":0,\"refusals\":[],\"in_flight\":2}",
        send("POST", "/jobs/bulk", "{'action':'cancel','ids':['calling','later','leased']}")
            .body());
  }

  @Test
  void aCallIsInFlightOnlyIfItWasDueBeforeTheTakeoverEnded() {
    // As during a takeover, the cancellation leaves open whatever is due soon.
    server.spy.intercept(
        "cancel",
        call ->
            new Reply.Cancelled(
                server
                    .scheduler
                    .services()
                    .jobs()
                    .job(call.argument(JobId.class), Consistency.LOCAL),
                true));
    server.scheduler.callsTake("http://h", Duration.ofSeconds(20));
    for (String delay : List.of("5s", "2s")) {
      send("PUT", "/jobs/" + delay, WEBHOOK.replace("1h", delay));
      var response = held("POST", "/jobs/" + delay + "/cancel", "");
      server.scheduler.advance(Duration.ofSeconds(3));
      isTakingOver = false;
      String expected = delay.equals("5s") ? "cancelled" : "in_flight";
      String body = response.join().body();
      assertTrue(body.contains("\"status\":\"" + expected + "\""), body);
    }
  }
}
