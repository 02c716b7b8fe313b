package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// Finds and repairs the failures of worker jobs in the dashboard.
@Timeout(300)
class DashboardOnCallIT {
  private static final String NOW = "'delay':'0s'";

  @TempDir private static Path folder;
  private static NodeUnderTest node;
  private static Receiver collector;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    Browser.requireInstalled();
    collector = new Receiver();
    node =
        new NodeUnderTest(
            folder,
            Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                collector.url(""),
                "TRACE_URL_TEMPLATE",
                collector.url("/trace/{trace_id}")));
    browser = new Browser(node.node.url());
  }

  @AfterAll
  static void stop() {
    try (Receiver _ = collector;
        NodeUnderTest _ = node;
        Browser _ = browser) {}
  }

  private static ApiClient.Response post(String path, String body) throws Exception {
    ApiClient.Response response = node.api.post(path, body.replace('\'', '"'));
    assertTrue(response.isOk(), response::body);
    return response;
  }

  /// Creates a job in a queue that is named after its handler.
  private static void create(String id, String handler, String fields) throws Exception {
    post("/jobs", "{'id':'%s','queue':'%s','handler':'%2$s',%s}".formatted(id, handler, fields));
  }

  /// Returns the path of the handler's next lease.
  private static String lease(String handler) throws Exception {
    String poll = "{'worker':'host-7','resumable':true,'handlers':['" + handler + "']}";
    return "/leases/"
        + Json.objects(post("/queues/" + handler + "/leases", poll).json(), "leases")
            .getFirst()
            .get("token");
  }

  private static void fail(String handler, String error) throws Exception {
    post(lease(handler) + "/fail", "{'final':true,'error':'" + error + "'}");
  }

  private static String status(String job) throws Exception {
    return String.valueOf(node.api.get("/jobs/" + job).json().get("status"));
  }

  @Test
  void anOrderNumberLeadsToTheStackTraceAndTheHandlersCharts() throws Exception {
    create("pay", "charge", NOW + ",'payload':{'order':'ORD-48213','card':1234567890123456789}");
    post(
        lease("charge") + "/fail",
        "{'final':true,'error':'no card','stack_trace':'NPE\\n at Cards.<init>','log':'a\\n<i>b</i>'}");
    browser
        .open("queues")
        .sees("New queue")
        .run(
            "for (const key of '/ord-48213') document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}))");
    browser.sees("Clear filters").sees("1 found").sees("1234567890123456789");
    assertEquals("ord-48213", browser.run("return document.activeElement.value"));
    browser.press(Keys.DOWN).press(Keys.ENTER).sees("Last execution: failed").sees("<i>b</i>");
    assertFalse(browser.has("Run now"));
    browser.click("Open the execution").sees("Time in queue").sees("host-7");
    assertEquals("NPE\n at Cards.<init>", browser.code("the stack trace"));
    assertEquals("a\n<i>b</i>", browser.code("the log"));
    assertTrue(browser.code("the payload").contains("1234567890123456789"));
    browser.click("charge").sees("100% of 1 attempt").sees("Queue wait").sees("Redeliver 1");
    assertEquals(List.of(), browser.accessibilityViolations());
  }

  @Test
  void aWorkerWhoseFailuresWereRepairedIsFound() throws Exception {
    create(
        "sync",
        "sync",
        NOW + ",'retry':{'initial_backoff':'1h','max_backoff':'1h','jitter':'none'}");
    create("orphan", "unserved", NOW);
    var leases = post("/queues/sync/leases", "{'worker':'pod-3','handlers':['sync']}").json();
    post(
        "/leases/" + Json.objects(leases, "leases").getFirst().get("token") + "/fail",
        "{'error':'ECONNREFUSED'}");
    browser.open("queues").click("sync", "1").sees("Retry 1 now");
    post("/jobs/sync/retry", "{}");
    post(lease("sync") + "/complete", "{}");

    browser.go("executions?error=ECONNREFUSED").sees("pod-3 (1)");
    browser.go("workers").sees("\"unserved\", which no worker offers").sees("ECONNREFUSED");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser
        .click("pod-3", "1")
        .sees("Latest failed attempts")
        .sees("worker:pod-3")
        .sees("ECONNREFUSED");
    post("/jobs/orphan/cancel", "{}");
  }

  @Test
  void aSearchReportsNoMatchOnlyAfterItsLastStep() throws Exception {
    create("needle", "needle", NOW);
    // Responds like a node that runs out of time in a large backlog.
    browser
        .open("queues")
        .sees("New queue")
        .run(
            """
            const send = fetch;
            window.emptySteps = 3;
            window.fetch = async (url, init) => url.includes('status=open') && emptySteps-- > 0
              ? Response.json({executions: [], next_cursor: 'later'})
              : send(url.replace('&cursor=later', ''), init);
            """);
    browser.go("executions?contains=needle").sees("Waiting for a worker");
    browser.go("executions?contains=absent").sees("No executions match.");
    browser.run("emptySteps = Infinity");
    browser.go("executions?contains=unread").sees("before it had read everything");
    assertFalse(browser.text().contains("No executions match"));
    post("/jobs/needle/cancel", "{}");
  }

  @Test
  void anEventIsSentToAWaitingExecution() throws Exception {
    create("refund", "refund", NOW);
    String parent = lease("refund");
    post(parent + "/step", "{'name':'ask','result':1}");
    post(parent + "/step", "{'name':'ask','use':2,'result':2}");
    post(
        parent + "/children",
        "{'name':'checks','jobs':[{'key':'fraud','queue':'fraud','handler':'fraud'}]}");
    post(parent + "/wait", "{'waits':[{'children':'checks'}]}");
    fail("fraud", "no <b>score</b>");
    post(
        parent + "/suspend",
        "{'waits':[{'event':'approval','timeout':'3d'},{'event':'veto','timeout':'3d'},{'name':'remind','delay':'1d'}]}");
    Object at =
        Json.objects(node.api.get("/executions?job=refund&status=open").json(), "executions")
            .getFirst()
            .get("scheduled_at");

    browser
        .open("executions/refund/" + at)
        .sees("Waiting for an event")
        .sees("(use 2)")
        .sees("no <b>score</b>")
        .sees("End sleep");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser
        .click("Send event")
        .sees("Waits for\napproval\nveto")
        .type("Name", "aproval")
        .confirm("Send event")
        .sees("isn't waiting for \"aproval\"")
        .sees("the handler receives null")
        .confirm("Send event");
    assertEquals(List.of(), browser.accessibilityViolations());
    String steps = "/jobs/refund/executions/" + at + "/steps";
    assertFalse(node.api.get(steps).body().contains("aproval"));
    browser
        .confirm("veto")
        .confirm("Send event")
        .confirm("This is intended")
        .confirm("Send event")
        .sees("The event was sent.");
    browser
        .open("executions/refund/" + at)
        .click("Send event")
        .type("Value (JSON)", "yes")
        .confirm("Send event")
        .sees("isn't valid JSON");
    browser.type("Value (JSON)", "1234567890123456789").confirm("Send event");

    browser.sees("The event was sent.").sees("1234567890123456789").stopsSeeing("Send event");
  }

  @Test
  void theOverviewLeadsToABrokenScheduleAndItsFailedRun() throws Exception {
    create(
        "backup-logs", "archive", "'rrule':'FREQ=WEEKLY;INTERVAL=2;BYDAY=FR;BYHOUR=9;BYMINUTE=0'");
    create("backup-db", "backup", "'interval':'24h'");
    post("/jobs/backup-db/trigger", "{}");
    fail("backup", "the <b>disk</b> is full");

    browser
        .open("now")
        .sees("unhealthy schedule")
        .click("Schedules")
        .type("Search schedules", "backup");
    browser
        .sees("Clear filters")
        .sees("Failed")
        .sees("the <b>disk</b> is full")
        .sees("Every 2 weeks on Friday at 09:00");
    assertTrue(browser.text().matches("(?s).*backup-db.*backup-logs.*"), browser::text);
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.run("document.querySelector('.runs a[aria-label^=Failed]').click()");
    browser.sees("Execution of backup-db");
  }

  @Test
  void oneDialogCorrectsAPayloadAndRedelivers() throws Exception {
    create("letter", "letter", NOW + ",'payload':{'zip':'none'}");
    fail("letter", "unknown zip code");
    String corrected = "{\"id\":1234567890123456789,\"note\":null}";

    browser.open("executions?handler=letter&status=failed").click("letter", "Redeliver");
    browser.set("Payload", "{").confirm("Save and redeliver").sees("not valid JSON");
    browser.set("Payload", corrected).confirm("Save and redeliver").sees("queued for redelivery");

    assertFalse(browser.text().contains("Warning"), browser::text);
    String leased = post("/queues/letter/leases", "{'handlers':['letter']}").body();
    assertTrue(leased.contains(corrected) && leased.contains("\"attempt\":2"), leased);
  }

  @Test
  void aStaleDialogChangesNothingAfterARepair() throws Exception {
    create("receipt", "receipt", NOW + ",'payload':'first'");
    fail("receipt", "no printer");
    browser.open("jobs/receipt").click("Redeliver").set("Payload", "2");
    post("/executions/redeliver?job=receipt", "{}");
    post(lease("receipt") + "/complete", "{}");

    browser.confirm("Save and redeliver").sees("has completed in the meantime").confirm("Back");

    assertEquals("completed", status("receipt"));
    assertEquals("first", node.api.get("/jobs/receipt").json().get("payload"));
  }

  @Test
  void aScheduleThatSkipsRunsBehindAWaitIsNotShownAsHealthy() throws Exception {
    create("ingest", "ingest", "'interval':'1s','overlap_policy':'skip'");
    post(lease("ingest") + "/suspend", "{'waits':[{'event':'file','timeout':'30d'}]}");
    Await.LONG.until(
        "a run is skipped",
        () -> node.api.get("/jobs/ingest/executions").body().contains("skipped"));

    browser
        .open("schedules?queue=ingest")
        .sees("Runs are being skipped")
        .sees("until an event arrives");

    assertFalse(browser.text().contains("Healthy"), browser::text);
    post("/jobs/ingest/cancel", "{}");
  }

  @Test
  void aScheduleIsHealthyOnlyAfterItsRunHasAnOutcome() throws Exception {
    create("orders-export", "orders", "'manual':true");
    create("orders-load", "orders", "'after':['orders-export']");
    browser.open("schedules?queue=orders").sees("No runs yet");
    post("/queues/orders/pause", "{}");
    post("/jobs/orders-export/trigger", "{}");
    for (String page : List.of("schedules", "executions")) {
      browser.open(page + "?queue=orders").sees("The queue orders is paused");
    }
    post("/queues/orders/resume", "{}");
    browser.open("schedules?queue=orders").sees("Waiting for a worker");

    String export = lease("orders");
    browser.open("jobs/orders-export").sees("Running\norders-export");
    browser.open("jobs?queue=orders").click("Running", "orders-export").sees("In progress");
    browser.open("schedules?queue=orders").sees("Running for ").sees("Waiting for orders-export");
    assertFalse(browser.text().contains("Healthy"), browser::text);
    assertEquals(List.of(), browser.accessibilityViolations());

    post(export + "/complete", "{}");
    post(lease("orders") + "/complete", "{}");
    browser.stopsSeeing("Waiting for").stopsSeeing("Running for").sees("Healthy");
  }

  @Test
  void aFailureIsAcknowledgedWithoutBecomingASuccess() throws Exception {
    create("tax", "tax", "'manual':true");
    post("/jobs/tax/trigger", "{}");
    fail("tax", "no form");

    browser.open("jobs/tax").click("Acknowledge").confirm("Acknowledge").sees("(acknowledged)");

    assertFalse(browser.has("Acknowledge"));
    browser.go("schedules?queue=tax").sees("No unhealthy schedules").sees("and acknowledged");
    browser.go("failures?queue=tax").click("Redeliver all");
    browser.sees("Acknowledged failures run again too").confirm("Back");
  }

  @Test
  void theTimesThatAPauseDropsAreReportedAndListedAsFailures() throws Exception {
    create("meter", "meter", "'interval':'1h','misfire_policy':'fire_all'");
    post("/jobs/meter/pause", "{}");
    post("/jobs", "{'id':'meter-once','queue':'meter','handler':'meter','delay':'5s'}");
    post("/jobs/meter-once/pause", "{'misfire_policy':'skip'}");
    Await.LONG.until(
        "the job is due",
        () ->
            post("/jobs/bulk?dry_run=true", "{'action':'resume','ids':['meter-once']}")
                .body()
                .contains("dropped_times"));

    browser.open("jobs/meter-once").click("Resume").sees("The pause drops 1 scheduled time.");
    assertEquals("paused", status("meter-once"));
    browser.confirm("Resume job").sees("meter-once: resumed.");
    browser.open("now").sees("Latest failures").sees("the job was paused");
    browser.go("errors?queue=meter").sees("the job was paused");
    browser.go("failures?queue=meter").sees("Missed").click("Redeliver all");
    browser.sees("1 execution with the outcome missed").confirm("Back");
    browser.go("jobs/meter").click("Resume").sees("meter: resumed.");
    post("/jobs/meter/cancel", "{}");
  }

  @Test
  void aResumeSaysWhatWillRunAndOffersToSkipIt() throws Exception {
    for (String id : List.of("gauge-1", "gauge-2")) {
      create(id, "gauge", NOW);
      post("/jobs/" + id + "/pause", "{}");
    }

    browser.open("jobs?queue=gauge").sees("2 found").click("Resume");
    browser.sees("The resume runs 2 scheduled times.").confirm("Back");
    browser.open("jobs/gauge-1").click("Resume").sees("The resume runs 1 scheduled time.");
    browser.confirm("Skip all scheduled times of the pause").confirm("Skip and resume");
    browser.sees("gauge-1: resumed. The pause drops 1 scheduled time.");
    browser.open("jobs/gauge-2").click("Resume").confirm("Resume job").sees("gauge-2: resumed.");

    post(lease("gauge") + "/complete", "{}");
    assertEquals("completed", status("gauge-2"));
  }

  @Test
  void theTimeBeforeARedeliveryIsNotCalledARetry() throws Exception {
    create("label", "label", NOW);
    fail("label", "no paper");
    browser.open("jobs/label").click("Redeliver").confirm("Redeliver").sees("queued");
    post(lease("label") + "/complete", "{}");

    browser.go("executions/label/" + node.api.get("/jobs/label").json().get("timestamp"));

    browser.sees("Between attempts");
    assertFalse(browser.text().contains("Waited to retry"), browser::text);
  }

  @Test
  void schedulesAreDescribedAndNameAPausedPredecessor() throws Exception {
    String later = "','start_date':'2090-01-01T00:00:00Z'";
    create("ledger-1", "ledger", "'cron_expression':'0 9 1-7 * MON" + later);
    create("ledger-2", "ledger", "'after':['ledger-1']");
    create("ledger-3", "books", "'after':['ledger-2']");
    create("office", "books", "'cron_expression':'*/15 9-17 * * 1-5" + later);
    create("quarter", "books", "'cron_expression':'0 */5 L */3 *" + later);
    post("/jobs/ledger-1/pause", "{}");

    browser
        .open("schedules?queue=books")
        .sees("Waits for a paused job\nledger-1")
        .sees("Monday to Friday, every 15 minutes from 09:00 to 17:59")
        .sees("On the last day of January, April, July, October at 00:00, 05:00, 10:00");
    browser
        .go("schedules?queue=ledger")
        .sees("On days 1 to 7 of each month, and also every Monday, at 09:00");
  }

  @Test
  void theCorrectedPayloadOfATriggerRunsAsANewExecution() throws Exception {
    create("reindex", "reindex", "'manual':true");
    Object at = post("/jobs/reindex/trigger", "{'payload':41}").json().get("scheduled_at");
    String lease = lease("reindex");
    post(lease + "/step", "{'name':'charge','result':1}");
    post(lease + "/fail", "{'final':true}");

    browser.open("executions/reindex/" + at).click("Redeliver");
    assertEquals("41", browser.value("Payload"));
    browser.sees("unless you edit the payload").set("Payload", "42");
    browser.confirm("Run as a new execution").sees("repeats the finished steps");
    browser.confirm("This is intended").confirm("Run as a new execution").sees("was started");

    String leased = post("/queues/reindex/leases", "{'handlers':['reindex']}").body();
    assertTrue(leased.contains("\"data\":42"), leased);

    browser.click("Redeliver").sees("was already corrected").sees("Redeliver anyway");
  }

  @Test
  void theRedeliveryOfAnAtMostOnceExecutionWarns() throws Exception {
    create("payout", "payout", "'manual':true,'delivery':'at_most_once'");
    Object at = post("/jobs/payout/trigger", "{}").json().get("scheduled_at");
    post(lease("payout") + "/fail", "{'final':true}");

    browser.open("executions/payout/" + at).click("Redeliver");
    browser.sees("meant to run at most once").sees("Redeliver anyway");
  }

  @Test
  void aCancelledScheduleIsResumed() throws Exception {
    create("digest", "digest", "'cron_expression':'0 2 * * *'");
    post("/jobs/digest/cancel", "{}");

    browser.open("jobs/digest").click("Resume").sees("digest: resumed");
  }

  @Test
  void theJobsOfARenamedHandlerAreReassignedAfterAPreview() throws Exception {
    create("resize-1", "resize", NOW);
    String lease = lease("resize");
    post(lease + "/step", "{'name':'download','result':1}");
    post(lease + "/fail", "{'final':true}");
    create("resize-2", "resize", NOW);

    browser
        .open("jobs?handler=resize")
        .click("Reassign")
        .type("New handler", "scale")
        .type("New queue", "scale");
    browser
        .confirm("Preview")
        .sees("repeats its stored steps")
        .confirm("Reassign 2 jobs")
        .sees("2 reassigned.");

    post(lease("scale") + "/complete", "{}");
    assertEquals("completed", status("resize-2"));
    browser.open("jobs/resize-1").click("Redeliver").sees("all steps run again").confirm("Back");
    browser
        .go("errors?handler=scale")
        .click("Redeliver 1")
        .sees("(resize-1) run again")
        .confirm("Back");
  }

  @Test
  void anErrorGroupIsRepairedWithoutRepeatingWork() throws Exception {
    for (int i = 1; i <= 3; i++) {
      create("mail-" + i, "mail", NOW);
      fail("mail", "refused customer 471" + i);
    }
    post("/jobs/mail-1/trigger", "{}");
    String running = lease("mail");
    browser.open("jobs/mail-1").click("Run now").sees("Run a second copy").press(Keys.ENTER);
    browser.stopsSeeing("Run a second copy");
    post(running + "/complete", "{}");
    create(
        "mail-4",
        "mail",
        NOW + ",'retry':{'initial_backoff':'1h','max_backoff':'1h','jitter':'none'}");
    post(lease("mail") + "/fail", "{'error':'refused customer 9'}");

    browser.go("errors?handler=mail").sees("refused customer *").click("Retry 1 now");
    browser.confirm("Retry 1 execution").sees("1 execution retried.");
    browser
        .sees("1 superseded")
        .click("Redeliver 2")
        .sees("1 left out")
        .confirm("Redeliver 2 executions");
    browser.sees("2 executions queued").stopsSeeing("Redeliver ");
    assertEquals("completed", status("mail-1"));
  }

  @Test
  void aStuckQueueSaysWhyAndIsEmptiedWithoutItsSchedules() throws Exception {
    create("typo", "send-mial", NOW);
    create("weekly", "send-mial", "'cron_expression':'@yearly'");
    browser
        .open("jobs?queue=send-mial")
        .click("Cancel")
        .sees("includes 1 recurring job")
        .sees("Cancel 2 jobs")
        .confirm("Back");
    browser
        .go("queues/send-mial")
        .sees("which no worker offers")
        .sees("reassign these jobs")
        .click("Pause")
        .sees("is paused.");
    browser
        .click("Delete")
        .sees("ends the pause")
        .sees("release 1 waiting execution")
        .confirm("Back");
    browser
        .click("Empty queue")
        .sees("can't be redelivered")
        .sees("after_outcome: any")
        .confirm("Cancel 1 waiting execution")
        .sees("1 execution cancelled.");
    assertEquals(List.of("cancelled", "pending"), List.of(status("typo"), status("weekly")));
  }

  @Test
  void aSkippedJobOffersToRedeliverTheFailureBeforeIt() throws Exception {
    create("extract", "etl", NOW);
    create("load", "etl", "'after':['extract']");
    create("report", "etl", "'after':['load']");
    fail("etl", "no connection");
    Await.LONG.until("the last job is skipped", () -> status("report").equals("failed"));
    browser
        .open("jobs/report")
        .click("Redeliver")
        .sees("Run report anyway")
        .confirm("Redeliver extract")
        .sees("queued for redelivery");
    post(lease("etl") + "/complete", "{}");
    assertEquals("completed", status("extract"));
  }

  @Test
  void aJobsPageNamesTheSecretThatItLacks() throws Exception {
    node.create("hook", "\"delay\":\"1h\"", "/{secret:gone}");
    browser.open("jobs/hook").sees("The secret gone doesn't exist.");
  }

  @Test
  void aParentLeadsToItsFailedChildAndResumesAfterIt() throws Exception {
    create("nightly", "sync", NOW);
    String parent = lease("sync");
    post(parent + "/step", "{'name':'list','result':[1234567890123456789]}");
    post(
        parent + "/children",
        "{'name':'all','jobs':[{'key':'a','queue':'account','handler':'account'}]}");
    post(parent + "/suspend", "{'children':'all'}");
    fail("account", "locked");
    fail("sync", "incomplete");

    browser.open("jobs/nightly").click("Open the execution").sees("[1234567890123456789]");
    browser
        .click("1 failed")
        .sees("Children of a failed parent")
        .sees("of nightly")
        .click("Failed", "account")
        .sees("This is the child a")
        .click("nightly");
    browser.click("Restart").sees("Discard 2 steps and restart").confirm("Back");
    browser
        .click("Redeliver 1 failed child")
        .sees("keep their values")
        .confirm("Redeliver 1 failed child and resume")
        .sees("1 open");
    post(lease("account") + "/complete", "{}");
    post(lease("sync") + "/suspend", "{'name':'settle','delay':'1h'}");
    browser.go("jobs/nightly").sees("Sleeping until").run("history.back()");
    browser
        .sees("1 completed")
        .click("End sleep")
        .confirm("End sleep")
        .sees("The sleep was ended.");
    post(lease("sync") + "/complete", "{}");
    assertEquals("completed", status("nightly"));
  }

  @Test
  void aRedeliverySaysThatItsJobMustBeResumed() throws Exception {
    create("held", "export", "'manual':true");
    post("/jobs/held/trigger", "{}");
    fail("export", "locked");
    post("/jobs/held/pause", "{}");
    browser
        .open("errors?handler=export")
        .click("Redeliver 1")
        .sees("until the paused job is resumed")
        .confirm("Redeliver 1 execution")
        .sees("queued for redelivery. 1 can't start");
  }

  @Test
  void anExecutionResumesAfterItsFailedStep() throws Exception {
    create("parcel", "ship", NOW);
    String lease = lease("ship");
    for (int i = 1; i <= 30; i++) {
      post(lease + "/step", "{'name':'item " + i + "','result':true}");
    }
    post(lease + "/fail", "{'final':true,'step':'<b>book</b>','error':'no courier'}");

    browser.open("jobs/parcel").click("Open the execution").sees("item 30").stopsSeeing("item 15");
    assertEquals(
        "<b>book</b>",
        browser.run("return document.querySelector('.span.bad.depth-1 .name').textContent"));
    browser.run("document.querySelector('.span [title^=Show]').click()");
    assertEquals("true", browser.click("item 15").code("the result of item 15"));
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.click("Redeliver").sees("finished steps aren't repeated").confirm("Redeliver");
    browser.sees("queued for redelivery");
    post(lease("ship") + "/complete", "{}");
    browser.go("executions?job=parcel").sees("Completed\n1");
  }

  @Test
  void aFanOutIsRepairedFromTheErrorsPage() throws Exception {
    create("billing", "bill", NOW);
    String parent = lease("bill");
    String child = "'queue':'debit','handler':'debit'";
    post(
        parent + "/children",
        "{'name':'all','jobs':[{'key':'a',%s},{'key':'b',%<s}]}".formatted(child));
    post(parent + "/suspend", "{'children':'all'}");
    post(lease("debit") + "/complete", "{}");
    fail("debit", "overdrawn");
    fail("bill", "partly billed");

    browser.open("errors").click("overdrawn", "Redeliver 1").sees("redeliver the parent instead");
    browser.confirm("Back").click("partly billed", "Redeliver 1").sees("Jobs\nbilling");
    browser
        .sees("1 parent with failed children")
        .confirm("Redeliver 1 execution")
        .sees("queued for redelivery");
    post(lease("debit") + "/complete", "{}");
    post(lease("bill") + "/complete", "{}");
    browser.go("executions?job=billing").click("billing").sees("2 completed");
  }

  @Test
  void aSleepingJobDiffersFromAHungOneAndCanBeWoken() throws Exception {
    create("dormant", "trial", NOW);
    post(lease("trial") + "/suspend", "{'name':'expiry','delay':'14d'}");
    create("frozen", "trial", NOW);
    var _ = lease("trial");

    browser.open("jobs?queue=trial").sees("Sleeping until").click("Cancel");
    browser.sees("includes 1 sleeping job").confirm("Back");
    browser
        .go("executions?queue=trial")
        .click("Running 1")
        .stopsSeeing("dormant")
        .sees("frozen")
        .sees("on host-7");
    browser.click("Sleeping 1").sees("Wakes in 14 days").stopsSeeing("frozen");
    browser.click("dormant", "End sleep").confirm("End sleep").sees("The sleep was ended.");
    post(lease("trial") + "/complete", "{}");
    assertEquals("completed", status("dormant"));
  }

  @Test
  void oneTenantsBacklogIsFoundAndDropped() throws Exception {
    assertTrue(node.api.send("PUT", "/queues/pdf", "{\"order\":\"fair\"}", Map.of()).isOk());
    for (int i = 0; i < 4; i++) {
      create(
          "pdf-" + i, "pdf", NOW + ",'concurrency_key':'" + (i == 0 ? "small" : "a&b <co>") + "'");
    }
    browser.open("queues/pdf").sees("75%").click("a&b <co>").sees("pdf-3").stopsSeeing("pdf-0");
    browser.go("queues/pdf").click("a&b <co>", "Cancel backlog").sees("pdf × 3");
    browser.confirm("Cancel 3 waiting executions").sees("3 executions cancelled.");
    assertEquals(List.of("pending", "cancelled"), List.of(status("pdf-0"), status("pdf-3")));
  }

  @Test
  void aCompletedSearchLeadsToTheTraceOfAFailedAttempt() throws Exception {
    create("photo", "thumbnail", NOW);
    fail("thumbnail", "bad header");
    var execution =
        Json.objects(node.api.get("/executions?job=photo").json(), "executions").getFirst();
    Object trace = Json.objects(execution, "attempts").getFirst().get("trace_id");

    browser
        .open("executions")
        .sees("photo")
        .press("/")
        .press("worker:host-7 handler:thu")
        .sees("handler:thumbnail");
    assertEquals(List.of(), browser.accessibilityViolations());
    browser.press(Keys.DOWN).press(Keys.ENTER).sees("worker:host-7").sees("photo");
    assertEquals(
        "#/executions?worker=host-7&handler=thumbnail", browser.run("return location.hash"));
    browser.press(Keys.DOWN).press(Keys.ENTER).sees("Execution of photo");
    assertEquals(collector.url("/trace/" + trace), browser.href("Trace of attempt 1"));
  }
}
