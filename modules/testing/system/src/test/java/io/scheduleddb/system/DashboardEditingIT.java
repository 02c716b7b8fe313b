package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.receiver.Behavior;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard's forms change only what the user edited. The browser is in Europe/Berlin, where
/// 02:00 to 03:00 is skipped on 2037-03-29 and repeated on 2037-10-25.
@Timeout(300)
class DashboardEditingIT {
  private static final String PAYLOAD = "{\"order\":1234567890123456789,\"price\":19.90}";

  /// Changes every input and changes it back.
  private static final String RETYPE_EVERY_INPUT =
      """
      const inputs = 'form :is(input, textarea):not([type=checkbox])';
      for (const input of document.querySelectorAll(inputs)) {
        const original = input.value;
        for (const value of [input.type === 'datetime-local' ? '2040-01-01T00:00' : '7', original]) {
          input.value = value;
          input.dispatchEvent(new Event('input'));
          await Promise.resolve();
        }
      }
      """;

  @TempDir private static Path folder;
  private static NodeUnderTest node;
  private static ApiClient api;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    node = new NodeUnderTest(folder);
    api = node.api;
    browser = new Browser(node.node.url()).inZone("Europe/Berlin");
  }

  @AfterAll
  static void stop() {
    try (NodeUnderTest _ = node;
        Browser _ = browser) {}
  }

  private static void send(String method, String path, String body) throws Exception {
    ApiClient.Response response = api.send(method, path, body, Map.of());
    assertTrue(response.isOk(), response.body());
  }

  private static @Nullable Object field(String path, String name) throws Exception {
    return api.get(path).json().get(name);
  }

  private static void assertStored(String id, String json) throws Exception {
    String job = api.get("/jobs/" + id).body();
    assertTrue(job.contains(json), job);
  }

  private static void save() throws Exception {
    browser.click("Save").sees("The job was saved.").sees("History");
  }

  @Test
  void editingACompletedJobDoesNotRunItAgain() throws Exception {
    node.create("done", "\"timestamp\":\"2020-01-01T00:00:00.719Z\"", "/done");
    Await.LONG.untilValue(
        "the job completes", () -> field("/jobs/done", "status"), "completed"::equals);
    browser.open("jobs/done?edit=1").type("Name", "Renamed");
    save();
    browser.click("Edit").type("Payload", PAYLOAD).click("Save").sees("19.90").sees("History");
    assertEquals("Renamed", field("/jobs/done", "name"));
    assertEquals("completed", field("/jobs/done", "status"));
    assertEquals("2020-01-01T00:00:00.719Z", field("/jobs/done", "timestamp"));

    browser.set("Time to explain", "2020-01-01T01:00:00").click("Explain").sees("00:00:00.719Z");
    assertFalse(browser.text().contains("Next scheduled time"), browser.text());

    browser.open("jobs?q=done").click("Select done").click("Move").sees("No jobs can be moved.");
    assertEquals(1, node.receiver.received().stream().filter(c -> c.job().equals("done")).count());
  }

  @Test
  void aFixedHourDoesNotInheritTheDstRuleOfAnHourlyJob() throws Exception {
    String hourly = "{\"cron_expression\":\"30 * * * *\",\"time_zone\":\"Europe/Berlin\"";
    for (String stored : List.of("", ",\"dst_overlap\":\"twice\"")) {
      for (String payload : List.of("", PAYLOAD)) {
        send("PUT", "/jobs/hourly", hourly + stored + "}");
        browser.open("jobs/hourly?edit=1").set("Cron expression", "30 2 * * *");
        browser.set("Payload", payload);
        save();
        assertEquals("once", field("/jobs/hourly", "dst_overlap"));
      }
    }
  }

  @Test
  void untouchedFieldsKeepTheirExactValues() throws Exception {
    send(
        "PUT",
        "/jobs/exact",
        """
        {"timestamp":"2037-10-25T01:30:00.500Z","payload":%s,"description":" two\\r\\nlines",
         "labels":{"owner":"Ada Lovelace","old":"x"}}\
        """
            .formatted(PAYLOAD));
    browser.open("jobs/exact?edit=1").type("Name", "Exact");
    browser.expand("Labels").click("Remove label 1");
    browser.click("Add label").type("Label 2 key", "team").type("Label 2 value", "R and D: east");
    save();
    browser.sees("1234567890123456789").sees("19.90").sees("(UTC+01:00)");
    assertStored("exact", "\"payload\":" + PAYLOAD);
    assertEquals("2037-10-25T01:30:00.500Z", field("/jobs/exact", "timestamp"));
    assertEquals(" two\r\nlines", field("/jobs/exact", "description"));
    assertEquals(
        Map.of("owner", "Ada Lovelace", "team", "R and D: east"), field("/jobs/exact", "labels"));
  }

  @Test
  void anEditedPayloadReplacesTheOldOneAndACloneCopiesEverySetting() throws Exception {
    send(
        "PUT",
        "/jobs/quartz",
        """
        {"cron_expression":"0 0 9 ? * MON","cron_dialect":"quartz","retry":{"max_attempts":7},
         "webhook_url":"%s","webhook_headers":{"X-Team":"a"},"payload":{"removed":1}}\
        """
            .formatted(node.receiver.url("/")));
    String payload = "{\"2\":1.0e400,\"1\":null,\"text\":\"a, \\\"b\\\": {c}\"}";
    browser.open("jobs/quartz?edit=1").sees("9:00:00").type("Payload", payload);
    save();
    browser.click("Clone").type("ID", "copy").click("Create").sees("The job was created.");
    for (String id : new String[] {"quartz", "copy"}) {
      assertStored(id, "\"payload\":" + payload);
      assertStored(id, "\"X-Team\":\"a\"");
      assertStored(id, "\"max_attempts\":7");
    }
  }

  @Test
  void aBinaryPayloadSurvivesEditingAndCloning() throws Exception {
    send(
        "PUT",
        "/jobs/binary",
        "{\"delay\":\"1h\",\"webhook_url\":\"%s\",\"payload_base64\":\"AP8NCg==\"}"
            .formatted(node.receiver.url("/")));
    browser.open("jobs/binary?edit=1").type("Name", "Binary");
    save();
    browser.sees("AP8NCg==").click("Clone").type("ID", "bytes").click("Create");
    browser.sees("The job was created.");
    assertEquals("AP8NCg==", field("/jobs/binary", "payload_base64"));
    assertEquals("AP8NCg==", field("/jobs/bytes", "payload_base64"));
  }

  @Test
  void aSkippedTimeIsRejectedAndARepeatedOneOffersBothInstants() throws Exception {
    browser.open("jobs/new").click("No call").type("ID", "dst").type("Payload", PAYLOAD);
    browser.set("When", "2037-03-29T02:30:00").click("Create").sees("doesn't exist in Europe/");
    browser.set("When", "2037-10-25T02:30:00").select("This time occurs twice", "After");
    browser.click("Create").sees("The job was created.");
    assertStored("dst", "\"timestamp\":\"2037-10-25T01:30:00");
    assertStored("dst", "\"payload\":" + PAYLOAD);

    browser.click("Edit").click("Interval").type("Interval", "1h");
    save();
    assertEquals("PT1H", field("/jobs/dst", "interval"));
  }

  @Test
  void aConcurrentEditIsExplainedAndBothChangesSurvive() throws Exception {
    send("PUT", "/jobs/shared", "{\"cron_expression\":\"0 9 * * *\"}");
    browser.open("jobs/shared?edit=1").type("Name", "Mine");
    send("PATCH", "/jobs/shared", "{\"cron_expression\":\"0 5 * * *\"}");
    browser.click("Save").sees("changed while you were editing").sees("\"0 5 * * *\"");
    assertEquals("Mine", browser.value("Name"));
    assertNotEquals("Mine", field("/jobs/shared", "name"));

    // A new revision without an edit, as after each execution, is not a conflict.
    send("POST", "/jobs/shared/pause", "{}");
    save();
    assertEquals("Mine", field("/jobs/shared", "name"));
    assertEquals("0 5 * * *", field("/jobs/shared", "cron_expression"));
  }

  @Test
  void queueAndNamespaceFormsKeepConcurrentChanges() throws Exception {
    send("PUT", "/queues/mail", "{\"concurrency\":5}");
    browser.open("queues").click("mail", "Edit").type("Concurrency", "7");
    browser.type("Starts", "20").type("Per", "1m");
    send("PUT", "/queues/mail", "{\"concurrency\":6,\"key_concurrency\":3}");
    browser.click("Save").sees("set \"Concurrency\" to 6").click("Save");
    browser.sees("was saved.").sees("20 starts per minute");
    String queue = api.get("/queues/mail").body();
    assertTrue(queue.contains("\"concurrency\":7,\"key_concurrency\":3"), queue);

    send("PUT", "/namespaces/team", "{\"max_jobs\":5}");
    browser.open("namespaces/team").type("Jobs", "7");
    send("PUT", "/namespaces/team", "{\"max_jobs\":6,\"concurrency\":3}");
    browser.click("Save").sees("Someone else set \"Jobs\" to 6").click("Save");
    browser.sees("7 jobs").sees("3 concurrent calls");
  }

  @Test
  void theQueueFormAddsChangesAndRemovesKeyOverrides() throws Exception {
    String padded = "\" <b>a/b \":{\"rate\":{\"starts\":9,\"per\":\"PT1.5S\",\"burst\":3}}";
    send(
        "PUT",
        "/queues/crm",
        "{\"order\":\"fair\",\"key_concurrency\":2,\"key_rate\":{\"starts\":5,\"per\":\"1s\"},"
            + ("\"key_overrides\":{" + padded + ",\"old\":{\"concurrency\":3}}}"));
    browser.open("queues/crm?edit=1").select("Key during a backoff", "release");
    browser.click("Remove override 2").click("Add override").type("Key of override 2", "acme");
    browser.click("Save").sees("\"acme\" needs a concurrency or a rate.");
    browser.type("Concurrency of override 2", "2000").click("Save").sees("acme/concurrency: must");
    browser.type("Concurrency of override 2", "20").type("Starts of override 2", "50");
    browser.type("Per of override 2", "1s");
    assertEquals(List.of(), browser.accessibilityViolations());
    send("PATCH", "/queues/crm", "{\"concurrency\":30}");
    browser.click("Save").sees("was saved.").sees("Released:").sees("50 starts per second");
    browser.sees("<b>a/b");
    String queue = api.get("/queues/crm").body();
    String acme = "\"acme\":{\"concurrency\":20,\"rate\":{\"starts\":50,\"per\":\"PT1S\"}}";
    assertTrue(queue.contains("\"key_overrides\":{" + padded + "," + acme + "}"), queue);
    assertTrue(queue.contains("\"concurrency\":30"), queue);
  }

  @Test
  void importingACalendarAsksBeforeReplacingOne() throws Exception {
    send("PUT", "/calendars/closed", "{\"yearly\":[\"12-25\"]}");
    Path file =
        Files.writeString(
            folder.resolve("closed.ics"),
            """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART;VALUE=DATE:20370101
            END:VEVENT
            END:VCALENDAR
            """);
    browser.open("calendars").upload(file).sees("Replace the calendar closed?");
    assertTrue(api.get("/calendars/closed").body().contains("12-25"));
    browser.confirm("Replace").sees("was imported.").sees("0 excluded days");
  }

  @Test
  void aNotificationRuleSurvivesEditingAndItsFailureIsShown() throws Exception {
    node.receiver.on("/gone", Behavior.status(400));
    String rule =
        "{\"url\":\"%s\",\"format\":\"slack\",\"headers\":{\"X-Team\":\"a\"},\"after\":1}"
            .formatted(node.receiver.url("/gone"));
    node.create("notifies", "\"interval\":\"24h\",\"on_failure\":" + rule, "/gone");
    send("POST", "/jobs/notifies/trigger", "{}");
    Await.LONG.untilValue(
        "the notification fails",
        () -> api.get("/jobs?label=notice_of:notifies&status=failed").body(),
        it -> it.contains("notice-"));
    browser.open("jobs/notifies?edit=1").type("Payload", PAYLOAD);
    save();
    assertStored("notifies", rule);
    browser.sees("Slack: ").sees("1 notification could not be delivered.");
    browser.open("").sees("Latest failures").sees("1 notification could not be delivered.");
  }

  @Test
  void theFormHasAnInputForEveryFieldOfTheSchema() throws Exception {
    browser.open("jobs/new").expand("Long-running work").select("Completion", "callback");
    Object inputs =
        browser.run(
            """
            const ids = new Set();
            for (const tab of document.querySelectorAll('.part button')) {
              tab.click();
              await new Promise(resolve => setTimeout(resolve));
              document.querySelectorAll('form [id$=-help]').forEach(each => ids.add(each.id));
            }
            return [...ids];
            """);
    List<String> missing = new ArrayList<>();
    for (Object described : (List<?>) Objects.requireNonNull(field("/job-schema", "fields"))) {
      Map<?, ?> field = (Map<?, ?>) described;
      String path =
          (field.containsKey("group") ? field.get("group") + "-" : "") + field.get("name");
      if (!((List<?>) Objects.requireNonNull(inputs)).contains("field-" + path + "-help")) {
        missing.add(path);
      }
    }
    // The tabs for the kind of schedule set these.
    missing.removeAll(List.of("type", "manual"));
    assertEquals(List.of(), missing);
  }

  @Test
  void theJsonViewAcceptsEveryNotationAndReportsUnknownFields() throws Exception {
    String job =
        """
        {"id":"raw","interval":"1h","time_zone":"Asia/Tokyo","start_date":"2037-01-01T09:00:00",
         "on_failure":"none","payload":%s%s}\
        """;
    browser.open("jobs/new").click("JSON");
    browser
        .set("Job as JSON", job.formatted(PAYLOAD, ",\"colour\":1"))
        .click("Form")
        .sees("colour");
    browser.set("Job as JSON", job.formatted(PAYLOAD, "")).click("Form").click("No call");
    browser.type("Name", "Raw").click("Create").sees("The job was created.");
    assertStored("raw", "\"start_date\":\"2037-01-01T00:00:00");
    assertStored("raw", "\"on_failure\":{\"url\":\"none\"");
    assertStored("raw", "\"payload\":" + PAYLOAD);
  }

  /// Run it with `-Ddashboard.seed` and `-Ddashboard.jobs` to try other jobs.
  @Test
  void openingAndSavingGeneratedJobsChangesNothingElse() throws Exception {
    long seed = Long.getLong("dashboard.seed", 1);
    GeneratedJobs jobs = new GeneratedJobs(seed);
    List<String> files = new ArrayList<>();
    browser.open("unknown").sees("Page not found");
    for (int i = 0; i < Integer.getInteger("dashboard.jobs", 5); i++) {
      String id = "generated-" + i;
      String job = jobs.next();
      send("PUT", "/jobs/" + id, job);
      String before = stored(id);
      browser.go("jobs/" + id + "?edit=1").sees("What to run").run(RETYPE_EVERY_INPUT);
      if (i % 3 == 0) {
        browser.click("JSON").click("Form");
      }
      // A new payload object is saved with PUT, and any other change with PATCH.
      boolean replaces = i % 2 == 1 && before.contains(GeneratedJobs.PAYLOAD_MARK);
      String field = replaces ? "Payload" : "Name";
      String mark = replaces ? GeneratedJobs.PAYLOAD_MARK : GeneratedJobs.NAME;
      browser
          .set(field, browser.value(field).replace(mark, "edited"))
          .click("Save")
          .sees("History");
      assertEquals(before.replace(mark, "edited"), stored(id), "seed " + seed + ": " + job);
      files.add(browser.click("YAML").code("the job"));
    }
    Files.writeString(folder.resolve("generated.yaml"), String.join("\n---\n", files));
    String changes = shell("scheduled-db apply --dry-run -f generated.yaml");
    assertEquals(
        files.size(), changes.lines().filter(line -> line.contains(" unchanged")).count(), changes);
  }

  @Test
  void theCopiedCommandsRecreateTheJob() throws Exception {
    send("PUT", "/jobs/copied", GeneratedJobs.withAwkwardText());
    String before = stored("copied");
    browser.open("jobs/copied");
    for (String command : List.of(browser.code("the job"), browser.click("CLI").code("the job"))) {
      assertTrue(api.delete("/jobs/copied").isOk());
      shell(command);
      assertEquals(before, stored("copied"), command);
    }
  }

  /// Returns a job as lists show it, which is without the DST rules that it didn't set.
  private static String stored(String id) throws Exception {
    String page = api.get("/jobs?sort=-created&limit=1&q=" + id).body();
    assertTrue(page.contains("\"id\":\"" + id + "\""), page);
    return page.substring(0, page.lastIndexOf(",\"created_at\":"));
  }

  private static String shell(String commands) throws Exception {
    Path script = Files.writeString(folder.resolve("commands.sh"), commands);
    Process shell =
        UserShell.of("sh " + script, folder, node.node.url()).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), output);
    return output;
  }
}
