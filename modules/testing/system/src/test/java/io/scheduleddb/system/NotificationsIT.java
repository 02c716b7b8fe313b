package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobChange;
import io.scheduleddb.client.NotificationFormat;
import io.scheduleddb.client.NotificationRule;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Notifications from a real node to a real Alertmanager and to a service that refuses them.
@Timeout(300)
class NotificationsIT {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final String ECHO = "no such hook: /hooks/SECRET";
  private static final String TEST = "/notifications/test";

  @TempDir private static Path folder;
  private static Receiver receiver;
  private static ServerProcess node;
  private static ApiClient api;

  @BeforeAll
  static void start() throws Exception {
    String response =
        "HTTP/1.1 404 Not Found\r\nContent-Length: " + ECHO.length() + "\r\n\r\n" + ECHO;
    receiver = new Receiver().on("/broken", Behavior.status(400));
    receiver.on(
        "/hooks/SECRET",
        (out, _) -> {
          out.write(response.getBytes(StandardCharsets.US_ASCII));
          return 404;
        });
    Map<String, String> settings =
        Map.of(
            "SLOT_GAP",
            "1s",
            "AUTH",
            "optional",
            "PUBLIC_URL",
            "https://jobs.test",
            "ADMIN_KEY_FILE",
            Files.writeString(folder.resolve("admin.key"), ADMIN).toString(),
            "EGRESS_DENY",
            "127.0.0.2",
            "ON_FAILURE_URL",
            receiver.url("/hooks/SECRET"),
            "ON_FAILURE_FORMAT",
            "slack",
            "ON_FAILURE_HEADERS",
            "X-Team=SECRET");
    node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings);
    api = new ApiClient(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT).url());
    Await.LONG.untilValue(
        "the test notification is accepted",
        () -> send(ADMIN, "POST", TEST, "{}"),
        it -> it.isOk());
  }

  @AfterAll
  static void stop() {
    try (Receiver _ = receiver;
        ServerProcess _ = node;
        ApiClient _ = api) {}
  }

  private static Response send(String key, String method, String path, String body)
      throws Exception {
    return api.send(
        method, path, body.replace('\'', '"'), Map.of("Authorization", "Bearer " + key));
  }

  private static String expect(int status, String method, String path, String body)
      throws Exception {
    Response received = send(ADMIN, method, path, body);
    assertEquals(status, received.status(), received.body());
    return received.body();
  }

  @Test
  void alertmanagerFiresForAFailureAndResolvesOnRecovery() throws Exception {
    Prerequisites.require(ExternalProgram.PROMETHEUS_ALERTMANAGER);
    try (Alertmanager alertmanager = new Alertmanager(folder)) {
      ScheduledDbClient client = ScheduledDbClient.of(node.url());
      receiver.on("/report", Behavior.status(400));
      expect(
          201,
          "POST",
          "/jobs",
          "{'id':'report','name':'R&D <1>','cron_expression':'@yearly','webhook_url':'%s'}"
              .formatted(receiver.url("/report")));
      NotificationRule rule =
          NotificationRule.to(alertmanager.alertsUrl()).format(NotificationFormat.ALERTMANAGER);
      client.jobs().change("report", new JobChange().onFailure(rule));

      assertTrue(client.notifications().testJob("report").isDelivered());
      assertTrue(client.notifications().test(rule).isDelivered());
      assertEquals(1, alertmanager.firing("ScheduledDbTestNotification").size());
      expect(200, "POST", TEST, "{'job':'report','event':'recovered'}");
      Await.LONG.untilValue(
          "the test alert is resolved",
          () -> alertmanager.firing("ScheduledDbTestNotification"),
          it -> it.isEmpty());

      client.jobs().trigger("report");
      Await.LONG.untilValue(
          "the job failure alert fires",
          () -> alertmanager.firing("ScheduledDbJobFailed"),
          it -> !it.isEmpty());
      Map<String, @Nullable Object> alert = alertmanager.firing("ScheduledDbJobFailed").getFirst();
      assertEquals("report", Json.child(alert, "labels").get("job_id"));
      assertTrue(alert.toString().contains("summary=R&D <1> failed"), alert::toString);
      Instant endsAt = Instant.parse(String.valueOf(alert.get("endsAt")));
      assertTrue(endsAt.isAfter(Instant.now().plus(Duration.ofDays(29))), alert::toString);

      receiver.on("/report", Behavior.status(200));
      client.jobs().trigger("report");
      Await.LONG.untilValue(
          "the job failure alert is resolved",
          () -> alertmanager.firing("ScheduledDbJobFailed"),
          it -> it.isEmpty());
    }
  }

  @Test
  void anUndeliveredNotificationIsVisibleButItsCredentialsAreNot() throws Exception {
    expect(
        201,
        "POST",
        "/jobs",
        "{'id':'a','delay':'0s','webhook_url':'%s'}".formatted(receiver.url("/broken")));
    Await.LONG.untilValue(
        "the metrics count a failed notification",
        () -> api.get("/metrics").body(),
        it -> it.matches("(?s).*notifications_total\\{[^}]*\"failed\"[^}]*} 1.*"));
    Await.LONG.untilValue(
        "the failed notification is logged",
        () -> node.output(),
        it -> it.contains("event=notification-failed"));
    assertFalse(node.output().contains("SECRET"), node::output);

    String reader =
        String.valueOf(
            Json.object(expect(201, "POST", "/keys", "{'name':'r','scopes':['read']}")).get("key"));
    String list = "/jobs?label=notice_of:a&status=failed";
    Map<String, @Nullable Object> job = Json.objects(api.get(list).json(), "jobs").getFirst();
    String path = "/jobs/" + job.get("id");
    for (String each :
        List.of(
            list,
            path,
            path + "/executions",
            path + "/explain?at=" + job.get("timestamp"),
            "/executions")) {
      assertTrue(expect(200, "GET", each, "").contains("SECRET"), each);
      Response shown = send(reader, "GET", each, "");
      assertTrue(shown.isOk() && !shown.body().contains("SECRET"), shown::body);
    }
    String found = send(reader, "GET", "/jobs?q=hooks/SEC&count=true", "").body();
    assertTrue(found.contains("\"jobs\":[]") && found.contains("\"matches\":0"), found);
  }

  @Test
  void aTestShowsTheResponseExceptToATeamThatInheritsTheRule() throws Exception {
    assertTrue(expect(200, "POST", TEST, "{}").contains(ECHO));
    assertEquals("SECRET", receiver.received().getLast().headers().get("x-team"));
    expect(409, "POST", TEST, "{'event':'completed'}");
    expect(201, "PUT", "/namespaces/team", "{}");
    Map<String, @Nullable Object> result =
        Json.object(expect(200, "POST", "/namespaces/team" + TEST, "{}"));
    assertEquals(
        List.of("delivered", "format", "http_status", "error_type", "response_time_ms"),
        List.copyOf(result.keySet()));
  }

  @Test
  void everyRuleIsCheckedAgainstTheEgressRules() throws Exception {
    String denied = "'http://127.0.0.2:9/'";
    for (String path : List.of("/queues/q", "/queues/q?dry_run=true", "/namespaces/other")) {
      assertTrue(
          expect(400, "PUT", path, "{'on_success':" + denied + "}").contains("/on_success/url"));
      assertTrue(
          expect(400, "PUT", path, "{'on_failure':" + denied + "}").contains("/on_failure/url"));
    }
    expect(400, "POST", TEST, "{'url':" + denied + "}");
  }

  @Test
  void aNotificationLeadsToTheFailureAndHasOutputOnlyOnRequest() throws Exception {
    Map<String, @Nullable Object> plain = notificationOf("quiet", false);
    assertEquals("quiet (handler backup, queue ops) failed: exit code 3", plain.get("text"));
    assertEquals(
        "https://jobs.test/ui#/executions/quiet/" + plain.get("scheduled_at"), plain.get("link"));
    assertEquals("db-1", plain.get("worker"));
    assertFalse(plain.toString().contains("disk full"), plain::toString);

    Map<String, @Nullable Object> verbose = notificationOf("verbose", true);
    assertEquals(
        "verbose (handler backup, queue ops) failed: exit code 3. Last output: disk full",
        verbose.get("text"));
    assertEquals("row\n".repeat(9) + "disk full", verbose.get("output"));
    assertTrue(expect(200, "GET", "/jobs/verbose", "").contains("\"include_output\":true"));
    expect(400, "PUT", "/queues/ops", "{'on_failure':{'after':2,'include_output':true}}");
  }

  private static Map<String, @Nullable Object> notificationOf(String id, boolean includeOutput)
      throws Exception {
    String rule =
        "{'url':'%s','include_output':%b}".formatted(receiver.url("/chat"), includeOutput);
    expect(
        201,
        "POST",
        "/jobs",
        "{'id':'%s','delay':'0s','queue':'ops','handler':'backup','retry':{'max_attempts':1},'on_failure':%s}"
            .formatted(id, rule));
    String leases =
        expect(200, "POST", "/queues/ops/leases", "{'worker':'db-1','handlers':['backup']}");
    Object token = Json.objects(Json.object(leases), "leases").getFirst().get("token");
    expect(
        200,
        "POST",
        "/leases/" + token + "/fail",
        "{'error':'exit code 3','log':'%sdisk full\\n\\n'}".formatted("row\\n".repeat(50)));
    return Json.object(
        Await.LONG
            .untilValue(
                "the notification arrives",
                () ->
                    receiver.received().stream()
                        .map(call -> call.body())
                        .filter(body -> body.contains(id))
                        .findFirst(),
                it -> it.isPresent())
            .orElseThrow());
  }
}
