package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.util.List;

/// PagerDuty alerts that an earlier release opens, and that the upgraded cluster must resolve.
final class OpenAlerts implements AutoCloseable {
  private final Receiver receiver = new Receiver().on("/work", Behavior.status(400));
  private final List<String> jobs = List.of("alert-recovered", "alert-deleted");

  /// Opens the alerts.
  OpenAlerts(ServerProcess node) throws Exception {
    for (String job : jobs) {
      send(
          node,
          """
          POST /jobs {"id":"%s","interval":"24h","webhook_url":"%s",\
          "on_failure":{"url":"%s","format":"pagerduty","routing_key":"key"}}\
          """
              .formatted(job, receiver.url("/work"), receiver.url("/" + job)));
      send(node, "POST /jobs/" + job + "/trigger {}");
      awaitAction(job, "trigger");
    }
  }

  /// Asserts that a recovery and a deletion each resolve the original alert.
  void finish(ServerProcess node) throws Exception {
    jobs.forEach(job -> assertEquals(List.of("trigger"), distinct(job, "event_action")));
    receiver.on("/work", Behavior.status(200));
    send(node, "POST /jobs/alert-recovered/trigger {}");
    send(node, "DELETE /jobs/alert-deleted");
    for (String job : jobs) {
      awaitAction(job, "resolve");
      assertEquals(1, distinct(job, "dedup_key").size(), () -> receiver.received().toString());
    }
  }

  private void awaitAction(String job, String action) throws Exception {
    Await.LONG.untilValue(
        "the alert of " + job + " gets " + action,
        () -> distinct(job, "event_action"),
        actions -> actions.contains(action));
  }

  private List<String> distinct(String job, String field) {
    return receiver.received().stream()
        .filter(call -> call.path().equals("/" + job))
        .map(call -> String.valueOf(Json.object(call.body()).get(field)))
        .distinct()
        .toList();
  }

  private static void send(ServerProcess node, String request) throws Exception {
    Response response = ReleasedRequests.send(node.api(), request);
    assertTrue(response.isOk(), () -> request + ": " + response);
  }

  @Override
  public void close() {
    receiver.close();
  }
}
