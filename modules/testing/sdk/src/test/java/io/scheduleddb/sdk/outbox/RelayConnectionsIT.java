package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Tests how the relay chooses its server, and that it tells a wrong setting from an outage.
class RelayConnectionsIT extends RelayTestBase {
  @ParameterizedTest
  @ValueSource(strings = {"SYSTEM", "DATABASE postgres"})
  void leavesAPrimaryThatBecomesReadOnlyWhileItsTableIsEmpty(String scope) throws Exception {
    connect(TestDatabase.POSTGRESQL);
    try (PostgresServer first = PostgresServer.start(PostgresServer.programs())) {
      JdbcTemplate old = new JdbcTemplate(new DriverManagerDataSource(first.url()));
      old.execute(relay(0, "schema"));
      try (PostgresServer second = first.addStandby()) {
        environment.put(
            "SCHEDULED_DB_OUTBOX_URL",
            "postgresql://bench@%s,%s/postgres".formatted(hostOf(first), hostOf(second)));
        String address = "127.0.0.1:" + NodePlace.freePort();
        start("--listen", address);
        Await.LONG.until("the relay is ready", () -> readiness(address) == 200);

        // ALTER DATABASE also reaches the standby.
        JdbcTemplate promoted =
            new JdbcTemplate(
                new DriverManagerDataSource(
                    second.url() + "&options=-c%20default_transaction_read_only=off"));
        old.execute("ALTER " + scope + " SET default_transaction_read_only = on");
        old.execute("SELECT pg_reload_conf()");
        Await.LONG.until(
            "the relay reports that it has no primary", () -> readiness(address) == 503);
        assertTrue(relay(69, "status").contains("is read-only or a standby"));

        promoted.execute("SELECT pg_promote()");
        promoted.execute("ALTER SYSTEM SET synchronous_standby_names = ''");
        promoted.execute("SELECT pg_reload_conf()");
        promoted.execute("ALTER DATABASE postgres RESET default_transaction_read_only");
        promoted.execute("SELECT scheduled_db_enqueue('{}')");
        Await.LONG.until("the job arrives", () -> jobs().size() == 1);
        Await.LONG.until("the relay is ready again", () -> readiness(address) == 200);
      }
    }
  }

  private static String hostOf(PostgresServer server) {
    return "127.0.0.1:" + URI.create(server.connectionUri()).getPort();
  }

  private static int readiness(String address) {
    try {
      URI url = URI.create("http://" + address + "/health/ready");
      return ((HttpURLConnection) url.toURL().openConnection()).getResponseCode();
    } catch (IOException starting) {
      return 0;
    }
  }

  @Test
  void exitsOnASettingThatCanNeverWork() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String url = environment.get("SCHEDULED_DB_OUTBOX_URL");
    environment.put("SCHEDULED_DB_OUTBOX_URL", url + "&sslmode=required");
    assertTrue(relay(64).contains("sslmode is \"required\""));
    environment.put("SCHEDULED_DB_OUTBOX_URL", url + "&autosave=sometimes");
    assertTrue(relay(1).contains("SOMETIMES"));
    environment.put("SCHEDULED_DB_OUTBOX_URL", url + "&ssl=require");
    assertTrue(relay(1).contains("does not support SSL"));
  }
}
