package io.scheduleddb.server;

import io.scheduleddb.cli.CommandLineClient;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The entry point that `scripts/train` runs instead of [Main] to record the AOT cache. The JVM
/// builds the cache from a single run, so this starts a node and then runs client commands in the
/// same process. Those commands take twice as long without the cache.
public final class AotTraining {
  private static final String JOBS =
      """
      jobs:
        - id: training
          cron_expression: 0 9 * * MON-FRI
          webhook_url: http://127.0.0.1:9/
      """;

  /// This timeout is long because the first election is slow on a busy disk.
  private static final long LEADER_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(4);

  private static final List<String> COMMANDS =
      List.of(
          "jobs create training --cron @daily --url http://127.0.0.1:9/",
          "apply -f - --set training",
          "jobs list",
          "jobs list -o json",
          "jobs list -o yaml",
          "jobs get training",
          "jobs next training",
          "jobs history training",
          "jobs pause training --reason training",
          "jobs list --help",
          "failures list",
          "queues list",
          "cluster status",
          "jobs delete training");

  private AotTraining() {}

  /// Starts a node and runs the commands. The first two arguments are skipped: they are the
  /// launcher's `-m` and [Main], which follow the name of this class on the command line.
  public static void main(String[] arguments) {
    Main.main(Arrays.copyOfRange(arguments, 2, arguments.length));
    String port = System.getenv().getOrDefault("HTTP_PORT", "8080");
    Map<String, String> environment = Map.of("SCHEDULED_DB_URL", "http://127.0.0.1:" + port);
    awaitLeader(environment);
    for (String command : COMMANDS) {
      int exitCode = run(command, environment);
      if (exitCode != 0) {
        throw new IllegalStateException(command + ": exit code " + exitCode);
      }
    }
    System.err.println("Commands were run.");
  }

  /// Waits until the node has a leader. No delay is needed between attempts, because each one
  /// blocks for several seconds.
  private static void awaitLeader(Map<String, String> environment) {
    long start = System.nanoTime();
    while (run("jobs list", environment) != 0) {
      if (System.nanoTime() - start > LEADER_TIMEOUT_NANOS) {
        throw new IllegalStateException("the node is not responding");
      }
    }
  }

  private static int run(String command, Map<String, String> environment) {
    return new CommandLineClient()
        .run(
            List.of(command.split(" ")),
            environment,
            new ByteArrayInputStream(JOBS.getBytes(StandardCharsets.UTF_8)),
            OutputStream.nullOutputStream(),
            System.err);
  }
}
