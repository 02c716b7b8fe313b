package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.PostgresServer;
import io.scheduleddb.testkit.cluster.PsqlSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;

/// Measures how fast the outbox relay catches up, and the time from a commit to the job's lease.
/// With `--keys`, the backlog's rows take turns among that many concurrency keys.
final class RelayScenario {
  private static final String LATER =
      "{\"timestamp\":\"2100-01-01T00:00:00Z\",\"queue\":\"later\",\"handler\":\"h\",\"payload\":\"%s\"}"
          .formatted("p".repeat(100));
  private static final int COMMITS = 60;

  private final BenchOptions options;

  RelayScenario(BenchOptions options) {
    this.options = options;
  }

  String measure() throws IOException, InterruptedException {
    String program = options.text("image", "target/scheduled-db") + "/bin/scheduled-db";
    try (BenchCluster nodes = BenchCluster.start(options);
        PostgresServer database =
            PostgresServer.start(
                Objects.requireNonNull(PostgresServer.programs(), "PostgreSQL is not installed"));
        PsqlSession sql = new PsqlSession(database)) {
      Process schema = new ProcessBuilder(program, "relay", "schema").start();
      sql.run(new String(schema.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
      ProcessBuilder builder = new ProcessBuilder(program, "relay").inheritIO();
      builder.environment().put("SCHEDULED_DB_OUTBOX_URL", database.connectionUri());
      builder.environment().put("SCHEDULED_DB_URL", nodes.leader().url());
      Process relay = builder.start();
      try {
        StringBuilder report = new StringBuilder();
        for (int round = 0; round < options.number("rounds", 5); round++) {
          report.append(catchUp(nodes, sql, relay));
        }
        return report + latency(nodes, sql);
      } finally {
        relay.destroyForcibly().waitFor();
      }
    }
  }

  private String catchUp(BenchCluster nodes, PsqlSession sql, Process relay)
      throws IOException, InterruptedException {
    int rows = options.number("jobs", 20_000);
    long start = System.nanoTime();
    nodes.create(rows, _ -> LATER);
    double batchSeconds = (System.nanoTime() - start) / 1e9;
    int keys = options.number("keys", 0);
    String job =
        keys == 0
            ? "'%s'".formatted(LATER)
            : "'%s'::jsonb || jsonb_build_object('concurrency_key', 'k' || mod(i, %d))"
                .formatted(LATER, keys);
    sql.run(
        "SELECT count(scheduled_db_enqueue(%s)) FROM generate_series(1, %d) i;"
            .formatted(job, rows));
    CpuTime cpu = CpuTime.of(List.of(relay.pid()));
    start = System.nanoTime();
    while (!sql.run("SELECT max(id) FROM scheduled_db_outbox;").isBlank()) {
      if (!relay.isAlive()) {
        throw new IllegalStateException("the relay has exited");
      }
      Thread.sleep(50);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return String.format(
        Locale.ROOT,
        "catching up %,.0f rows per second, %.2f times the rate of direct batches; CPU relay %.1f s%n",
        rows / seconds,
        batchSeconds / seconds,
        cpu.seconds());
  }

  private static String latency(BenchCluster nodes, PsqlSession sql)
      throws IOException, InterruptedException {
    Random random = new Random(1);
    long[] micros = new long[COMMITS];
    for (int i = 0; i < COMMITS; i++) {
      // Spreads the commits over the relay's poll interval.
      Thread.sleep(random.nextInt(200));
      long start = System.nanoTime();
      sql.run(
          "SELECT scheduled_db_enqueue('{\"queue\":\"q\",\"handler\":\"h\",\"heartbeat_timeout\":\"1h\"}');");
      nodes.change("POST", "/queues/q/leases", "{\"handlers\":[\"h\"],\"wait\":\"5s\"}");
      micros[i] = (System.nanoTime() - start) / 1_000;
    }
    return "latency     "
        + new Percentiles(micros, COMMITS).millis()
        + " from the commit to the lease\n";
  }
}
