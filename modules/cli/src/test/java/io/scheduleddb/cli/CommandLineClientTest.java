package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the requests and the output of commands.
class CommandLineClientTest extends CommandLineTest {
  @Test
  void aTimeWithoutAnOffsetIsInTheUsersZone() {
    assertEquals(64, run("jobs", "create", "--url", "http://h/"));
    assertTrue(err().contains("missing schedule: specify one of --at"), this::err);
    run("jobs", "create", "--url", "http://h/", "--at", "2030-07-01 09:00");
    Instant due =
        LocalDateTime.parse("2030-07-01T09:00").atZone(ZoneId.systemDefault()).toInstant();
    assertTrue(requests.getLast().contains(due.toString()), requests::toString);
  }

  @Test
  void printsAListInEachFormat() {
    responses.put(
        "GET /jobs?label=team%3Aa&limit=500",
        "{\"jobs\":[{\"id\":\"a\",\"status\":\"pending\",\"interval\":\"PT15M\","
            + "\"handler\":\"mail\",\"payload\":[7],"
            + "\"name\":\"W\\u001b[31meird\\n\"}]}");
    assertEquals(0, run("jobs", "list", "-l", "team=a"));
    assertEquals(
        """
        ID   STATUS    SCHEDULE    NEXT   NAME          WORK
        a    pending   every 15m   -      W [31meird    mail [7]
        """,
        out());
    assertEquals(0, run("jobs", "list", "-l", "team=a", "-o", "name"));
    assertEquals("a\n", out());
    assertEquals(0, run("jobs", "list", "-l", "team=a", "-o", "jsonl"));
    assertTrue(out().startsWith("{\"id\":\"a\","), this::out);
  }

  /// IDs are untrusted: `-sexample.com` would make the next command send the API key to that host.
  @Test
  void printedIdsCannotBeParsedAsOptions() {
    responses.put("GET /jobs?limit=500", "{\"jobs\":[{\"id\":\"-sexample.com\"},{\"id\":\"b\"}]}");
    responses.put("POST /jobs/-sexample.com/pause", "{}");
    responses.put("POST /jobs/b/pause", "{}");
    assertEquals(0, run("jobs", "list", "-o", "name"));
    assertEquals("job/-sexample.com\nb\n", out());
    String[] listed = out().split("\n");
    assertEquals(0, run("jobs", "pause", listed[0], listed[1]), this::err);
    assertEquals("POST /jobs/-sexample.com/pause {\"hold_retries\":true}", requests.get(1));
  }

  @Test
  void removesControlCharactersFromJobFields() {
    responses.put(
        "GET /jobs/a/explain?at=2026-01-01T00%3A00%3A00Z",
        "{\"summary\":\"paused: \\u001b[2J\",\"reasons\":[{\"text\":\"a\\u001b]0;b\\u0007\"}]}");
    assertEquals(0, run("jobs", "explain", "a", "2026-01-01T00:00:00Z"), this::err);
    assertEquals("paused:  [2J\n  - a ]0;b \n", out());
  }

  @Test
  void readsPageByPage() {
    responses.put("GET /jobs?limit=500", "{\"jobs\":[{\"id\":\"a\"}],\"next_cursor\":\"b c\"}");
    responses.put("GET /jobs?limit=500&cursor=b%20c", "{\"jobs\":[{\"id\":\"b\"}]}");
    assertEquals(0, run("jobs", "list", "-o", "name"));
    assertEquals("a\nb\n", out());
  }

  @Test
  void aJobIsBuiltFromFlags() {
    responses.put("POST /jobs", "{\"id\":\"report\",\"next\":[]}");
    int exitCode =
        run(
            "jobs",
            "create",
            "report",
            "--cron",
            "0 9 * * MON-FRI",
            "--url",
            "http://a/",
            "--header",
            "A=b=c",
            "--label",
            "team=x",
            "--payload",
            "{\"n\":1.50}",
            "--set",
            "retry.max_attempts=3",
            "--set",
            "description=1 2");
    assertEquals(0, exitCode, this::err);
    assertEquals(
        "POST /jobs {\"cron_expression\":\"0 9 * * MON-FRI\",\"webhook_url\":\"http://a/\","
            + "\"payload\":{\"n\":1.50},\"webhook_headers\":{\"A\":\"b=c\"},"
            + "\"labels\":{\"team\":\"x\"},\"retry\":{\"max_attempts\":3},"
            + "\"description\":\"1 2\",\"id\":\"report\"}",
        requests.getFirst());
    assertEquals("job/report unchanged\n", out());
  }

  @Test
  void createsTheJobsOfAFileInOneBatch(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("a.jsonl"), "{\"id\":\"a\"}\n{\"payload\":1}\n{}\n");
    responses.put(
        "POST /jobs/batch",
        """
        {"results":[{"index":0,"status":200,"id":"a"},{"index":1,"status":201,"id":"b"},
          {"index":2,"status":400,"problem":{"detail":"/2/delay is wrong",
            "errors":[{"pointer":"/2/delay","detail":"is wrong"}]}}],
         "created":1,"existing":1,"refused":1}\
        """);
    assertEquals(1, run("jobs", "create", "-f", file.toString(), "--in", "0s"));
    assertEquals(
        "POST /jobs/batch [{\"id\":\"a\",\"delay\":\"0s\"},{\"payload\":1,\"delay\":\"0s\"},{\"delay\":\"0s\"}]",
        requests.getFirst());
    assertEquals("1 job created\n", out());
    assertEquals(file + ", line 3: --in is wrong\n1 job already existed\n1 job refused\n", err());
    run("jobs", "create", "-f", file.toString(), "-o", "name");
    assertEquals("a\nb\n", out());
    assertEquals(64, run("jobs", "create", "one", "-f", file.toString()));
  }

  /// Jobs that the first attempt stored are not stored again.
  @Test
  @Tag("extended")
  void retriesABatchWithUncertainResults(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("a.json"), "[{},{}]");
    first.put(
        "POST /jobs/batch", "{\"results\":[{\"status\":201},{\"status\":503,\"problem\":{}}]}");
    responses.put(
        "POST /jobs/batch", "{\"results\":[{\"status\":200},{\"status\":201}],\"existing\":1}");
    assertEquals(0, run("jobs", "create", "-f", file.toString()), this::err);
    assertEquals("2 jobs created\n", out());
    assertEquals("", err());
    assertEquals(2, keys.size());
    assertEquals(keys.getFirst(), keys.getLast());
  }

  @Test
  void progressWaitsForOpenJobsAndReportsTheirStatuses() {
    String jobs = "GET /jobs?label=a%3Ab&type=one_time&status=";
    String open = jobs + "pending%2Cin_progress%2Cpaused&limit=1";
    List.of("completed", "failed", "timeout", "cancelled", "pending", "in_progress", "paused")
        .forEach(status -> responses.put(jobs + status + "&limit=1&count=true", "{\"matches\":0}"));
    responses.put(jobs + "completed&limit=1&count=true", "{\"matches\":10000}");
    responses.put(open, "{\"jobs\":[]}");
    first.put(open, "{\"jobs\":[{}]}");
    assertEquals(0, run("jobs", "progress", "-l", "a=b", "--wait"), this::err);
    assertEquals("10000+ completed\n", out());
    assertEquals(List.of(open, open), requests.subList(0, 2));

    responses.put(jobs + "failed&limit=1&count=true", "{\"matches\":2}");
    assertEquals(1, run("jobs", "progress", "-l", "a=b", "--wait"));
    assertEquals("10000+ completed, 2 failed\n", out());
    assertEquals(0, run("jobs", "progress", "-l", "a=b"));
  }

  @Test
  void exitCodesDistinguishKindsOfErrors() {
    assertEquals(1, run("jobs", "get", "none"));
    assertEquals("scheduled-db: there is no such thing\n", err());
    assertEquals(64, run("jobs", "lst"));
    assertTrue(err().contains("Did you mean") && err().contains("jobs list"), this::err);
    assertEquals(64, run("jobs", "pause"));
    assertEquals(64, run("jobs", "explain"));
    assertEquals("scheduled-db: missing argument: expected ID [TIME]; see --help\n", err());
    assertEquals(65, run("apply", "-f", "/no/such/file.yaml"));
    assertEquals("scheduled-db: file not found: /no/such/file.yaml\n", err());
    environment.put("SCHEDULED_DB_URL", "127.0.0.1:1");
    assertEquals(69, run("jobs", "list"));
    assertEquals("", out());
  }

  @Test
  void aFamiliarWordThatIsNotACommandLeadsToTheRightOne() {
    assertEquals(64, run("jobs", "run", "a"));
    assertTrue(err().endsWith("Did you mean: scheduled-db jobs trigger ID?\n"), this::err);
    assertEquals(64, run("executions", "list"));
    assertTrue(err().contains("Did you mean: scheduled-db jobs history ID, or"), this::err);
  }

  @Test
  void anAuthenticationErrorExplainsHowToSendAKey() {
    responses.put("GET /debug/cluster", "401 {\"detail\":\"this needs the cluster's token\"}");
    assertEquals(1, run("cluster", "status"));
    assertEquals(
        "scheduled-db: this needs the cluster's token. Set SCHEDULED_DB_KEY or SCHEDULED_DB_KEY_FILE,"
            + " or sign in with scheduled-db login\n",
        err());
  }

  @Test
  void noKeyIsSuggestedWhileTheServerHasApiKeysDisabled() {
    responses.put("GET /debug/cluster", "401 {\"code\":\"api_keys_disabled\",\"detail\":\"off\"}");
    assertEquals(1, run("cluster", "status"));
    assertEquals("scheduled-db: off\n", err());
  }

  @Test
  void signingInIsNotSuggestedForARejectedKey() {
    environment.put("SCHEDULED_DB_KEY", "sdb_wrong");
    responses.put("GET /debug/cluster", "401 {\"detail\":\"invalid API key\"}");
    assertEquals(1, run("cluster", "status"));
    assertEquals(
        "scheduled-db: invalid API key. Check the key in --key-file, SCHEDULED_DB_KEY,"
            + " SCHEDULED_DB_KEY_FILE or the context\n",
        err());
  }

  @Test
  void httpsIsSuggestedIfThePortAnswersWithATlsAlert() throws IOException {
    try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual()
          .start(() -> {
            while (!port.isClosed()) {
              try (Socket connection = port.accept()) {
                connection.getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, 80});
              } catch (IOException e) {
                // The client or the test has closed the socket.
              }
            }
          });
      assertEquals(69, run("jobs", "list", "--server", "127.0.0.1:" + port.getLocalPort()));
    }
    assertTrue(err().endsWith("its URL must start with https://\n"), this::err);
  }

  @Test
  void theClusterIsShownWithItsLeader() {
    responses.put(
        "GET /debug/cluster",
        "{\"is_leader\":true,\"leader\":\"n1\",\"commit_index\":7,\"job_count\":1,\"servers\":"
            + "[{\"id\":\"n1\",\"role\":\"leader\",\"match_index\":7,\"last_contact\":\"PT0S\","
            + "\"http_address\":\"h:1\"}]}");
    assertEquals(0, run("cluster", "status"), this::err);
    assertTrue(out().matches("(?s).*n1 +leader +(- +)?0 .*"), this::out);
    assertEquals("1 job; the leader is n1\n", err());
  }

  @ParameterizedTest
  @CsvSource({
    "follower, up, 1, The cluster tolerates the failure of 1 voter.",
    "follower, up, 0, The cluster needs every voter.",
    "follower, down, 0, Node n2 is down. One more failure would stop the cluster.",
    "follower, behind, 1, Node n2 is far behind the leader. The cluster tolerates 1 more failure.",
    "listener, down, 1, Node n2 is down. The cluster tolerates the failure of 1 voter.",
    "follower, unknown, -1, No leader has recently reported the status of every voter."
  })
  void theClusterIsShownWithItsFailureTolerance(
      String role, String status, int tolerance, String summary) {
    responses.put(
        "GET /debug/cluster",
        """
        {"is_leader":true,"leader":"n1","job_count":1,%s"servers":[
          {"id":"n1","role":"leader","status":"up"},{"id":"n2","role":"%s","status":"%s"}]}
        """
            .formatted(
                tolerance < 0 ? "" : "\"failure_tolerance\":" + tolerance + ",", role, status));
    assertEquals(0, run("cluster", "status"), this::err);
    assertTrue(out().contains(role + "   " + status), this::out);
    assertEquals("1 job; the leader is n1 " + summary, err().strip().replace('\n', ' '));
  }

  @Test
  void aBulkActionIsRetriedOnlyIfItIsIdempotent() {
    responses.put("POST /jobs/bulk?label=a%3Ab", "{\"done\":1}");
    responses.put("POST /jobs/bulk?label=a%3Ab&dry_run=true", "{\"done\":1}");
    busy.set(1);
    assertEquals(0, run("jobs", "pause", "-l", "a=b"), this::err);
    busy.set(1);
    assertEquals(0, run("jobs", "trigger", "-l", "a=b", "--dry-run"), this::err);
    for (String action : new String[] {"trigger", "retry", "move --by 1h"}) {
      busy.set(1);
      assertEquals(69, run(("jobs " + action + " -l a=b").split(" ", -1)), this::out);
      assertTrue(err().contains("The request may have taken effect"), this::err);
    }
  }

  @Test
  void requestsThatIgnoreIdempotencyKeysAreNotRetried() {
    for (String command :
        List.of(
            "keys create ci", "keys rotate k1", "jobs backfill a --from 1d --include-completed")) {
      requests.clear();
      busy.set(1);
      assertEquals(69, run(command.split(" ", -1)), this::err);
      assertEquals(1, requests.size(), requests::toString);
    }
  }

  @Test
  @Tag("extended")
  void anInterruptedBulkActionReportsItsProgress() {
    responses.put("POST /jobs/bulk?label=a%3Ab", "{\"done\":1000,\"next_cursor\":\"c\"}");
    assertEquals(1, run("jobs", "move", "--by", "1h", "-l", "a=b"));
    assertTrue(err().matches("(?s).*1,?000 jobs moved before the error.*"), this::err);
  }

  /// Otherwise, a retry could run a job twice.
  @Test
  void aRetryReusesTheIdempotencyKey() {
    responses.put("POST /jobs/a/trigger", "{}");
    busy.set(1);
    assertEquals(0, run("jobs", "trigger", "a"), this::err);
    assertEquals(2, keys.size());
    assertEquals(36, keys.getFirst().length());
    assertEquals(keys.getFirst(), keys.getLast());
    assertEquals(0, run("jobs", "trigger", "a"), this::err);
    assertNotEquals(keys.getFirst(), keys.getLast());
  }

  @Test
  void aSecretIsReadFromStandardInput() {
    responses.put("PUT /secrets/crm", "{}");
    assertEquals(0, run("secrets", "set", "crm"));
    assertEquals("PUT /secrets/crm {\"value\":\"secret\"}", requests.getFirst());
  }

  @Test
  void completesCommandsAndNames() {
    responses.put("GET /jobs?q=re&limit=100", "{\"jobs\":[{\"id\":\"report\"},{\"id\":\"a-re\"}]}");
    assertEquals(0, run("__complete", "--", "jobs", "pa"));
    assertEquals("pause\n", out());
    assertEquals(0, run("__complete", "--", "jobs", "pause", "re"));
    assertEquals("report\n", out());
    assertEquals(0, run("completion", "bash"));
  }

  @Test
  void helpNamesEveryCommand() {
    String summary = new CommandLineClient().summary();
    assertTrue(summary.contains("jobs") && !summary.contains("__complete"), summary);
    assertEquals(0, run("jobs", "create", "--help"));
    assertTrue(out().contains("--cron"), this::out);
  }
}
