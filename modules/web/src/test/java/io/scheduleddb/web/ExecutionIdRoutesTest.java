package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the routes that address an execution by its ID alone.
final class ExecutionIdRoutesTest {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final String BILLING = "/namespaces/billing";
  private static final String ID = "a%2Eb@1767323046006";
  private static final String BILLING_ID = "billing%2F" + ID;

  private final RunningServer server =
      RunningServer.guarded(
          new WebOptions.Access(
              RunningServer.TOKEN,
              Set.of(),
              AccessMode.REQUIRED,
              false,
              () -> List.of(ADMIN),
              null));

  @BeforeEach
  void runAJobInTwoNamespaces() {
    send(ADMIN, "PUT " + BILLING, "{}");
    for (String prefix : List.of("", BILLING)) {
      String job = "{'id':'a.b','delay':'1s','queue':'q','handler':'h','labels':{'team':'x'}}";
      assertEquals(201, send(ADMIN, "POST " + prefix + "/jobs", job).statusCode());
    }
    server.scheduler.advance(Duration.ofSeconds(2));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> send(String key, String route, String body) {
    String[] words = route.split(" ", 2);
    return server.send(
        server
            .request(words[1])
            .header("Authorization", "Bearer " + key)
            .header("Content-Type", "application/json")
            .method(words[0], BodyPublishers.ofString(body.replace('\'', '"'))));
  }

  private String key(String rights) {
    HttpResponse<String> issued = send(ADMIN, "POST /keys", "{'name':'k'," + rights + "}");
    assertEquals(201, issued.statusCode(), issued.body());
    return issued.body().replaceFirst("(?s).*\"key\":\"(sdb_\\w+)\".*", "$1");
  }

  private void expect(int status, String text, String route, String body) {
    HttpResponse<String> response = send(ADMIN, route, body);
    assertEquals(status, response.statusCode(), response.body());
    assertTrue(response.body().contains(text), response.body());
  }

  @Test
  void anIdWorksUnchangedAndPercentEncoded() {
    String field = "\"execution_id\":\"" + BILLING_ID + "\"";
    for (String id : List.of(BILLING_ID, BILLING_ID.replace("%", "%25").replace("@", "%40"))) {
      expect(200, field, "GET " + BILLING + "/executions/" + id, "");
      expect(200, field, "GET " + BILLING + "/jobs/a.b/executions/" + id, "");
    }
  }

  @Test
  void everyActionReachesTheExecution() {
    String path = "/executions/" + ID;
    expect(200, "\"applied\":true", "POST " + path + "/events", "{'name':'approval'}");
    expect(200, "approval", "GET " + path + "/steps", "");
    expect(409, "", "POST " + path + "/redeliver", "");
    expect(200, "\"outcome\":\"cancelled\"", "POST " + path + "/cancel", "");
    expect(200, "\"state\":\"waiting\"", "GET " + BILLING + "/executions/" + BILLING_ID, "");
  }

  @Test
  void anIdNeverSelectsAnotherNamespace() {
    expect(404, "/namespaces/billing", "POST /executions/" + BILLING_ID + "/cancel", "");
    expect(404, "/namespaces/default", "GET " + BILLING + "/executions/" + ID, "");
    expect(404, "", "GET /namespaces/-/executions/" + ID, "");
  }

  @Test
  void otherWordsAreNotIds() throws Exception {
    for (String word : List.of("a.b", "a.b@x", "1767323046006", "a.b@99999999999999999999")) {
      expect(404, "invalid execution ID", "GET /executions/" + word, "");
    }
    expect(404, "", "GET /executions/@1", "");
    var other = server.request("/executions/redeliver").build();
    assertEquals(405, server.client.send(other, BodyHandlers.discarding()).statusCode());
  }

  @Test
  @Tag("extended")
  void everyKeyGetsTheResponseOfTheRouteByJob() {
    for (String rights :
        List.of(
            "'scopes':['read']",
            "'scopes':['work']",
            "'scopes':['trigger']",
            "'scopes':['read','write','trigger'],'queues':['other']",
            "'scopes':['read','write','trigger'],'labels':{'team':'y'}",
            "'scopes':['read'],'namespaces':['billing']")) {
      String key = key(rights);
      for (String action :
          List.of("GET ", "GET /steps", "POST /events", "POST /redeliver", "POST /cancel")) {
        String body = action.endsWith("events") ? "{'name':'e'}" : "";
        for (String path : List.of("/executions/" + ID, BILLING + "/executions/" + BILLING_ID)) {
          String byId = action.replace(" ", " " + path);
          String byJob = byId.replace("/executions/", "/jobs/a.b/executions/");
          assertEquals(
              send(key, byJob, body).statusCode(),
              send(key, byId, body).statusCode(),
              rights + " " + byId);
        }
      }
    }
    expect(200, "\"state\":\"waiting\"", "GET /executions/" + ID, "");
  }
}
