package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Shows the steps and waits of `tryStep` and `waitForAny`, which it stores as the SDKs do.
@Timeout(300)
class DashboardCallsIT {
  private static final String EVENTS =
      "{'event':'paid','timeout':'364d'},{'event':'withdrawn','timeout':'364d'}";

  @TempDir private static Path folder;
  private static NodeUnderTest node;
  private static Browser browser;

  private String job = "";
  private String lease = "";

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    node = new NodeUnderTest(folder, Map.of());
    browser = new Browser(node.node.url());
  }

  @AfterAll
  static void stop() {
    try (NodeUnderTest _ = node;
        Browser _ = browser) {}
  }

  private static ApiClient.Response post(String path, String body) throws Exception {
    ApiClient.Response response = node.api.post(path, body.replace('\'', '"'));
    assertTrue(response.isOk(), response::body);
    return response;
  }

  private void begin(String id) throws Exception {
    job = id;
    post("/jobs", "{'id':'%s','queue':'%1$s','handler':'run','delay':'0s'}".formatted(id));
    resume();
  }

  private void resume() throws Exception {
    String poll = "{'resumable':true,'handlers':['run']}";
    Map<?, ?> granted =
        Json.objects(post("/queues/" + job + "/leases", poll).json(), "leases").getFirst();
    lease = "/leases/" + granted.get("token");
  }

  private void step(String name, int use, String result) throws Exception {
    post(lease + "/step", "{'name':'%s','use':%d,'result':%s}".formatted(name, use, result));
  }

  private void failTry(String name, int use, String reason, boolean isLast) throws Exception {
    step(
        name,
        use,
        "{'(failed)':{'key':'k','reason':'%s','last':%b%s}}"
            .formatted(reason, isLast, isLast ? "" : ",'delay_ms':0"));
    if (isLast) {
      step(name + " (failed)", use, "null");
    } else {
      suspend("{'name':'%s (backoff)','use':%d,'delay':'0s'}".formatted(name, use));
      resume();
    }
  }

  private void suspend(String waits) throws Exception {
    post(lease + "/suspend", "{'waits':[" + waits + "]}");
  }

  private Browser open() throws Exception {
    return browser
        .open("executions/" + job + "/" + node.api.get("/jobs/" + job).json().get("timestamp"))
        .sees("Attempt 1");
  }

  /// Asserts the rows below the attempt: indentation, color, name, note, message and openness.
  private static void assertRows(String expected) {
    String script =
        """
        return [...document.querySelectorAll('.span:not(.depth-0)')].map(row =>
          (row.matches('.depth-2') ? '  ' : '') + [
            row.classList[1], ...['.name', '.remark', '.message'].map(part => row.querySelector(part)?.textContent),
            row.querySelector('.open') && 'open',
          ].filter(Boolean).join(' | ').replace(/(Times out|Wakes) [^|]*/, '$1 … ') + '\\n').join('');
        """;
    assertEquals(expected, browser.run(script));
  }

  @Test
  void theTriesOfAStepAreShownTogetherWithTheirReasons() throws Exception {
    begin("trip");
    failTry("flight", 1, "<b>503</b>", false);
    step("hotel", 1, "7");
    failTry("flight", 2, "sold out", true);
    failTry("card", 1, "declined", true);
    failTry("train", 1, "busy", false);
    step("train", 2, "42");
    post(lease + "/step", "{'name':'bus','failure':true,'result':{'reason':'on strike'}}");
    step("bus (failed)", 1, "null");
    step(
        "taxi", 1, "{'(failed)':{'key':'k','reason':'no driver','last':false,'delay_ms':3600000}}");
    suspend("{'name':'taxi (backoff)','delay':'1h'}");

    open();

    assertRows(
        """
        bad | flight | 2 tries
          bad | Try 1 | <b>503</b>
          asleep | Backoff
          bad | Try 2 | sold out
        good | hotel | 7
        bad | card | declined
        good | train | 2 tries
          bad | Try 1 | busy
          asleep | Backoff
          good | Try 2 | 42
        bad | bus | on strike
        warn | taxi | 1 try so far | open
          bad | Try 1 | no driver
          asleep | Backoff | Wakes … | open
        """);
    assertEquals(List.of(), browser.accessibilityViolations());
  }

  @Test
  void aCompletedExecutionStillShowsWhichTriesHaveFailed() throws Exception {
    begin("fallback");
    failTry("train", 1, "busy", false);
    step("train", 2, "42");
    failTry("card", 1, "declined", true);
    failTry("taxi", 1, "no driver", false);
    failTry("taxi", 2, "no driver", true);
    step("taxi", 3, "7");
    post(lease + "/complete", "{}");

    open();

    assertRows(
        """
        good | train | 2 tries
          bad | Try 1 | Failed
          asleep | Backoff
          good | Try 2
        bad | card | Failed
        bad | taxi | 2 tries
          bad | Try 1 | Failed
          asleep | Backoff
          bad | Try 2 | Failed
        good | taxi (use 3)
        """);
  }

  @Test
  void theLosersOfADecidedCallDoNotLookLikeOpenWaits() throws Exception {
    begin("order");
    suspend(EVENTS + ",{'name':'answer (deadline)','delay':'7d'}");
    open().sees("Waiting for an event");
    assertRows(
        """
        asleep | answer | Waiting | open
          asleep | paid | open
          asleep | withdrawn | open
          asleep | Deadline | Times out … | open
        """);
    browser.click("End sleep").sees("The wait \"answer\" times out").confirm("Back");
    browser.click("Send event").sees("Waits for\npaid\nwithdrawn").confirm("paid");
    browser.type("Value (JSON)", "20").confirm("Send event").sees("The event was sent.");
    resume();
    step("answer (decision)", 1, "{'event':'paid'}");
    suspend("{'name':'warranty','delay':'30d'}");

    open().sees("Wakes in");
    String decided =
        """
        asleep | answer | paid
          asleep | paid%s
          calm | withdrawn | Did not arrive
          calm | Deadline | Not reached
        """;
    assertRows(decided.formatted(" | 20") + "asleep | warranty | Wakes … | open\n");
    assertFalse(browser.has("Send event"));
    assertEquals(List.of(), browser.accessibilityViolations());

    post("/jobs/order/events", "{'name':'withdrawn'}");
    resume();
    post(lease + "/complete", "{}");
    open();
    assertRows(
        decided.formatted("").replace("Did not arrive", "Arrived later")
            + "calm | warranty | Not finished\n");
  }

  @Test
  void eachRoundOfALoopShowsTheEventThatItHasConsumed() throws Exception {
    String round =
        "{'event':'paid','use':%d,'timeout':'364d'},{'name':'answer (deadline)','use':%1$d,'delay':'1d'}";
    begin("invoice");
    suspend(round.formatted(1));
    post("/jobs/invoice/events", "{'name':'paid','value':30,'id':'a'}");
    resume();
    step("answer (decision)", 1, "{'event':'paid'}");
    suspend(round.formatted(2));

    open().click("Send event").type("Value (JSON)", "70").confirm("Send event");
    browser.sees("an event without an ID is ignored").type("ID (optional)", "b");
    browser.confirm("Send event").sees("The event was sent.");
    post("/jobs/invoice/events", "{'name':'paid','value':5,'id':'c'}");
    resume();
    step("answer (decision)", 2, "{'event':'paid','use':2}");
    suspend("{'name':'warranty','delay':'30d'}");

    open().sees("Wakes in");
    assertRows(
        """
        asleep | answer | paid
          asleep | paid | 30
          calm | Deadline | Not reached
        asleep | answer (use 2) | paid
          asleep | paid (use 2) | 70
          calm | Deadline | Not reached
        asleep | paid (use 3) | 5
        asleep | warranty | Wakes … | open
        """);
  }

  @Test
  void eachRoundOfALoopShowsTheEventsThatTheFirstHasOpened() throws Exception {
    begin("dunning");
    suspend(EVENTS + ",{'name':'answer (deadline)','delay':'0s'}");
    resume();
    step("answer (decision)", 1, "{'event':null}");
    step("remind", 1, "null");
    suspend(EVENTS + ",{'name':'answer (deadline)','use':2,'delay':'1d'}");

    open();

    assertRows(
        """
        asleep | answer | Timed out
          calm | paid | Did not arrive
          calm | withdrawn | Did not arrive
          asleep | Deadline
        good | remind
        asleep | answer (use 2) | Waiting | open
          asleep | paid | open
          asleep | withdrawn | open
          asleep | Deadline | Times out … | open
        """);
    browser.click("Send event").sees("Waits for\npaid\nwithdrawn").confirm("Back");
  }
}
