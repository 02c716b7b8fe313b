package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cli.CommandLineClient;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.testkit.cluster.PostgresServer;
import io.scheduleddb.testkit.cluster.PsqlSession;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An outbox table in PostgreSQL, whose functions see the clock of a [SoakNode].
final class SoakOutbox implements AutoCloseable {
  private final SoakNode node;
  private final PostgresServer database;
  private final PsqlSession sql;

  SoakOutbox(SoakNode node) throws IOException, InterruptedException {
    this.node = node;
    database =
        PostgresServer.start(
            Objects.requireNonNull(PostgresServer.programs(), "PostgreSQL is not installed"));
    sql = new PsqlSession(database);
    sql.run(
        """
        SET search_path = public, pg_catalog;
        CREATE FUNCTION statement_timestamp() RETURNS timestamptz LANGUAGE sql
          AS $$ SELECT current_setting('soak.now')::timestamptz $$;
        CREATE FUNCTION clock_timestamp() RETURNS timestamptz LANGUAGE sql
          AS $$ SELECT statement_timestamp() + (pg_catalog.clock_timestamp() - now()) $$;
        """);
    sql.run(relay("schema"));
    sql.run("ALTER FUNCTION scheduled_db_write SET search_path = public, pg_catalog;");
  }

  /// Writes rows with SQL, and has the relay send them.
  void send(int count) throws IOException {
    sql.run(
        "SET soak.now = '%s'; SELECT count(scheduled_db_enqueue('%s'::jsonb - 'delay')) FROM generate_series(1, %d);"
            .formatted(
                node.now().minusSeconds(1), SoakJobs.job().toJson(PayloadCodec.plain()), count));
    relay("--once");
  }

  private String relay(String argument) {
    Map<String, String> environment =
        Map.of(
            "SCHEDULED_DB_OUTBOX_URL", database.connectionUri(),
            "SCHEDULED_DB_URL", node.url,
            "SCHEDULED_DB_KEY", SoakNode.KEY);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int exitCode =
        new CommandLineClient()
            .run(List.of("relay", argument), environment, InputStream.nullInputStream(), out, out);
    String output = out.toString(StandardCharsets.UTF_8);
    assertEquals(0, exitCode, output);
    return output;
  }

  @Override
  public void close() {
    sql.close();
    database.close();
  }
}
