package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.CollectedSpan;
import io.scheduleddb.testkit.receiver.Collector;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks a node's traces as a collector receives them.
@Timeout(180)
class TracingIT {
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CALLER = "00f067aa0ba902b7";

  @TempDir private Path folder;
  private final Collector collector = new Collector();
  private final Receiver receiver = new Receiver();

  private ServerProcess node(String endpoint) {
    Map<String, String> settings =
        Map.of(
            "SLOT_GAP",
            "1s",
            "TRACE_URL_TEMPLATE",
            "https://traces.test/{trace_id}",
            "OTEL_EXPORTER_OTLP_ENDPOINT",
            endpoint,
            "OTEL_RESOURCE_ATTRIBUTES",
            "deployment.environment.name=test");
    return ServerProcess.started(IMAGE, folder, settings);
  }

  private void createEverySecond(ServerProcess node) throws Exception {
    String job =
        "{\"id\":\"often\",\"interval\":\"PT1S\",\"webhook_url\":\""
            + receiver.url("/hook")
            + "\"}";
    Map<String, String> headers = Map.of("traceparent", "00-" + TRACE + "-" + CALLER + "-01");
    Response created = node.api().send("POST", "/jobs", job, headers);
    assertEquals(201, created.status(), created.body());
  }

  /// Waits for a delivery span after the first `before`.
  private CollectedSpan awaitDelivery(int before) throws Exception {
    Await.LONG.until("the deliver span is collected", () -> delivery(before) != null);
    return delivery(before);
  }

  private CollectedSpan delivery(int before) {
    List<Received> calls = receiver.received();
    return calls.size() <= before ? null : deliveryOf(calls.get(before));
  }

  /// Returns the span named in the call's `traceparent` header.
  private CollectedSpan deliveryOf(Received call) {
    String[] traceparent = call.headers().getOrDefault("traceparent", "-none-").split("-");
    return collector.spans("deliver").stream()
        .filter(span -> span.trace().equals(traceparent[1]) && span.id().equals(traceparent[2]))
        .findAny()
        .orElse(null);
  }

  private CollectedSpan only(String name) {
    List<CollectedSpan> found = collector.spans(name);
    assertEquals(1, found.size(), collector.spans().toString());
    return found.getFirst();
  }

  @Test
  void aDeliveryIsLinkedToItsGrantAndItsRequestAlsoAfterACrash() throws Exception {
    try (ServerProcess node = node(collector.url())) {
      createEverySecond(node.awaitHealthy(WAIT_TIMEOUT));
      CollectedSpan delivery = awaitDelivery(0);
      CollectedSpan request = only("POST /jobs");
      assertRequestTrace(request);
      assertTrue(delivery.isLinkedTo(request));
      assertTrue(delivery.isLinkedTo(grantOf(delivery)));
      assertEquals("often", delivery.attribute("scheduled_db.job"));
      assertEquals(receiver.url("/hook"), delivery.attribute("url.full"));

      Await.LONG.untilValue(
          "the attempt stores its trace",
          () -> node.api().get("/jobs/often/executions").body(),
          it -> it.contains(delivery.trace()));
      node.kill();
      int before = receiver.received().size();
      node.start().awaitHealthy(WAIT_TIMEOUT);
      CollectedSpan later = awaitDelivery(before);
      assertTrue(later.isLinkedTo(request), later.toString());
      assertTrue(later.isLinkedTo(grantOf(later)));
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      List<Received> calls = receiver.received();
      assertTrue(deliveryOf(calls.getLast()) != null, "the stop tells what is left");
    }
  }

  /// The request continues its caller's trace, down to the transaction.
  private void assertRequestTrace(CollectedSpan request) {
    assertEquals(List.of(TRACE, CALLER), List.of(request.trace(), request.parent()));
    assertEquals("201", request.attribute("http.response.status_code"));
    assertEquals("scheduled-db", request.resource().get("service.name"));
    assertEquals("n1", request.resource().get("service.instance.id"));
    assertEquals("1.5.0", request.resource().get("service.version"));
    assertEquals("test", request.resource().get("deployment.environment.name"));
    CollectedSpan propose = only("propose");
    CollectedSpan apply = only("apply");
    assertTrue(propose.isChildOf(request) && apply.isChildOf(propose));
    assertEquals("CreateJob", propose.attribute("scheduled_db.command"));
    assertFalse(apply.attribute("scheduled_db.raft.index").isEmpty());
    assertTrue(apply.startNanos() >= propose.startNanos() - 1_000_000);
  }

  /// Returns the newest grant of the slot before the call. A restarted node grants a slot again.
  private CollectedSpan grantOf(CollectedSpan delivery) {
    return collector.spans("grant").stream()
        .filter(grant ->
            grant.attribute("scheduled_db.slot").equals(delivery.attribute("scheduled_db.slot")))
        .filter(grant -> fence(grant) <= fence(delivery))
        .max(Comparator.comparingLong(TracingIT::fence))
        .orElseThrow(() -> new AssertionError(delivery + " of " + collector.spans("grant")));
  }

  private static long fence(CollectedSpan span) {
    return Long.parseLong(span.attribute("scheduled_db.fence"));
  }

  @Test
  void anUnavailableCollectorDelaysNothing() throws Exception {
    collector.close();
    try (ServerProcess node = node(collector.url())) {
      createEverySecond(node.awaitHealthy(WAIT_TIMEOUT));
      Await.LONG.untilValue(
          "lost spans are logged", () -> node.output(), it -> it.contains("Failed to export"));
      int before = receiver.received().size();
      Await.LONG.untilValue(
          "another call arrives", () -> receiver.received().size(), it -> it > before);
      long start = System.nanoTime();
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      System.out.println("stopped in " + (System.nanoTime() - start) / 1_000_000 + " ms");
      assertFalse(node.output().contains("\tat "), node.output());
    }
  }

  private static String post(
      ServerProcess node, String path, String body, Map<String, String> headers) throws Exception {
    Response response = node.api().send("POST", path, body.replace('\'', '"'), headers);
    assertEquals(2, response.status() / 100, response.body());
    return response.body();
  }

  /// Takes a lease, and returns the path for its reports.
  private static String lease(ServerProcess node, String handler) throws Exception {
    String body =
        post(
            node,
            "/queues/q/leases",
            "{'wait':'20s','resumable':true,'handlers':['" + handler + "']}",
            Map.of());
    return "/leases/" + Json.text(Json.objects(Json.object(body), "leases").getFirst(), "token");
  }

  private CollectedSpan awaitLease(String outcome) throws Exception {
    return Await.LONG
        .untilValue(
            "a lease is " + outcome,
            () ->
                collector.spans("lease").stream()
                    .filter(span -> span.attribute("scheduled_db.outcome").equals(outcome))
                    .toList(),
            it -> it.size() == 1)
        .getFirst();
  }

  @Test
  void eachExecutionHasItsOwnContextAndItsPassesShareATrace() throws Exception {
    try (ServerProcess node = node(collector.url())) {
      String job = "{'job':{'id':'%s','delay':'0s','queue':'q','handler':'%<s'}}";
      String caller = "00-" + TRACE + "-" + CALLER;
      post(
          node.awaitHealthy(WAIT_TIMEOUT),
          "/jobs/batch?separate=true",
          Stream.of("none", "a", "b", "last").map(job::formatted).toList().toString(),
          Map.of("Scheduled-Traceparents", "," + caller + "-01," + caller + "-00,"));
      String first = lease(node, "a");
      post(node, first + "/step", "{'name':'load'}", Map.of());
      post(
          node,
          first + "/children",
          "{'name':'g','jobs':[{'key':'k','queue':'q','handler':'child','work_timeout':'1s','retry':{'max_attempts':1}}]}",
          Map.of());
      post(node, first + "/suspend", "{'children':'g'}", Map.of());
      lease(node, "child");
      post(node, lease(node, "a") + "/fail", "{'final':true,'step':'charge'}", Map.of());
      post(node, lease(node, "b") + "/complete", "{}", Map.of());
      post(node, "/jobs/b/trigger", "{}", Map.of());
      post(node, lease(node, "b") + "/complete", "{}", Map.of());

      CollectedSpan suspended = awaitLease("suspended");
      CollectedSpan failed = awaitLease("failed");
      CollectedSpan expired = awaitLease("expired");
      assertEquals(CALLER, suspended.links().getFirst().span());
      assertTrue(failed.failed() && failed.isChildOf(suspended) && expired.isLinkedTo(suspended));
      assertTrue(expired.endNanos() - expired.startNanos() > 900_000_000);
      assertTrue(awaitLease("completed").isLinkedTo(only("POST /jobs/{id}/trigger")));
      assertEquals(
          List.of("load false", "g true", "charge true"),
          collector.spans("step").stream()
              .map(step -> step.attribute("scheduled_db.step.name") + " " + step.failed())
              .toList());
      assertEquals(
          200, node.api().send("PATCH", "/jobs/b", "{\"delay\":\"0s\"}", Map.of()).status());
      post(node, lease(node, "b") + "/release", "{}", Map.of());
      assertTrue(awaitLease("released").isLinkedTo(only("PATCH /jobs/{id}")));
      for (CollectedSpan span : List.of(failed, expired)) {
        String path =
            "/jobs/%s/executions/%s"
                .formatted(
                    span.attribute("scheduled_db.job"), span.attribute("scheduled_db.occurrence"));
        assertTrue(node.api().get(path).body().contains("https://traces.test/" + span.trace()));
      }
    }
  }
}
