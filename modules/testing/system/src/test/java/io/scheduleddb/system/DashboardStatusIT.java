package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard shows retries and connection loss, and lets an administrator manage the cluster.
@Timeout(300)
class DashboardStatusIT {
  private static final String ADMIN_KEY = "the-key-of-the-administrator";

  @TempDir private static Path folder;
  private static Receiver receiver;
  private static ServerProcess node;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    receiver = new Receiver().on("/broken", Behavior.status(500));
    Path key = Files.writeString(folder.resolve("admin.key"), ADMIN_KEY);
    node =
        ServerProcess.started(
            IMAGE, folder, Map.of("ADMIN_KEY_FILE", key.toString(), "SLOT_GAP", "1s"));
    browser = new Browser(node.awaitHealthy(WAIT_TIMEOUT).url());
    browser.open("now").type("API key", ADMIN_KEY).click("Sign in").sees("is healthy");
  }

  @AfterAll
  static void stop() {
    try (Receiver _ = receiver;
        ServerProcess _ = node;
        Browser _ = browser) {}
  }

  @Test
  void aRetryingJobShowsItsNextAttemptAndRetryNowKeepsTheWebhookId() throws Exception {
    ApiClient api = node.api();
    String job =
        """
        {"id":"flaky","delay":"0s","webhook_url":"%s",
         "retry":{"max_attempts":14,"initial_backoff":"1h","max_backoff":"1h","jitter":"none"}}\
        """
            .formatted(receiver.url("/broken"));
    assertEquals(201, api.post("/jobs", job).status());
    assertEquals(201, api.post("/jobs", "{\"id\":\"idle\",\"delay\":\"1h\"}").status());
    Await.LONG.untilValue(
        "the job is retrying",
        () -> api.get("/jobs/flaky").body(),
        it -> it.contains("\"retrying\":true"));

    browser.open("jobs").sees("2 found").select("Status", "Retrying").sees("1 found");
    browser.sees("Retrying, attempt 2 of 14, next at ");
    assertFalse(browser.has("Run now"));
    browser.click("Retry now").sees("Retry 1 job?").confirm("Retry 1 job").sees("1 retried.");
    Await.LONG.untilValue(
        "the job has made two attempts",
        () -> api.get("/jobs/flaky").body(),
        it -> it.contains("\"attempts_made\":2"));

    // Changing a retrying job must not add an execution either.
    browser.open("jobs/flaky?edit=1").type("URL to call", receiver.url("/fixed"));
    browser.type("Payload", "{\"fixed\":true}").click("Save");
    browser.sees("Retrying, attempt 3 of 14, next at ");
    assertFalse(browser.has("Run now"));
    browser.click("Pause").sees("Retry held, attempt 3 of 14");
    browser.click("Retry now");
    Await.LONG.untilValue(
        "the job completes",
        () -> api.get("/jobs/flaky").body(),
        it -> it.contains("\"status\":\"completed\""));
    List<Received> calls = receiver.received();
    assertEquals(List.of(1, 2, 3), calls.stream().map(Received::attempt).toList());
    assertEquals(1, calls.stream().map(Received::webhookId).distinct().count());
  }

  @Test
  void anAdministratorPausesAndResumesDeliveries() throws Exception {
    browser.open("cluster").click("Pause deliveries").type("Reason", "<b>restore</b>");
    browser.confirm("Pause deliveries").sees("Deliveries are paused");
    assertTrue(node.api().get("/deliveries").body().contains("\"paused\":true"));
    browser.open("queues").sees("Deliveries are paused").sees("<b>restore</b>");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.click("Resume deliveries").confirm("Resume deliveries");
    browser.stopsSeeing("Deliveries are paused");
    assertTrue(node.api().get("/deliveries").body().contains("\"paused\":false"));
  }

  /// [FailoverIT] checks that the nodes of a real cluster report a dead member like this.
  @Test
  void aMemberThatIsDownIsNamedAndCannotBeMadeTheLeader() throws Exception {
    String members =
        """
        {"leader":"a","failure_tolerance":0,"servers":[
          {"id":"a","address":"a:7000","role":"leader","status":"up"},
          {"id":"b","address":"b:7000","role":"follower","status":"up"},
          {"id":"c","address":"c:7000","role":"follower","status":"down"},
          {"id":"d","address":"d:7000","role":"listener","status":"up"}]}
        """;
    String warning = "Node c is down. One more failure would stop the cluster.";
    assertFalse(browser.open("now").sees("is healthy").text().contains("more failure"));

    browser.overriding("/debug/cluster", members).go("cluster").sees("4 nodes").sees(warning);
    assertEquals(2, browser.text().split("Make leader", -1).length, browser.text());
    browser.click("b:7000", "Make leader").sees("Make b the leader?").click("Back");
    browser.go("now").stopsSeeing("4 nodes").sees(warning);
    assertFalse(browser.text().contains("is healthy"), browser.text());
  }

  @Test
  void aFailedFilterOrAnUnknownAddressShowsNoUnrelatedData() throws Exception {
    browser.open("failures").sees("No executions match.").search("job:missing");
    assertFalse(browser.sees("\"missing\"").text().contains("No executions match."));
    browser.open("unknown").sees("Page not found");
  }

  @Test
  void aLostConnectionIsShownUntilTheNodeIsBack() throws Exception {
    browser.open("now").sees("is healthy");
    node.kill();
    try {
      browser.sees("No connection to the server since").sees("Stale data, loaded at");
      assertFalse(browser.text().contains("is healthy"), browser.text());
      browser.click("Jobs").sees("The server is unreachable.").sees("No connection");
      assertFalse(browser.text().contains("There are no jobs yet."), browser.text());
    } finally {
      node.start().awaitHealthy(WAIT_TIMEOUT);
    }
    browser.stopsSeeing("No connection").sees(" found");
  }

  @Test
  void anAdministratorCreatesRotatesAndDeletesAKeyAndFindsThatInTheAuditLog() throws Exception {
    browser.open("keys").click("New key").type("Name", "deploy").click("write");
    browser.expand("Restrictions").type("Queues", "mail").click("Create");
    String first = browser.code("the key");
    browser.confirm("Done").sees("Queues: mail");
    assertEquals(List.of(), browser.accessibilityViolations());
    assertTrue(sessionOf(first).contains("\"scopes\":[\"read\",\"write\"]"), sessionOf(first));

    browser.click("deploy", "Rotate").type("Keep the old value", "0s").confirm("Rotate");
    String second = browser.code("the key");
    assertFalse(sessionOf(first).contains("deploy"));
    assertTrue(sessionOf(second).contains("deploy"));
    browser.confirm("Done").click("deploy", "Delete").confirm("Delete").sees("No API keys.");

    browser.click("Audit log").sees("DELETE /keys/{id}").click("POST /keys/{id}/rotate");
    browser.stopsSeeing("DELETE /keys/{id}").sees("POST /keys/{id}/rotate");
    assertEquals(List.of(), browser.accessibilityViolations());
  }

  private static String sessionOf(String key) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + "/session"));
      return client
          .send(request.header("Authorization", "Bearer " + key).build(), BodyHandlers.ofString())
          .body();
    }
  }
}
