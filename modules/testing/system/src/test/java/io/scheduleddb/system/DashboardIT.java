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
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Common tasks in the dashboard, performed in a real browser.
@Timeout(300)
class DashboardIT {
  private static final int REMINDERS = 500;

  private final Instant tomorrow = tomorrow();

  @TempDir private static Path folder;
  private static Receiver receiver;
  private static ServerProcess node;
  private static ApiClient api;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    receiver = new Receiver().on("/broken", Behavior.status(500));
    node = ServerProcess.started(IMAGE, folder, Map.of("SLOT_GAP", "1s"));
    api = node.awaitHealthy(WAIT_TIMEOUT).api();
    String reminders =
        IntStream.range(0, REMINDERS)
            .mapToObj(i ->
                "{\"id\":\"reminder-%d\",\"timestamp\":\"%s\",\"webhook_url\":\"%s\",\"labels\":{\"kind\":\"reminder\"}}"
                    .formatted(i, tomorrow(), receiver.url("/")))
            .collect(Collectors.joining(",", "[", "]"));
    assertEquals(200, api.post("/jobs/batch", reminders).status());
    browser = new Browser(node.url());
  }

  /// Returns the same instant for the whole day.
  private static Instant tomorrow() {
    return Instant.now().truncatedTo(ChronoUnit.DAYS).plus(40, ChronoUnit.HOURS);
  }

  @AfterAll
  static void stop() {
    // Closes only those that were started.
    try (Receiver _ = receiver;
        ServerProcess _ = node;
        Browser _ = browser) {}
  }

  private static void create(String json) throws Exception {
    ApiClient.Response response = api.post("/jobs", json);
    assertEquals(201, response.status(), response.body());
  }

  @Test
  void redeliversTheFailedExecutionsOfACustomer() throws Exception {
    create(
        "{\"id\":\"invoice\",\"delay\":\"0s\",\"retry\":{\"max_attempts\":1},\"labels\":{\"customer\":\"42\"},"
            + "\"webhook_url\":\""
            + receiver.url("/broken")
            + "\"}");
    Await.LONG.untilValue(
        "the job fails",
        () -> api.get("/jobs/invoice").body(),
        it -> it.contains("\"status\":\"failed\""));
    browser
        .open("failures")
        .search("label:customer:42")
        .sees("label:customer:42")
        .sees("answered 500");
    receiver.on("/broken", Behavior.status(204));
    browser.click("Redeliver all").sees("Redeliver 1 execution?").confirm("Redeliver 1 execution");
    browser.sees("1 execution queued for redelivery.");
    Await.LONG.untilValue(
        "the job completes",
        () -> api.get("/jobs/invoice").body(),
        it -> it.contains("\"completed\""));
  }

  @Test
  void explainsWhyTheReportDidNotRun() throws Exception {
    String calendar = "{\"time_zone\":\"UTC\",\"dates\":[\"2030-12-25\"]}";
    assertEquals(201, api.send("PUT", "/calendars/holidays", calendar, Map.of()).status());
    create(
        "{\"id\":\"report\",\"name\":\"Nightly report\",\"cron_expression\":\"30 2 * * *\",\"exclude_calendars\":"
            + "[\"holidays\"],\"webhook_url\":\""
            + receiver.url("/")
            + "\"}");
    browser
        .open("jobs/report")
        .sees("Every day at 02:30")
        .set("Time to explain", "2030-12-25T02:30:00")
        .click("Explain")
        .sees("Next scheduled time: Dec 26, 2030");
    assertTrue(browser.text().split("holidays").length > 2, "in the details and the explanation");
  }

  @Test
  void pausesOneQueue() throws Exception {
    assertEquals(201, api.send("PUT", "/queues/mail", "{\"concurrency\":5}", Map.of()).status());
    assertEquals(201, api.send("PUT", "/queues/print", "{\"concurrency\":1}", Map.of()).status());
    browser.open("queues").click("print", "Pause").sees("print is paused.");
    assertTrue(api.get("/queues/print").body().contains("\"paused\":true"));
    assertTrue(api.get("/queues/mail").body().contains("\"paused\":false"));
  }

  @Test
  void movesFiveHundredReminders() throws Exception {
    browser.open("jobs").type("Label", "kind:reminder").sees("500 found").click("Move");
    browser
        .sees("Move 500 jobs?")
        .type("Move by", "1h")
        .confirm("Move 500 jobs")
        .sees("500 moved.");
    Instant moved = tomorrow.plus(1, ChronoUnit.HOURS);
    assertTrue(api.get("/jobs/reminder-77").body().contains("\"next_due\":\"" + text(moved)));
  }

  private static String text(Instant instant) {
    return instant.toString().replace("Z", "");
  }

  @Test
  void createsAJobForTheLastWorkingDayOfEachMonth() throws Exception {
    browser
        .open("jobs/new")
        .click("Rule")
        .type(
            "Recurrence rule",
            "FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;BYHOUR=18;BYMINUTE=0;BYSECOND=0")
        .type("Time zone", "Europe/Madrid")
        .type("URL to call", receiver.url("/close"))
        .type("Name", "Month-end close")
        .type("ID", "month-end")
        .sees("6:00:00 PM")
        .click("Create")
        .sees("The job was created.");
    assertTrue(api.get("/jobs/month-end").body().contains("Europe/Madrid"));
  }

  @Test
  void stopsACampaignThatHasATypo() throws Exception {
    for (int i = 0; i < 3; i++) {
      create(
          "{\"id\":\"wave-%d\",\"delay\":\"2h\",\"webhook_url\":\"%s\"}"
              .formatted(i, receiver.url("/campain")));
    }
    browser
        .open("jobs")
        .type("Search by ID, name, URL, handler or payload", "CAMPAIN")
        .sees("3 found");
    browser.click("Cancel").confirm("Cancel 3 jobs").sees("3 cancelled.");
    assertTrue(api.get("/jobs/wave-2").body().contains("\"status\":\"cancelled\""));
  }

  @Test
  void managesTheJobsOfOneTeam() throws Exception {
    assertFalse(browser.open("jobs").sees("found").has("Namespace: default"));
    browser.open("namespaces?new=1").type("Name", "billing").type("Jobs", "9").click("Create");
    browser.sees("9 jobs");
    String job =
        "{\"id\":\"invoices\",\"delay\":\"1h\",\"webhook_url\":\"" + receiver.url("/") + "\"}";
    assertEquals(201, api.post("/namespaces/billing/jobs", job).status());

    browser.open("billing", "now").sees("1 stored job (limit 9)");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.click("Jobs").sees("1 found");
    browser.click("Namespace: billing").click("All namespaces").sees("Job Namespace");
    browser.click("invoices").click("Pause").sees("invoices: paused.");
    assertTrue(api.get("/namespaces/billing/jobs/invoices").body().contains("\"paused\""));

    browser.open("namespaces").click("billing", "Delete").sees("This deletes 1 job ");
    browser.type("Type its name", "billing").confirm("Delete").sees("billing was deleted.");
    assertEquals(404, api.get("/namespaces/billing").status());
  }

  @Test
  void deletingACalendarNamedTwoDotsDoesNotDeleteItsNamespace() throws Exception {
    assertEquals(201, api.send("PUT", "/namespaces/dots", "{}", Map.of()).status());
    String calendar = "{\"yearly\":[\"12-25\"]}";
    assertEquals(
        201, api.send("PUT", "/namespaces/dots/calendars/..", calendar, Map.of()).status());
    browser.open("dots", "calendars").click("Delete").confirm("Delete");
    browser.sees("Use the command line.");
    assertEquals(200, api.get("/namespaces/dots/calendars/..").status());
    assertTrue(api.delete("/namespaces/dots?force=true").isOk());
  }

  @Test
  void everyPageIsAccessibleFitsAPhoneAndLogsNoErrors() throws Exception {
    create("{\"id\":\"shown\",\"interval\":\"1h\",\"webhook_url\":\"" + receiver.url("/") + "\"}");
    Object execution = api.post("/jobs/shown/trigger", "{}").json().get("scheduled_at");
    Await.LONG.untilValue(
        "an execution completes",
        () -> api.get("/jobs/shown/executions").body(),
        it -> it.contains("completed"));
    List<String> pages =
        List.of(
            "now",
            "schedules",
            "timeline",
            "workers",
            "errors?of=attempts",
            "jobs?q=shown",
            "jobs/shown",
            "jobs/new",
            "executions",
            "executions/shown/" + execution,
            "queues",
            "queues/empty",
            "calendars",
            "secrets",
            "namespaces",
            "namespaces?new=1",
            "cluster");
    var _ = browser.consoleErrors(); // Discards the entries of earlier tests.
    List<String> violations = new ArrayList<>();
    browser.open("unknown").sees("Page not found");
    for (String page : pages) {
      browser.go(page).stopsSeeing("Loading");
      browser.run("document.querySelectorAll('details').forEach(each => each.open = true)");
      // Each theme is checked at one width, and the last one restores the width of the window.
      for (String scheme : List.of("dark", "light")) {
        browser.theme(scheme).asPhone(scheme.equals("dark"));
        browser.controlsOutsideThePage().forEach(each -> violations.add(page + ": " + each));
        browser
            .accessibilityViolations()
            .forEach(each -> violations.add(page + ", " + scheme + ": " + each));
      }
    }
    assertEquals(List.of(), violations);
    assertEquals(List.of(), browser.consoleErrors());
  }

  @Test
  void aReadOnlyUserSignsInAndSeesNoActions() throws Exception {
    Path file = Files.writeString(folder.resolve("admin.key"), "the-key-of-the-administrator");
    Map<String, String> settings = Map.of("ADMIN_KEY_FILE", file.toString(), "NODE_ID", "n2");
    try (ServerProcess guarded = ServerProcess.started(IMAGE, folder.resolve("guarded"), settings);
        Browser other = new Browser(guarded.awaitHealthy(WAIT_TIMEOUT).url())) {
      String wanted = "{\"name\":\"office\",\"scopes\":[\"read\"]}";
      String key = String.valueOf(guarded.api().post("/keys", wanted).json().get("key"));
      other
          .open("jobs")
          .type("API key", "sdb_wrong")
          .click("Sign in")
          .sees("it is mistyped, expired or deleted");
      other.type("API key", key).click("Sign in").sees("There are no jobs yet.");
      other.sees("office (read only)");
      assertFalse(other.has("New job"));
      assertFalse(other.has("API keys"));
      other.asPhone(true).click("Menu").click("Sign out").sees("Sign in");
    }
  }

  @Test
  void theFirstPageTransfersLessThan150Kilobytes() throws Exception {
    browser.open("now").sees("Latest failures").stopsSeeing("Loading");
    Object bytes =
        browser.run(
            """
            return performance.getEntries()
                .reduce((sum, each) => sum + (each.encodedBodySize ?? 0), 0);
            """);
    assertTrue(bytes instanceof Long size && size > 20_000 && size < 150_000, bytes + " bytes");
  }
}
