package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The commands that follow a cursor and add up its pages.
class RepairCommandsTest extends CommandLineTest {
  private static String group(String id, int count, String handler) {
    return """
    {"id":"%s","pattern":"SMTP *","count":%d,"retrying":1,"handlers":["%s"],"queues":[],
     "first_at":"2026-01-01T00:00:00Z","last_at":"2026-01-01T00:00:00Z"}\
    """
        .formatted(id, count, handler);
  }

  @Test
  void groupsAreRankedAcrossPages() {
    String path = "GET /executions/errors?queue=q";
    responses.put(
        path,
        "{\"next_cursor\":\"c\",\"groups\":"
            + List.of(group("rare", 21, "a"), group("common", 7, "a"))
            + "}");
    responses.put(path + "&cursor=c", "{\"groups\":[" + group("common", 100, "b") + "]}");
    assertEquals(0, run("failures", "groups", "--queue", "q"), requests::toString);
    assertTrue(out().matches("(?s).*\ncommon +107 +2 .* a, ?b .*\nrare +21 .*"), out());
  }

  @Test
  void failedAttemptsAreAddedUpByWorkerAcrossPages() {
    String group =
        """
        {"error_group":"g","pattern":"refused","worker":"%s","count":%d,
         "first_at":"2026-01-01T00:00:00Z","last_at":"2026-01-01T00:00:00Z"}\
        """;
    String path = "GET /executions/failed-attempts/groups";
    responses.put(
        path,
        "{\"next_cursor\":\"c\",\"groups\":"
            + List.of(group.formatted("pod-1", 3), group.formatted("pod-7", 2))
            + "}");
    responses.put(path + "?cursor=c", "{\"groups\":[" + group.formatted("pod-7", 9) + "]}");
    assertEquals(0, run("failures", "groups", "--attempts"), requests::toString);
    assertTrue(out().matches("(?s).*\ng +11 .* pod-7 .*\ng +3 .* pod-1 .*"), out());
    assertEquals(64, run("failures", "list", "--attempts", "--status", "failed"));
  }

  @Test
  void progressFinishesACountThatRanOutOfTime() {
    String jobs = "GET /jobs?type=one_time&status=";
    for (String status :
        List.of("completed", "timeout", "cancelled", "pending", "in_progress", "paused")) {
      responses.put(jobs + status + "&limit=1&count=true", "{\"matches\":0}");
    }
    responses.put(jobs + "failed&limit=1&count=true", "{\"matches\":0,\"matches_complete\":false}");
    responses.put(jobs + "failed&limit=500", "{\"jobs\":[],\"next_cursor\":\"c\"}");
    responses.put(jobs + "failed&limit=500&cursor=c", "{\"jobs\":[{}]}");
    assertEquals(0, run("jobs", "progress"), requests::toString);
    assertEquals("1 failed\n", out());
  }

  @Test
  void emptyingContinuesAfterAnEmptyStep() {
    String path = "POST /queues/q/empty?handler=h&dry_run=true";
    responses.put(path, "{\"cancelled\":0,\"next_cursor\":\"c\"}");
    responses.put(path + "&cursor=c", "{\"cancelled\":5,\"recurring\":1}");
    assertEquals(0, run("queues", "empty", "q", "--handler", "h", "--dry-run"), requests::toString);
    assertEquals("5 executions would be cancelled\n", out());
    assertTrue(err().contains("including 1 of recurring jobs"), err());
  }

  @Test
  void bulkActionsPassOnTheirFiltersAndNeedOne() {
    String query = "?handler=h&payload=ORD&error=SMTP&error_group=g";
    responses.put("POST /executions/retry" + query, "{\"taken\":2}");
    responses.put(
        "POST /executions/redeliver" + query, "{\"taken\":2,\"left\":1,\"completed_since\":1}");
    for (String action : List.of("retry", "redeliver")) {
      assertEquals(64, run("failures", action));
      assertEquals(
          0,
          run(
              "failures",
              action,
              "--handler=h",
              "--payload-contains=ORD",
              "--error=SMTP",
              "--error-group=g"),
          requests::toString);
    }
    assertTrue(err().contains("1 skipped: the one-time job has completed since"), err());
  }

  @Test
  void aRedeliverySaysThatItsJobMustBeResumed() {
    responses.put("POST /executions/redeliver", "{\"taken\":2,\"paused\":1}");
    assertEquals(0, run("failures", "redeliver", "--all"), this::err);
    assertTrue(err().contains("1 can't start until the job is resumed"), err());
  }

  @Test
  void aListShowsWhatExecutionsWaitForAndIncludesTheirSleeps() {
    responses.put(
        "GET /executions?status=all&limit=100",
        """
        {"executions":[{"state":"waiting","waiting_for":"job_paused"},
         {"outcome":"completed","first_started_at":"2026-01-01T00:00:00Z",
          "attempts":[{"ended_at":"2026-01-01T00:00:18Z","response_time_ms":40}]}]}
        """);
    assertEquals(0, run("failures", "list", "--status", "all"), this::err);
    assertTrue(out().contains("waiting (job paused)") && out().contains("18.0s"), out());
  }

  @Test
  void aDryRunAddsUpTheHostsOfItsPagesAndSuggestsRepairingChildren() {
    String path = "POST /executions/redeliver?worker=w&dry_run=true";
    String page = "{'taken':2,'affected':{'hosts':[{'name':'pay.test','count':2}],'parents':1}";
    responses.put(path, (page + ",'next_cursor':'c'}").replace('\'', '"'));
    responses.put(path + "&cursor=c", (page + "}").replace('\'', '"'));
    assertEquals(0, run("failures", "redeliver", "--worker=w", "--dry-run"), this::err);
    assertTrue(err().contains("hosts: pay.test (4)\n2 with failed children"), err());
  }

  @Test
  void anExplanationNamesTheLargestKeys() {
    responses.put(
        "GET /queues/q?explain=true",
        "{'obstacles':[{'code':'keys'}],'keys':[{'key':'acme','waiting':2300}],'keys_complete':true}"
            .replace('\'', '"'));
    assertEquals(0, run("queues", "explain", "q"), this::err);
    assertTrue(out().matches("(?s).*\nacme +2300 .*"), out());
    assertEquals(0, run("queues", "explain", "q", "-o", "json"), this::err);
    assertTrue(out().contains("\"acme\""), out());
  }

  @Test
  void aGroupNamesItsHostOnce() {
    String call = group("g", 1, "a").replace("SMTP *", "%s answered 503\",\"host\":\"%s");
    responses.put(
        "GET /executions/errors",
        "{\"groups\":"
            + List.of(
                call.formatted("a.test:*", "a.test:81"),
                call.replace("\"g\"", "\"h\"").formatted("*", "b2.test"))
            + "}");
    assertEquals(0, run("failures", "groups"), requests::toString);
    assertTrue(out().contains("  a.test:81 answered 503"), out());
    assertTrue(out().contains("  b2.test answered 503"), out());
  }
}
