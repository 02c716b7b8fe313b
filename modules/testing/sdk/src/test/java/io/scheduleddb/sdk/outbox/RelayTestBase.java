package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/// Runs the image's relay between a real database and a test node.
@Timeout(300)
abstract class RelayTestBase {
  @RegisterExtension static final ScheduledDbExtension NODE = ScheduledDbExtension.start();

  private static String schema;

  @TempDir Path folder;
  final HikariDataSource database = new HikariDataSource();
  final JdbcTemplate jdbc = new JdbcTemplate(database);
  final Map<String, String> environment = new HashMap<>();
  private final List<Process> processes = new ArrayList<>();

  void connect(TestDatabase kind) throws Exception {
    String url = kind.jdbcUrl();
    database.setJdbcUrl(url);
    database.setMinimumIdle(0);
    environment.put("SCHEDULED_DB_OUTBOX_URL", url.replaceAll("^jdbc:|&prepareThreshold=0", ""));
    environment.put("SCHEDULED_DB_URL", NODE.url());
    jdbc.execute("DROP TABLE IF EXISTS scheduled_db_outbox");
    migrate();
  }

  void migrate() throws Exception {
    if (schema == null) {
      schema = relay(0, "schema");
    }
    jdbc.execute(schema);
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    database.close();
  }

  Process start(String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(System.getProperty("scheduled-db.program"), "relay");
    builder.command().addAll(List.of(arguments));
    builder.environment().putAll(environment);
    Path log = folder.resolve(processes.size() + ".log");
    processes.add(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    return processes.getLast();
  }

  String output(Process process) throws IOException {
    return Files.readString(folder.resolve(processes.indexOf(process) + ".log"));
  }

  /// Runs a command of the relay to its end, and returns its output.
  String relay(int exitCode, String... arguments) throws Exception {
    Process process = start(arguments);
    assertEquals(exitCode, process.waitFor(), output(process));
    return output(process);
  }

  /// Calls the function whose name follows `scheduled_db_`.
  String call(String function, Object... values) {
    return jdbc.queryForObject("SELECT scheduled_db_" + function, String.class, values);
  }

  /// Returns a webhook job. Its further fields have single instead of double quotes.
  static String job(String path, String fields) {
    return "{'webhook_url':'%s'%s}"
        .formatted(NODE.receiver().url(path), fields.isEmpty() ? "" : "," + fields)
        .replace('\'', '"');
  }

  int rows() {
    return jdbc.queryForObject("SELECT count(*) FROM scheduled_db_outbox", Integer.class);
  }

  static List<Job> jobs() {
    return NODE.client().jobs().list(new JobFilter()).toList();
  }
}
