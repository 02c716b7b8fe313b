package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Tries each feature that an earlier release lacks, while a cluster is upgraded from that release.
///
/// There may be none, as when the release has the newest log format. Otherwise all become available
/// at once, so the first one shows when a node has learned of an upgrade.
final class NewFeatures implements AutoCloseable {
  private static final Path REQUESTS = Path.of("src/test/resources/upgrade/new-features.txt");

  private final Receiver receiver = new Receiver().on("/broken", Behavior.status(500));
  private final List<String> requests = new ArrayList<>();

  /// Creates the jobs that the requests refer to.
  NewFeatures(Release release, ServerProcess node) throws Exception {
    for (String line : Files.readAllLines(REQUESTS)) {
      String[] parts = line.split(" ", 2);
      if (!line.startsWith("#") && Integer.parseInt(parts[0]) > release.logFormat()) {
        requests.add(parts[1].replace("{url}", receiver.url("")));
      }
    }
    String jobs =
        """
        [{"id":"existing","cron_expression":"0 0 1 1 *","webhook_url":"%s"},
         {"id":"retrying","timestamp":"2026-01-01T00:00:00Z","webhook_url":"%s",
          "retry":{"initial_backoff":"1h","max_backoff":"1h","jitter":"none"}}]\
        """
            .formatted(receiver.url("/"), receiver.url("/broken"));
    Response response = node.api().post("/jobs/batch?atomic=true", jobs);
    assertTrue(response.isOk(), response::toString);
    Await.LONG.untilValue(
        "an attempt fails with 500",
        () -> node.api().get("/jobs/retrying/executions").body(),
        it -> it.contains("500"));
    createRepairableJobs(node);
    RestWorker worker = new RestWorker(node.api(), "open", false);
    worker.create(
        "open", "run", "\"delay\":\"0s\",\"work_timeout\":\"1h\",\"heartbeat_timeout\":\"1h\"");
    String token = worker.take("run");
    requests.replaceAll(request -> request.replace("{lease}", token));
  }

  private void createRepairableJobs(ServerProcess node) throws Exception {
    assertTrue(ReleasedRequests.send(node.api(), "PUT /queues/backlog {\"paused\":true}").isOk());
    createFailing(node, "backlog", "backlog");
    for (String id : List.of("failed-1", "failed-2", "failed-3", "failed-4")) {
      createFailing(node, id, "failing");
      Await.LONG.untilEquals(
          id, "failed", () -> node.api().get("/jobs/" + id).json().get("status"));
    }
  }

  private void createFailing(ServerProcess node, String id, String queue) throws Exception {
    String job =
        """
        {"id":"%s","queue":"%s","timestamp":"2026-01-01T00:00:00Z","webhook_url":"%s",
         "retry":{"max_attempts":1}}\
        """
            .formatted(id, queue, receiver.url("/broken"));
    Response response = node.api().post("/jobs", job);
    assertTrue(response.isOk(), response::toString);
  }

  /// Asserts that an upgraded node refuses each feature, and names the nodes in `outdated`.
  void assertRefused(ServerProcess node, String outdated) throws Exception {
    if (requests.isEmpty()) {
      return;
    }
    // A node that has just become the leader may not have heard from every member.
    Await.LONG.untilValue(
        "a refusal names " + outdated,
        () -> {
          Response response = ReleasedRequests.send(node.api(), requests.getFirst());
          assertEquals(503, response.status(), response::body);
          return String.valueOf(response.json().get("detail"));
        },
        detail -> detail.startsWith(outdated + " run"));
    assertEach(
        node,
        requests,
        response ->
            response.status() == 503
                && "/problems/not-upgraded".equals(response.json().get("type"))
                && String.valueOf(response.json().get("detail")).startsWith(outdated + " run"));
    String poll = "{\"handlers\":[\"export\"],\"wait\":\"0s\"}";
    Response leases = node.api().post("/queues/new/leases", poll);
    assertEquals(200, leases.status(), leases::body);
    assertEquals(List.of(), Json.objects(leases.json(), "leases"));
  }

  /// Asserts that a node of the earlier release rejects each feature instead of ignoring a field.
  void assertUnknown(ServerProcess node) throws Exception {
    assertEach(node, requests, response -> response.status() / 100 == 4);
  }

  /// Asserts that each feature is accepted once the node has learned of the last upgrade.
  void assertAccepted(ServerProcess node) throws Exception {
    if (requests.isEmpty()) {
      return;
    }
    Await.LONG.untilValue(
        "the first new feature is accepted",
        () -> ReleasedRequests.send(node.api(), requests.getFirst()),
        it -> it.isOk());
    assertEquals(404, node.api().get("/jobs/new-first").status(), "a refused batch stores nothing");
    assertEach(node, requests.subList(1, requests.size()), Response::isOk);
  }

  private static void assertEach(
      ServerProcess node, List<String> requests, Predicate<Response> expected) throws Exception {
    List<String> unexpected = new ArrayList<>();
    for (String request : requests) {
      Response response = ReleasedRequests.send(node.api(), request);
      if (!expected.test(response)) {
        unexpected.add(request + "\n  " + response.status() + " " + response.body());
      }
    }
    assertTrue(unexpected.isEmpty(), () -> node.node() + ":\n" + String.join("\n", unexpected));
  }

  @Override
  public void close() {
    receiver.close();
  }
}
