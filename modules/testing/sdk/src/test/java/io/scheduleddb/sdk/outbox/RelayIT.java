package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataIntegrityViolationException;

/// Tests the outbox's guarantees through the SQL functions and `scheduled-db relay`.
class RelayIT extends RelayTestBase {
  private static final Duration DAY = Duration.ofDays(1);
  private static final String IN_AN_HOUR = "enqueue(?, now() + interval '1 hour')";
  private static final String COLUMNS = "job_id, operation, body, row_key, written, problem";

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "PGBOUNCER"})
  void aBacklogRunsTheLastCommittedVersionOfEachJobOnceEvenIfItIsResent(TestDatabase kind)
      throws Exception {
    connect(kind);
    jdbc.execute("BEGIN; SELECT scheduled_db_enqueue('" + job("/never", "") + "'); ROLLBACK");
    String generated =
        call("enqueue(?::jsonb)", job("/plain", "'id':null,'timestamp':null,'delay':null"));
    call("cancel(?)", call("enqueue(?::json)", job("/never", "")));
    call("cancel('missing')");
    call("enqueue(?)", job("/never", "'id':'moved'"));
    call("replace(?::jsonb, now() + interval '1 hour')", job("/replaced", "'id':'moved'"));
    call("enqueue(?)", job("/dependent", "'after':['moved'],'delay':'5m'"));
    call("enqueue(?)", job("/recurring", "'interval':'1h','max_occurrences':1"));
    call("replace(?)", job("/debounced", "'id':'d','delay':'1m','max_delay':'5m'"));
    migrate();
    backUp();
    relay(0, "--once");
    NODE.advance(Duration.ofHours(6));
    restore();
    String resent = relay(0, "--once");
    assertFalse(resent.contains(generated), resent);
    NODE.advance(DAY);
    assertEquals(
        List.of("/debounced", "/dependent", "/plain", "/recurring", "/replaced"),
        NODE.receiver().calls().stream().map(ReceivedCall::path).sorted().toList());
    assertEquals(0, rows());
  }

  private void backUp() {
    jdbc.execute("CREATE TABLE backup AS SELECT * FROM scheduled_db_outbox");
  }

  private void restore() {
    jdbc.execute(
        "INSERT INTO scheduled_db_outbox (%1$s) SELECT %1$s FROM backup ORDER BY id"
            .formatted(COLUMNS));
    jdbc.execute("DROP TABLE backup");
  }

  @Test
  void aRepeatedCallHasNoEffectAndADifferentOneStaysUntilItIsDiscarded() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    try (Connection connection = database.getConnection()) {
      NewJob fromJava =
          NewJob.in(Duration.ofHours(1)).id("java").webhookUrl(NODE.receiver().url("/a"));
      Outbox.builder(NODE.client(), database).build().create(connection, fromJava);
    }
    for (int i = 0; i < 2; i++) {
      call("enqueue(?)", job("/a", "'id':'now'"));
      call(IN_AN_HOUR, job("/a", "'id':'delayed'"));
      call(IN_AN_HOUR, job("/a", "'id':'java'"));
      call("enqueue(?, statement_timestamp() + interval '999 s')", job("/a", "'id':'round'"));
      call("enqueue(?, '2100-01-01 09:00+02')", job("/a", "'id':'fixed'"));
      jdbc.execute("SELECT pg_sleep(0.002)");
    }
    call("enqueue(?, now() + interval '2 hours')", job("/a", "'id':'delayed'"));
    call("enqueue(?, '2100-01-02Z')", job("/a", "'id':'fixed'"));
    call("enqueue(?)", job("/a", "'paylod':1"));
    assertTrue(relay(1, "--once").contains("3 rejected rows"));
    assertEquals(5, jobs().size());
    assertEquals(
        "2100-01-01T07:00:00Z",
        NODE.client().jobs().get("fixed").nextDue().orElseThrow().toString());
    assertEquals("12\n13\n14\n", relay(0, "rejected", "-o", "name"));
    assertTrue(relay(1, "discard", "12", "1", "13").contains("there is no rejected row 1\n"));
    assertEquals("Pending:   0\nRejected:  1\n", relay(0, "status"));
  }

  @Test
  void payloadsArriveUnchangedAndLargeOnesFitInASmallHeap() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String payload = "{\"zz\":\"'); --\\u0000 \\\\u0000 \uD83D\uDE00\",\"a\":[1.0,1E+20,null]}";
    String id = call("enqueue(?)", "{\"payload\":" + payload + "} \n");
    String withNullId = call("enqueue(?)", "{\"id\":null,\"payload\":[" + payload + ",\"\\/u\"]}");
    jdbc.execute(
        "SELECT scheduled_db_enqueue(json_build_object('payload', repeat('x', 250000))) FROM generate_series(1, 40)");
    environment.put("SCHEDULED_DB_JVM_OPTIONS", "-Xmx32m");
    relay(0, "--once");
    String stored = NODE.client().jobs().get(id).json().toString();
    assertTrue(stored.contains(payload), stored);
    stored = NODE.client().jobs().get(withNullId).json().toString();
    assertTrue(stored.contains(payload + ",\"/u\""), stored);
    assertEquals(0, rows());
  }

  @Test
  void theFunctionsNameWhatTheyReject() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    Map.of(
            "enqueue('[]')", "invalid job '[]'",
            "enqueue(NULL)", "invalid job NULL",
            "enqueue('{\"id\":7}')", "invalid id 7",
            "cancel('a b')", "invalid id \"a b\"",
            "replace('{}')", "the id is missing",
            "enqueue('{\"delay\":\"5m\"}')", "pass run_at instead",
            "enqueue('{\"delay\":\"5m\",\"max_delay\":\"1h\"}')", "only in scheduled_db_replace",
            "enqueue('{\"interval\":\"1h\"}', now())", "can't be combined",
            "enqueue('{}', 'infinity')", "invalid run_at",
            "enqueue(json_build_object('payload', repeat('x', 1048576)))", "the limit is 1048576")
        .forEach((function, expected) -> {
          String message =
              assertThrows(DataIntegrityViolationException.class, () -> call(function))
                  .getMessage();
          assertTrue(message.contains(expected), message);
        });
    assertEquals(0, rows());
  }

  @Test
  void aRestoredRowWhoseJobTheClusterHasForgottenRunsOnlyIfAPersonRetriesIt() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    NODE.client().send(ApiRequest.put("/queues/q").field("keep_completed", "1m"));
    String id = call("enqueue(?)", job("/a", "'queue':'q'"));
    backUp();
    relay(0, "--once");
    Await.LONG.until(
        "the job is purged",
        () -> {
          NODE.advance(DAY);
          return jobs().isEmpty();
        });
    NODE.advance(DAY);
    NODE.advance(Duration.ofHours(1));
    // The same time passes for the database.
    jdbc.update("UPDATE backup SET written = written - ?", 2 * DAY.toMillis());
    restore();
    assertTrue(relay(1, "--once").contains("may have run before"));
    assertEquals(List.of(), jobs());
    assertEquals("row/2 pending\n", relay(0, "retry", "2"));
    relay(0, "--once");
    // A purge marker would have refused the ID.
    assertEquals(id, NODE.client().jobs().get(id).id());
  }

  @Test
  void aKilledRelayAndAJavaOutboxShareATableBehindPgBouncer() throws Exception {
    connect(TestDatabase.PGBOUNCER);
    String backlog =
        "SELECT scheduled_db_cancel(scheduled_db_enqueue('%s', now() + '1 day')) FROM generate_series(1, 150)"
            .formatted(job("/a", ""));
    Process killed = start();
    jdbc.execute(backlog);
    Await.LONG.until("the relay is sending", () -> !jobs().isEmpty());
    killed.destroyForcibly().waitFor();
    Process relay = start();
    Await.LONG.until("the relay has started", () -> output(relay).contains("Relaying"));
    try (var _ =
        Outbox.builder(NODE.client(), database)
            .pollInterval(Duration.ofMillis(200))
            .build()
            .start()) {
      jdbc.execute(backlog);
      Await.LONG.until("the table is empty", () -> rows() == 0);
    }
    assertEquals(300, jobs().size());
    assertEquals(
        List.of(JobStatus.CANCELLED), jobs().stream().map(Job::status).distinct().toList());
    relay.destroy();
    assertEquals(0, relay.waitFor());
    assertFalse(output(relay).contains("WARNING"), output(relay));
  }

  @Test
  void keepsOneConnectionAndReplacesItWhenItBreaks() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String sessions =
        " FROM pg_stat_activity WHERE datname = 'postgres' AND application_name = 'scheduled-db relay'";
    start();
    sendDuplicates();
    int session = jdbc.queryForObject("SELECT pid" + sessions, Integer.class);
    sendDuplicates();
    assertEquals(session, jdbc.queryForObject("SELECT pid" + sessions, Integer.class));
    jdbc.execute("SELECT pg_terminate_backend(pid)" + sessions);
    sendDuplicates();
    assertEquals(1 + 3, jobs().size());
  }

  /// Duplicates that waited for their writer would outlast the last row of their concurrency key.
  private void sendDuplicates() {
    for (int i = 0; i < 9; i++) {
      call(IN_AN_HOUR, job("/a", "'concurrency_key':'c','unique_key':'k'"));
    }
    String last = call(IN_AN_HOUR, job("/a", "'concurrency_key':'c'"));
    String query = "SELECT id FROM scheduled_db_outbox WHERE job_id = ?";
    Await.LONG.until("the last row is sent", () -> jdbc.queryForList(query, last).isEmpty());
    assertEquals(0, rows());
  }

  @Test
  void reportsAWrongNamespaceAndKeepsTheRows() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    call("enqueue('{}')");
    String address = "127.0.0.1:" + NodePlace.freePort();
    Process relay = start("-n", "typo", "--listen", address);
    Await.LONG.until("the relay warns", () -> output(relay).contains("can't send jobs yet"));
    Await.LONG.until(
        "the metrics show it",
        () -> metrics(address).matches("(?s).*\n\\w+_working 0\n.*_pending_rows 1\n.*"));
    String metrics = metrics(address);
    Pattern.compile("scheduled_db_relay_\\w+")
        .matcher(
            Files.readString(Path.of("../../../k8s/base/monitoring/prometheus/rules/relay.yaml")))
        .results()
        .forEach(name -> assertTrue(metrics.contains("\n" + name.group() + " "), name.group()));
  }

  private static String metrics(String address) throws Exception {
    try (var in = URI.create("http://" + address + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void anotherRoleUsesTheOwnersSchemaAndIsToldAboutHiddenRows() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    jdbc.execute(
        """
        CREATE ROLE "Shop"; CREATE ROLE other LOGIN; CREATE SCHEMA AUTHORIZATION "Shop"; SET ROLE "Shop"; %s
        GRANT USAGE ON SCHEMA "Shop" TO other; GRANT ALL ON scheduled_db_outbox TO other;
        SET ROLE other; SELECT "Shop".scheduled_db_enqueue('{}'); RESET ROLE;
        ALTER TABLE "Shop".scheduled_db_outbox ENABLE ROW LEVEL SECURITY
        """
            .formatted(relay(0, "schema")));
    environment.merge("SCHEDULED_DB_OUTBOX_URL", "&user=other&schema=Shop", String::concat);
    assertTrue(relay(1, "--once").contains("row-level security"));
    jdbc.execute("CREATE POLICY relay ON \"Shop\".scheduled_db_outbox TO other USING (true)");
    relay(0, "--once");
    assertEquals(1, jobs().size());
    jdbc.execute("DROP SCHEMA \"Shop\" CASCADE");
  }

  @Test
  void refusesToStartWithoutItsTable() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    jdbc.execute("DROP TABLE scheduled_db_outbox");
    assertTrue(relay(1).contains("apply the output of scheduled-db relay schema"));
  }
}
