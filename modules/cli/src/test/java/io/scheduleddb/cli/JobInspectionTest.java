package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks the commands that investigate and repair a job's history, for a user in New York.
class JobInspectionTest extends CommandLineTest {
  private static final String JOB =
      """
      {"id":"a","status":"pending","cron_expression":"0 9 * * *","time_zone":"Europe/Berlin",
       "webhook_headers":{"Authorization":"Bearer hunter2","Accept":"text/plain"},"timeout":"PT30S"}\
      """;
  private static final String EXECUTION =
      """
      {"scheduled_at":"2026-12-24T08:00:00.000Z","outcome":"failed","attempts":[{"attempt":1,
       "started_at":"2026-12-24T08:00:00.010Z","response_time_ms":12,"http_status":500,
       "error_type":"http_error","error_message":"h answered 500",
       "response_excerpt":"exit code 3\\npg_dump: \\u001b[2Jdisk full\\n"}]}\
      """;
  private static final String FAILED_ATTEMPT =
      """
        Attempt 1 at 2026-12-24 03:00:00, after 12ms: h answered 500
          | exit code 3
          | pg_dump:  [2Jdisk full
      """;

  private int runInNewYork(String... words) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(
            environment,
            InputStream.nullInputStream(),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            ZoneId.of("America/New_York"),
            () -> Instant.parse("2026-12-25T00:00:00Z"));
    return new CommandLineClient().run(List.of(words), terminal);
  }

  private void explains(String at, String verdict) {
    responses.put("GET /jobs/a", JOB);
    responses.put(
        "GET /jobs/a/explain?at=" + URLEncoder.encode(at, StandardCharsets.UTF_8),
        "{\"verdict\":\"%s\",\"summary\":\"%s\"}".formatted(verdict, at));
  }

  @Test
  void historyAndDescribeShowTheResponseToAFailedAttempt() {
    responses.put("GET /jobs/a", JOB);
    responses.put("GET /jobs/a/next?count=5", "{}");
    responses.put("GET /jobs/a/executions?limit=5", "{\"executions\":[" + EXECUTION + "]}");
    assertEquals(0, runInNewYork("jobs", "history", "a", "--limit", "5"), this::err);
    assertTrue(out().endsWith("exit code 3 pg_dump:  [2Jdisk full\n"), this::out);
    assertEquals(0, runInNewYork("jobs", "describe", "a"), this::err);
    assertTrue(out().endsWith("for 2026-12-24 03:00:00:\n" + FAILED_ATTEMPT), this::out);
    assertTrue(out().contains("\n    Accept: text/plain\n  timeout: PT30S\n"), this::out);
    assertFalse(out().contains("hunter2"), this::out);
  }

  @Test
  void explainAcceptsPrintedTimesWithOrWithoutQuotes() {
    explains("2026-12-24T09:00:00+01:00", "failed");
    explains("2026-12-24T03:00:00.250-05:00", "failed");
    explains("2026-12-24T08:00:00Z", "failed");
    for (String time :
        List.of(
            "2026-12-24 09:00:00 +01:00",
            "2026-12-24 03:00:00.250 -05:00",
            "2026-12-24 08:00:00 Z")) {
      assertEquals(0, runInNewYork("jobs", "explain", "a", time), this::err);
      assertEquals(0, runInNewYork(("jobs explain a " + time).split(" ")), this::err);
    }
  }

  @Test
  void explainWithoutATimePrefersAnOpenExecutionThenTheLastThenTheFirst() {
    String open = "GET /executions?job=a&status=open&limit=1";
    responses.put(open, "{\"executions\":[]}");
    responses.put("GET /jobs/a/status", "{}");
    assertEquals(64, runInNewYork("jobs", "explain", "a"));
    assertTrue(err().contains("specify a TIME"), this::err);

    responses.put("GET /jobs/a/status", "{\"next_due\":\"2026-12-26T08:00:00Z\"}");
    assertExplainsByDefault("2026-12-26T08:00:00Z");
    responses.put(
        "GET /jobs/a/status",
        "{\"next_due\":\"2026-12-26T08:00:00Z\",\"scheduled_at\":\"2026-12-24T08:00:00Z\"}");
    assertExplainsByDefault("2026-12-24T08:00:00Z");
    responses.put(open, "{\"executions\":[{\"scheduled_at\":\"2026-12-23T08:00:00Z\"}]}");
    assertExplainsByDefault("2026-12-23T08:00:00Z");
  }

  private void assertExplainsByDefault(String at) {
    explains(at, "open");
    assertEquals(0, runInNewYork("jobs", "explain", "a"), this::err);
    assertEquals(at + "\n", out());
  }

  @Test
  void anOverdueJobIsDescribedAsDueNow() {
    responses.put("GET /jobs/a", JOB);
    responses.put(
        "GET /jobs/a/next?count=5",
        """
        {"next":[{"scheduled_at":"2026-12-24T08:00:00Z","local_time":"2026-12-24T09:00:00+01:00"},
         {"scheduled_at":"2026-12-25T08:00:00Z","local_time":"2026-12-25T09:00:00+01:00"}]}\
        """);
    responses.put("GET /jobs/a/executions?limit=5", "{\"executions\":[]}");
    assertEquals(0, runInNewYork("jobs", "get", "a"), this::err);
    assertTrue(out().contains("+01:00   due now\n") && out().contains("+01:00   in 8h"), this::out);
  }

  @Test
  void explainPrefersTheJobsZoneAndFallsBackToTheZoneOfTheTables() {
    explains("2026-12-24T02:00:00Z", "not_due");
    explains("2026-12-24T08:00:00Z", "failed");
    explains("2026-12-24T14:00:00Z", "not_due");
    assertEquals(0, runInNewYork("jobs", "explain", "a", "2026-12-24 09:00"), this::err);
    assertEquals("2026-12-24T08:00:00Z\n", out());
    assertEquals("", err());
    assertEquals(0, runInNewYork("jobs", "explain", "a", "2026-12-24 03:00:00"), this::err);
    assertEquals("2026-12-24T08:00:00Z\n", out());
    assertTrue(err().contains("in yours (America/New_York)"), this::err);
    explains("2026-12-24T02:00:00Z", "completed");
    assertEquals(0, runInNewYork("jobs", "explain", "a", "2026-12-24 03:00:00"), this::err);
    assertEquals("2026-12-24T02:00:00Z\n", out());
    assertTrue(err().contains("specify 2026-12-24T08:00:00Z"), this::err);
  }

  @Test
  void backfillContinuesUntilThePeriodIsCovered() {
    responses.put("GET /jobs/a", JOB);
    first.put(
        "POST /jobs/a/backfill", "{\"taken\":9,\"left\":1,\"next_from\":\"2026-06-05T07:00:00Z\"}");
    responses.put("POST /jobs/a/backfill", "{\"taken\":3,\"left\":0}");
    assertEquals(0, runInNewYork("jobs", "backfill", "a", "--from", "2026-06-01", "--to", "1h"));
    assertEquals("job/a: 12 executions queued\n", out());
    String request = "POST /jobs/a/backfill {\"to\":\"2026-12-24T23:00:00Z\",\"from\":\"%s\"}";
    assertEquals(
        List.of(
            request.formatted("2026-05-31T22:00:00Z"), request.formatted("2026-06-05T07:00:00Z")),
        requests.subList(1, 3));
  }

  @Test
  void aWordInsteadOfATimeIsRejectedWithTheAllowedForms() {
    assertEquals(64, runInNewYork("audit", "list", "--since", "yesterday"));
    assertTrue(err().contains("\"yesterday\"; expected a duration such as 24h, a date"), this::err);
  }

  @Test
  void auditListPassesItsFilters() {
    responses.put(
        "GET /audit?subject=a&from=2026-12-24T00%3A00%3A00Z&limit=100",
        "{\"records\":[{\"at\":\"2026-12-24T08:00:00Z\",\"actor\":\"ci\",\"action\":\"POST /jobs\","
            + "\"subject\":\"a\",\"result\":\"done\",\"count\":1}]}");
    assertEquals(0, runInNewYork("audit", "list", "--subject", "a", "--since", "24h"), this::err);
    assertEquals(
        """
        TIME                  ACTOR   ACTION       SUBJECT   RESULT   COUNT
        2026-12-24 03:00:00   ci      POST /jobs   a         done     1
        """,
        out());
  }

  @Test
  void theReasonForADeletionOrMoveReachesTheServer() {
    responses.put("POST /jobs/bulk", "{\"done\":1}");
    assertEquals(0, run("jobs", "delete", "a", "--reason", "obsolete"), this::err);
    assertEquals("job/a deleted\n", out());
    assertEquals(0, run("jobs", "move", "a", "--by", "1h", "--reason", "late"), this::err);
    assertEquals(
        List.of(
            "POST /jobs/bulk {\"action\":\"delete\",\"reason\":\"obsolete\",\"ids\":[\"a\"]}",
            "POST /jobs/bulk {\"action\":\"move\",\"reason\":\"late\",\"by\":\"1h\",\"ids\":[\"a\"]}"),
        requests);
    responses.put(
        "POST /jobs/bulk", "{\"refusals\":[{\"job_id\":\"a\",\"detail\":\"not found\"}]}");
    assertEquals(1, run("jobs", "delete", "a", "--reason", "obsolete"));
    assertEquals("job/a: not found\n", err());
  }

  @Test
  void anExecutionShowsItsInputStepsStackTraceAndLogAsLines() {
    responses.put("GET /jobs/a", JOB);
    responses.put(
        "GET /executions?job=a&status=all&limit=500",
        "{\"executions\":[{\"scheduled_at\":\"2026-12-24T08:00:00.250Z\"}]}");
    String path = "GET /jobs/a/executions/2026-12-24T08%3A00%3A00.250Z";
    responses.put(
        path,
        """
        {"job_id":"a","execution_id":"a@1","state":"failed","input":{"handler":"sync","payload":{"price":19.90}},
         "attempts":[{"attempt":1,"worker":"w1","started_at":"2026-12-24T08:01:49Z","queued_ms":108979,
         "response_time_ms":12,"error_message":"boom","stack_trace":["boom","\\tat A.b"],
         "log":["\\u001b[2Jdisk full"],"result":[1]}]}
        """);
    responses.put(
        path + "/steps",
        """
        {"steps":[{"name":"all","kind":"children","done":true,"total":3,"completed":2,"failed":1,
         "started_at":"2026-12-24T08:00:01Z","ended_at":"2026-12-24T08:01:06Z"}]}
        """);
    assertEquals(0, runInNewYork("jobs", "execution", "a", "2026-12-24", "03:00:00"), this::err);
    assertEquals(
        """
        Job:          a
        Webhook ID:   a@1
        State:        failed
        Handler:      sync
        Payload:      {"price":19.90}

        STEP   KIND       STARTED               DURATION   STATE
        all    children   2026-12-24 03:00:01   1m5s       2 completed, 1 failed
        List the children with: scheduled-db jobs list --parent a@1

        Attempts:
          Attempt 1 on w1 at 2026-12-24 03:01:49, after 12ms (and 1m48s in the queue): boom
            Stack trace:
            | boom
            |     at A.b
            Log:
            |  [2Jdisk full
            Result: [1]
        """,
        out());
  }

  @Test
  void failedTriesAndTheLosersOfAWaitAreNotShownAsDoneOrPending() {
    responses.put("GET /jobs/a", JOB);
    String path = "GET /jobs/a/executions/2026-12-24T08%3A00%3A00Z";
    responses.put(
        "GET /executions?job=a&status=all&limit=500",
        "{\"executions\":[{\"scheduled_at\":\"2026-12-24T08:00:00Z\"}]}");
    responses.put(
        path,
        """
        {"scheduled_at":"2026-12-24T08:00:00Z","input":{},
         "attempts":[{"attempt":1}]}
        """);
    responses.put(
        path + "/steps",
        """
        {"steps":[{"name":"flight","kind":"step","done":true,"result":{"(failed)":{"reason":"sold out"}}},
         {"name":"train","kind":"step","done":true},
         {"name":"train (backoff)","kind":"sleep","done":true},
         {"name":"train","use":2,"kind":"step","done":true},
         {"name":"card","kind":"step","done":true},
         {"name":"card (failed)","kind":"step","done":true},
         {"name":"card","use":2,"kind":"step","done":true},
         {"name":"ship","kind":"failure","done":true,"result":{"name":"Error","reason":"no carrier"}},
         {"name":"ship (failed)","kind":"step","done":true,"result":null},
         {"name":"withdrawn","kind":"event","started_at":"2026-12-24T08:00:01Z","until":"2027-12-24T07:59:00Z"},
         {"name":"answer (deadline)","kind":"sleep","started_at":"2026-12-24T08:00:01Z"},
         {"name":"answer (decision)","kind":"step","done":true,"result":{"event":"paid","use":2}}]}
        """);
    assertEquals(0, runInNewYork("jobs", "execution", "a", "2026-12-24", "03:00:00"), this::err);
    assertEquals(
        List.of(
            "failed: sold out",
            "failed",
            "done",
            "done",
            "failed",
            "no more tries",
            "done",
            "failed: no carrier",
            "no more tries",
            "did not arrive",
            "not reached",
            "received paid (use 2)"),
        out()
            .lines()
            .filter(line -> line.matches(".*  (step|failure|sleep|event)  .*"))
            .map(line -> line.replaceFirst(".*  ", ""))
            .toList());
  }

  @Test
  void aRedeliveryNeverGuessesACompletedOrAmbiguousExecution() {
    String path = "/jobs/a/executions/2026-12-24T08%3A00%3A00Z";
    responses.put("GET /jobs/a", JOB);
    responses.put("GET /jobs/a/status", "{\"scheduled_at\":\"2026-12-24T08:00:00Z\"}");
    responses.put("GET /executions?job=a&status=open&limit=1", "{}");
    responses.put(
        "GET /executions?job=a&status=all&limit=500",
        "{\"executions\":[" + EXECUTION + ",{\"scheduled_at\":\"2026-12-24T02:00:00Z\"}]}");
    responses.put("GET " + path, "{\"outcome\":\"completed\"}");
    responses.put("POST " + path + "/redeliver", "{}");
    assertEquals(64, runInNewYork("jobs", "redeliver", "a"), this::err);
    assertEquals(64, runInNewYork("jobs", "redeliver", "a", "2026-12-24 03:00"), this::err);
    assertTrue(err().contains("matches several executions"), this::err);

    responses.put("GET " + path, EXECUTION);
    responses.put("GET /jobs/a", "{\"paused\":true}");
    assertEquals(0, runInNewYork("jobs", "redeliver", "a", "--failed-children"), this::err);
    assertEquals("POST " + path + "/redeliver {\"failed_children\":true}", requests.getLast());
    assertTrue(err().contains("jobs resume a") && err().contains("keep their values"), this::err);
  }

  @Test
  void anEventGoesToAOneTimeJobOrToOneExecution() {
    String path = "/jobs/a/executions/2026-12-24T08%3A00%3A00Z/events";
    responses.put("GET /jobs/a", JOB);
    responses.put("POST /jobs/a/events", "{\"applied\":true}");
    responses.put("POST " + path, "{\"applied\":false}");

    assertEquals(0, runInNewYork("jobs", "send-event", "a", "ok", "--value", "[1]"), this::err);
    assertEquals("POST /jobs/a/events {\"name\":\"ok\",\"value\":[1]}", requests.getLast());
    assertEquals(
        0,
        runInNewYork("jobs", "send-event", "a", "ok", "--execution", "2026-12-24T08:00:00Z"),
        this::err);
    assertEquals("POST " + path + " {\"name\":\"ok\"}", requests.getLast());
    assertTrue(out().contains("keeps its first value"), this::out);
    responses.put("POST /jobs/a/events", "{\"applied\":false}");
    assertEquals(0, runInNewYork("jobs", "send-event", "a", "ok", "--id", "e1"), this::err);
    assertEquals("POST /jobs/a/events {\"name\":\"ok\",\"id\":\"e1\"}", requests.getLast());
    assertTrue(out().contains("with the ID \"e1\" was sent before"), this::out);
  }

  @Test
  void theChildrenOfAnExecutionCanBeListed() {
    responses.put(
        "GET /jobs?parent=a%401&limit=5", "{\"jobs\":[{\"id\":\"b\",\"child_key\":\"eu\"}]}");
    assertEquals(
        0, run("jobs", "list", "--parent", "a@1", "--limit", "5", "-o", "name"), this::err);
    assertEquals("b\n", out());
    assertEquals(0, runInNewYork("jobs", "list", "--parent", "a@1", "--limit", "5"), this::err);
    assertTrue(out().matches("(?s)ID +KEY .*\nb +eu .*"), this::out);
  }

  @Test
  void aJobShowsItsSleepingExecution() {
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"handler\":\"h\"}");
    for (String path :
        List.of("/jobs/a/next?count=5", "/jobs/a/executions?limit=5", "/leases?job=a&limit=5")) {
      responses.put("GET " + path, "{}");
    }
    String due = "\"scheduled_at\":\"2026-12-24T08:00:00Z\"";
    responses.put("GET /jobs/a/next?count=5", "{\"next\":[{" + due + "}]}");
    responses.put(
        "GET /executions?job=a&status=waiting&limit=5",
        "{\"executions\":[{"
            + due
            + ",\"waiting_for\":\"sleep\",\"resumes_at\":\"2026-12-26T08:00:00Z\"}]}");
    assertEquals(0, runInNewYork("jobs", "get", "a"), this::err);
    assertTrue(out().contains("Waiting for: sleep, until 2026-12-26 03:00:00"), this::out);
    assertFalse(out().contains("due now"), this::out);
  }
}
