package io.scheduleddb.cli.work;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.StopRequest;
import io.scheduleddb.cli.terminal.BlockedOutputException;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.OperatingSystem;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.Worker;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/// `work`, a worker that runs the commands in a configuration file.
public final class WorkCommand {
  private static final int DEFAULT_CONCURRENCY = 10;
  private static final int MAX_CONCURRENCY = 1_000;
  private static final Duration MAX_SHUTDOWN_TIMEOUT = Duration.ofDays(30);

  /// Also bounds how long a command keeps running after its job was cancelled.
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

  private WorkCommand() {}

  public static CommandSpec command() {
    return CommandBuilder.named("work", "Start a worker that runs shell commands for a queue.")
        .option("--queue", "NAME", "queue to fetch jobs from; required")
        .option("--config", "FILE", "YAML or JSON file that maps handlers to commands; required")
        .option("--concurrency", "N", "maximum number of concurrent commands (default: 10)")
        .options("--failover", "URL", "another node of the same cluster; repeatable")
        .option("--name", "TEXT", "worker name (default: host name and process ID)")
        .option(
            "--shutdown-timeout",
            "DURATION",
            "how long running commands may continue after SIGTERM or Ctrl-C (default: 20s)")
        .examples(
            "scheduled-db work --queue db-host --config commands.yaml",
            "scheduled-db jobs create --cron '0 2 * * *' --queue db-host --handler backup")
        .runsAgainstServer(WorkCommand::run);
  }

  private static int run(Invocation invocation) {
    // The Java client logs connection failures. By default, each would take two lines.
    System.getProperties().putIfAbsent("java.util.logging.SimpleFormatter.format", "%5$s%6$s%n");
    WorkerOutput output = new WorkerOutput(invocation.terminal());
    int exitCode;
    boolean isPrinted;
    try {
      exitCode = work(invocation, output);
    } finally {
      isPrinted = output.finish();
    }
    if (!isPrinted) {
      throw new BlockedOutputException(exitCode);
    }
    return exitCode;
  }

  private static int work(Invocation invocation, WorkerOutput output) {
    OperatingSystem.requireLinux("work");
    String queue = invocation.required("--queue");
    var file = new CommandsFile(invocation.required("--config"), invocation.terminal(), output);
    Map<String, CommandHandler> commands = file.read();
    Worker.Builder builder = builder(queue, invocation);
    try (StopRequest stop = new StopRequest();
        Worker worker =
            start(builder.onPollFailure(e -> onFailure(e, stop)), commands, invocation)) {
      if (!HangupSignal.handle(() -> file.reload(worker))) {
        output.say("SIGHUP is ignored, as under nohup, so the commands can't be reloaded");
      }
      output.say(CountText.of(commands.size(), "command") + ", for the queue " + queue);
      String refusal = stop.await();
      if (refusal != null) {
        output.say("scheduled-db: " + refusal);
      }
      if (worker.running() > 0) {
        output.say("Stopping; waiting for " + CountText.of(worker.running(), "command"));
      }
      return refusal == null ? 0 : CliException.REFUSED;
    }
  }

  /// Stops if the API key is rejected. Any other failure may be temporary.
  private static void onFailure(RuntimeException failure, StopRequest stop) {
    if (failure instanceof ApiException e && (e.status() == 401 || e.status() == 403)) {
      stop.refuse(
          e.detail()
              + ". Set SCHEDULED_DB_KEY or SCHEDULED_DB_KEY_FILE to a key with the scope work");
    }
  }

  private static Worker.Builder builder(String queue, Invocation invocation) {
    long concurrency = invocation.number("--concurrency", DEFAULT_CONCURRENCY);
    if (concurrency > MAX_CONCURRENCY) {
      throw CliException.usage(
          "--concurrency: " + concurrency + " must be at most " + MAX_CONCURRENCY);
    }
    String text = invocation.option("--shutdown-timeout", "20s");
    Duration timeout = DurationParser.parse(text);
    if (timeout == null || timeout.isNegative() || timeout.compareTo(MAX_SHUTDOWN_TIMEOUT) > 0) {
      throw CliException.usage(
          "--shutdown-timeout: \"" + text + "\" must be a duration of at most 30d, such as 5m");
    }
    try {
      Worker.Builder builder =
          invocation
              .settings()
              .client(invocation.options("--failover"))
              .worker(queue)
              .concurrency((int) concurrency)
              // Starting a process takes longer than the poll that leasing ahead would save.
              .prefetch(0)
              .heartbeatInterval(HEARTBEAT_INTERVAL)
              .shutdownTimeout(timeout);
      String name = invocation.option("--name");
      return builder.name(name == null ? WorkerName.ofThisProcess() : name);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  private static Worker start(
      Worker.Builder builder, Map<String, CommandHandler> commands, Invocation invocation) {
    try {
      commands.forEach(builder::handle);
      return builder.start();
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw CliException.badData(invocation.required("--config") + ": " + e.getMessage());
    }
  }
}
