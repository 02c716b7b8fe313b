package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.receiver.Behavior;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// Follows executions in the dashboard: calls, leases and dependent jobs.
@Timeout(300)
class DashboardExecutionsIT {
  private static final String HOURLY_RETRIES =
      "\"retry\":{\"initial_backoff\":\"1h\",\"max_backoff\":\"1h\",\"jitter\":\"none\"}";

  @TempDir private static Path folder;
  private static NodeUnderTest node;
  private static ApiClient api;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    Path key = Files.writeString(folder.resolve("secrets.key"), "ab".repeat(32));
    node = new NodeUnderTest(folder, Map.of("SECRETS_KEY_FILE", key.toString()));
    api = node.api;
    browser = new Browser(node.node.url());
  }

  @AfterAll
  static void stop() {
    try (NodeUnderTest _ = node;
        Browser _ = browser) {}
  }

  private static void awaitExecution(String job, String state) throws Exception {
    Await.LONG.untilValue(
        "an execution of " + job + " is " + state,
        () -> api.get("/executions?job=" + job + "&status=" + state).body(),
        it -> it.contains(job));
  }

  @Test
  void anEmptyNamespaceLeadsToAFirstJobAndItsChart() throws Exception {
    assertEquals(201, api.send("PUT", "/namespaces/fresh", "{}", Map.of()).status());
    browser.open("fresh", "now").click("Webhook example").type("Delay", "0s");
    browser.click("Create").sees("The job was created.");
    Await.LONG.untilValue(
        "the job completes",
        () -> api.get("/namespaces/fresh/jobs/hello").body(),
        it -> it.contains("\"completed\""));
    browser.click("Overview").click("30 days").sees("Attempts per 6 hours").sees("100%");

    browser.run("document.querySelector('[role=slider]').focus()");
    browser.press(Keys.END).sees("Succeeded\n1").press(Keys.ENTER).click("hello");
    browser.sees("Execution of hello").sees("HTTP 200");
  }

  @Test
  void aTestCallUsesAStoredSecretThatThePageMasks() throws Exception {
    browser.open("secrets").click("New secret").type("Name", "token").type("Value", "s3cr3t");
    browser.confirm("Store").sees("{secret:token}");
    browser.go("jobs/new").type("URL to call", node.receiver.url("/tested")).type("ID", "tested");
    browser.click("Add header").type("Header 1 name", "X-Token");
    browser.type("Header 1 value", "{secret:typo}").sees("Warning: ");
    // The button moves when the warning disappears.
    browser.type("Header 1 value", "{secret:token}").stopsSeeing("Warning: ");
    browser.click("Send test call").sees("HTTP 2");
    assertFalse(browser.expand("Request ").text().contains("s3cr3t"));
    assertEquals("s3cr3t", node.receiver.received().getLast().headers().get("x-token"));
    assertEquals(404, api.get("/jobs/tested").status());
  }

  @Test
  void anExecutionShowsEachAttemptAndCanBeRetriedAndCancelled() throws Exception {
    node.receiver.on("/down", Behavior.status(503));
    String settings =
        "\"delay\":\"0s\",\"payload\":1234567890123456789,\"webhook_headers\":{\"Authorization\":\"Bearer hidden\"},";
    node.create("charge", settings + HOURLY_RETRIES, "/down");
    awaitExecution("charge", "retrying");

    browser
        .open("executions")
        .click("Retrying 1")
        .search("error:503")
        .sees("error:503")
        .sees("Retry 1 now")
        .click("charge");
    browser.sees("Attempt 2 of 14").sees("HTTP 503").sees("********");
    assertFalse(browser.text().contains("hidden"), browser.text());
    assertTrue(browser.code("the request body").contains("\"data\": 1234567890123456789"));

    browser.click("Retry now").sees("Request of attempt 2");
    browser.click("Attempt 1");
    browser.sees("Request of attempt 1").sees("\"attempt\": 1");
    browser.click("Cancel execution").type("Reason", "refunded").confirm("Cancel execution");
    browser.sees("The execution was cancelled.").sees("refunded");
    awaitExecution("charge", "cancelled");
  }

  @Test
  void aWorkersProgressIsShownOnItsQueueAndItsExecution() throws Exception {
    browser.open("jobs/new").type("ID", "export").click("Delay").type("Delay", "0s");
    browser.click("Worker").type("Handler", "dump").type("Queue", "exports").click("Create");
    browser.sees("The job was created.");
    String poll = "{\"worker\":\"host-1\",\"handlers\":[\"dump\"]}";
    List<?> leases = (List<?>) api.post("/queues/exports/leases", poll).json().get("leases");
    String lease =
        "/leases/" + ((Map<?, ?>) Objects.requireNonNull(leases).getFirst()).get("token");
    api.post(lease + "/heartbeat", "{\"progress\":0.4,\"message\":\"<i>orders</i>\"}");

    browser.go("queues/exports").sees("host-1").sees("40%").sees("<i>orders</i>");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.click("export").sees("Execution of export").sees("40%");
    api.post(lease + "/complete", "{\"result\":{\"rows\":7}}");
    browser.sees("\"rows\": 7").stopsSeeing("40%");
  }

  @Test
  void theDependencyGraphFollowsARunAndARedelivery() throws Exception {
    node.receiver.on("/transform", Behavior.status(400));
    node.create("extract", "\"manual\":true", "/extract");
    node.create("transform", "\"after\":[\"extract\"]", "/transform");
    browser.open("jobs/new").type("ID", "load").click("After jobs");
    browser.type("After these jobs", "transform").click("No call").click("Create");
    browser.sees("Dependencies").go("jobs/extract").click("Run now");
    browser.type("Payload for this run", "[1234567890123456789]").confirm("Run now");
    awaitExecution("load", "skipped");
    assertTrue(
        node.receiver.received().stream()
            .anyMatch(call -> call.body().contains("[1234567890123456789]")));

    node.receiver.on("/transform", Behavior.status(204));
    browser.go("jobs/load").sees("Failed").sees("Skipped");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.click("List").click("transform", "transform").sees("Execution of transform");
    browser.click("Redeliver").confirm("Redeliver").stopsSeeing("Skipped");
    awaitExecution("load", "completed");
  }

  @Test
  void aRedeliveryCanResumeFromTheCheckpoint() throws Exception {
    String poll = "{\"handlers\":[\"run\"]}";
    assertEquals(
        201,
        api.post(
                "/jobs",
                "{\"id\":\"rows\",\"delay\":\"0s\",\"queue\":\"rows\",\"handler\":\"run\"}")
            .status());
    Object token =
        Json.objects(api.post("/queues/rows/leases", poll).json(), "leases")
            .getFirst()
            .get("token");
    assertEquals(
        200, api.post("/leases/" + token + "/fail", "{\"final\":true,\"checkpoint\":90}").status());
    browser
        .open("jobs/rows")
        .click("Redeliver")
        .confirm("Resume from the last checkpoint, if the job saved one");
    browser.confirm("Redeliver").sees("queued for redelivery");
    assertTrue(api.post("/queues/rows/leases", poll).body().contains("\"checkpoint\":90"));
  }

  @Test
  void searchTextIsParsedIntoTheTermsThatItWasWrittenFrom() {
    String script =
        """
        const { parseSearch } = await import('./search/search-text.js');
        let seed = 1;
        const pick = all => all[(seed = seed * 48271 % 2147483647) % all.length];
        const names = ['error', 'error_type', 'label'];
        const words = ['a', 'team:b', 'http://c/?d', 'é<i>', 'label:e', 'error'];
        return Array.from({ length: 500 }, () => {
          const terms = ['', pick(names), pick(names)].map(name => ({ name, value: `${pick(words)} ${pick(words)}` }));
          const text = terms.map(({ name, value }) =>
            (name && `${name}:`) + (value.includes('label:') ? `"${value}"` : value)).join(pick([' ', '  ']));
          return JSON.stringify(parseSearch(text, names)) === JSON.stringify(terms) ? [] : text;
        }).flat();
        """;
    assertEquals(List.of(), browser.open("executions").run(script));
  }

  @Test
  void neitherALongSleepNorALongJobFlattensTheRest() {
    String script =
        """
        const { timeScale } = await import('./waterfall/time-scale.js');
        const { durationAxis } = await import('./charts/axes.js');
        const end = 14 * 86400000;
        const { place } = timeScale([{ start: 0, end: 50, isWork: true }, { start: 50, end }]);
        return [place(50), place(end), durationAxis([40, 50, 100, 3600000]).place(100)].map(at => Math.round(at * 100));
        """;
    assertEquals(List.of(88L, 100L, 18L), browser.open("executions").run(script));
  }

  @Test
  void aSearchExplainsWhatItCovers() throws Exception {
    browser.open("executions").search("wroker:pod-7").sees("\"wroker:\" isn't a filter");
    browser.click("Search errors instead").sees("error:wroker:pod-7");
    browser
        .go("executions?worker=pod-7")
        .sees("with their last attempt")
        .sees("No failed attempts.");
    browser.go("executions?concurrency_key=%20acme").sees("acme\"");
  }

  @Test
  void aLongWaterfallShowsItsAttemptsItsChildrenInOrderAndUnfinishedWork() {
    String script =
        """
        const { html, render } = await import('./standalone.module.js');
        const { Waterfall } = await import('./waterfall/waterfall.js');
        const at = seconds => new Date(seconds * 1000).toISOString();
        const steps = Array.from({ length: 1000 }, (_, i) => ({
          name: `s${i}`, kind: 'step', done: true, attempt: i < 500 ? 1 : 2, started_at: at(i), ended_at: at(i + 1),
        }));
        const children = ['10', '2'].map(key =>
          ({ execution_id: key, child_key: key, child_group: 's0', state: 'waiting', attempts: [], scheduled_at: at(0) }));
        const execution = {
          state: 'running', scheduled_at: at(0), passes: [{ attempt: 2, started_at: at(500) }],
          attempts: [{ attempt: 1, started_at: at(0), ended_at: at(500), error_type: 'work_failed' }],
        };
        const page = document.createElement('div');
        render(html`<${Waterfall} history=${{ execution, steps, children }} />`, page);
        const texts = selector => [...page.querySelectorAll(selector)].map(each => each.textContent).join();
        return [texts('.depth-0 .name'), texts('.depth-2 .name'), texts('.message').endsWith('after the step s999'),
          page.querySelectorAll('.calm.depth-1 .work').length];
        """;
    assertEquals(
        List.of("Attempt 1,Attempt 2", "2,10", true, 2L), browser.open("executions").run(script));
  }

  @Test
  void theDurationInAListCoversAllAttempts() {
    String script =
        """
        const { html, render } = await import('./standalone.module.js');
        const { ExecutionTable } = await import('./executions/execution-table.js');
        const at = seconds => new Date(seconds * 1000).toISOString();
        const attempts = [1, 2].map(n =>
          ({ attempt: n, started_at: at(n * 40), ended_at: at(n * 40 + 3), response_time_ms: 3000 }));
        const row = { job_id: 'a', state: 'completed', outcome: 'completed', scheduled_at: at(0), attempts };
        const page = document.createElement('div');
        render(html`<${ExecutionTable} executions=${[row]} />`, page);
        return parseInt(page.querySelector('td.number').textContent.replace('#2', ''));
        """;
    assertEquals(43L, browser.open("executions").run(script));
  }
}
