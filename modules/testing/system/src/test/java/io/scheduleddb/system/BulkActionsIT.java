package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.receiver.Behavior;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Bulk actions and patches on a real node, with jobs in every state.
@Timeout(300)
class BulkActionsIT {
  private static final String PAYLOAD = "{\"order\":1234567890123456789,\"price\":19.90}";
  private static final String NOW = "\"delay\":\"0s\"";
  private static final String LATER = "\"delay\":\"1h\"";
  private static final String NO_RETRY = NOW + ",\"retry\":{\"max_attempts\":1}";
  private static final String SLOW_RETRY =
      NOW + ",\"retry\":{\"initial_backoff\":\"1h\",\"max_backoff\":\"1h\",\"jitter\":\"none\"}";

  /// By action, the number of jobs from [#createJobsInEveryState] that it applies to.
  private static final Map<String, Integer> ACCEPTED =
      Map.of(
          "pause", 6, "resume", 2, "trigger", 8, "retry", 2, "cancel", 7, "delete", 9, "move", 2);

  @TempDir private static Path folder;
  private static NodeUnderTest node;
  private static ApiClient api;

  @BeforeAll
  static void start() throws Exception {
    node = new NodeUnderTest(folder);
    node.receiver.on("/broken", Behavior.status(500));
    api = node.api;
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void awaitJob(String id, String json) throws Exception {
    Await.LONG.untilValue(
        "job " + id + " contains " + json,
        () -> api.get("/jobs/" + id).body(),
        it -> it.contains(json));
  }

  private static void createJobsInEveryState(String prefix) throws Exception {
    node.create(prefix + "pending", LATER, "/");
    node.create(prefix + "recurring", "\"cron_expression\":\"@yearly\"", "/");
    node.create(prefix + "paused", LATER, "/");
    node.create(prefix + "cancelled", LATER, "/");
    node.create(prefix + "completed", NOW, "/");
    node.create(prefix + "failed", NO_RETRY, "/broken");
    node.create(prefix + "retrying", SLOW_RETRY, "/broken");
    node.create(prefix + "paused-retrying", SLOW_RETRY, "/broken");
    node.create(prefix + "queued", NOW + ",\"queue\":\"stopped\"", "/");
    awaitJob(prefix + "completed", "\"status\":\"completed\"");
    awaitJob(prefix + "failed", "\"status\":\"failed\"");
    awaitJob(prefix + "retrying", "\"retrying\":true");
    awaitJob(prefix + "paused-retrying", "\"retrying\":true");
    assertTrue(api.post("/jobs/" + prefix + "paused/pause", "{}").isOk());
    assertTrue(api.post("/jobs/" + prefix + "paused-retrying/pause", "{}").isOk());
    assertTrue(api.post("/jobs/" + prefix + "cancelled/cancel", "{}").isOk());
  }

  private static String cli(String arguments) throws Exception {
    Process process =
        UserShell.of("scheduled-db " + arguments, folder, node.node.url())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aDryRunPredictsEveryActionAndOnlyTheRealOneIsLogged() throws Exception {
    assertTrue(api.send("PUT", "/queues/stopped", "{\"paused\":true}", Map.of()).isOk());
    for (Map.Entry<String, Integer> each : ACCEPTED.entrySet()) {
      String action = each.getKey();
      createJobsInEveryState(action + ".");
      String path = "/jobs/bulk?q=" + action + ".";
      String by = action.equals("move") ? ",\"by\":\"1h\"" : "";
      String body = "{\"action\":\"" + action + "\"" + by + "}";
      String counts =
          "{\"done\":%d,\"refused\":%d,".formatted(each.getValue(), 9 - each.getValue());

      String preview = api.post(path + "&dry_run", body).body();
      assertTrue(preview.startsWith(counts), action + ": " + preview);
      assertFalse(node.node.output().contains("q=" + action + "."), action);
      String result = api.post(path, body).body();
      assertTrue(result.startsWith(counts), action + ": " + result);
      Await.LONG.untilValue(
          "the " + action + " request is logged",
          () -> node.node.output(),
          it -> it.contains("q=" + action + "."));
    }
  }

  @Test
  void theCliPreviewsRedeliveriesAndRefusals() throws Exception {
    node.create("lost", NO_RETRY, "/broken");
    awaitJob("lost", "\"status\":\"failed\"");
    assertEquals(
        "1 execution would be redelivered\njobs: lost\nhosts: %s\n"
            .formatted(URI.create(node.receiver.url("/")).getAuthority()),
        cli("failures redeliver --job lost --dry-run"));
    String preview = cli("jobs cancel lost --dry-run");
    assertTrue(preview.contains("0 jobs would be cancelled"), preview);
    assertTrue(preview.contains("finished with status failed"), preview);
    assertEquals(1, node.receiver.received().stream().filter(c -> c.job().equals("lost")).count());

    assertEquals(202, api.post("/executions/redeliver?job=lost", "{}").status());
    Await.LONG.untilValue(
        "the redelivery is logged", () -> node.node.output(), it -> it.contains("redeliver"));
  }

  @Test
  void aPatchThatKeepsTheScheduleAddsNoExecutionAndKeepsThePayloadDigits() throws Exception {
    node.create("done", NOW + ",\"payload\":" + PAYLOAD, "/");
    node.create("flaky", SLOW_RETRY + ",\"payload\":" + PAYLOAD, "/broken");
    awaitJob("done", "\"status\":\"completed\"");
    awaitJob("flaky", "\"retrying\":true");
    assertTrue(cli("jobs move flaky --by 1h").contains("can be moved"));
    for (String id : List.of("done", "flaky")) {
      String path = "/jobs/" + id;
      var before = api.get(path).json();
      for (String patch :
          List.of(
              "{\"name\":\"renamed\"}",
              "{\"webhook_url\":\"" + node.receiver.url("/other") + "\"}",
              "{\"timestamp\":\"" + before.get("timestamp") + "\",\"time_zone\":\"Asia/Tokyo\"}",
              "{\"labels\":{\"a\":\"b\"},\"timeout\":\"5s\",\"jitter\":\"1s\"}")) {
        ApiClient.Response after = api.send("PATCH", path, patch, Map.of());
        assertTrue(after.body().contains("\"payload\":" + PAYLOAD), after.body());
        for (String field : List.of("status", "timestamp", "next_due", "next_attempt_at")) {
          assertEquals(before.get(field), after.json().get(field), id + " " + patch + " " + field);
        }
      }
      assertEquals(1, api.get(path + "/executions").body().split("scheduled_at").length - 1);
    }
  }
}
