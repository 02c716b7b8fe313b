package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Model.CommandSpec;

/// `namespaces delete`, which waits while the server deletes the contents in batches.
final class NamespaceDeletion {
  private static final int ACCEPTED = 202;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /// How often the number of remaining jobs is reported.
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

  private NamespaceDeletion() {}

  static CommandSpec command() {
    return CommandBuilder.named("delete", "Delete a namespace and all its contents.")
        .arguments("NAME", "namespace name", 1, 1)
        .flag("--force", "delete the namespace even if it contains jobs")
        .runsAgainstServer(NamespaceDeletion::run);
  }

  private static int run(Invocation invocation) {
    String name = invocation.arguments().getFirst();
    RequestUrl url = RequestUrl.of("namespaces", name);
    long jobs = JsonFields.number(invocation.server().get(url).body(), "jobs");
    if (jobs > 0 && !invocation.has("--force")) {
      throw new CliException(
          CliException.REFUSED,
          "namespace/%s has %s. Add --force to delete %s too"
              .formatted(name, CountText.of(jobs, "job"), jobs == 1 ? "it" : "them"));
    }
    RequestUrl deletion =
        RequestUrl.of("namespaces", name).with("force", invocation.has("--force") ? true : null);
    ServerResponse response = invocation.server().send("DELETE", deletion, null);
    if (response.status() == ACCEPTED) {
      await(url, invocation);
    }
    invocation
        .terminal()
        .out()
        .println(
            "namespace/"
                + name
                + " deleted"
                + (jobs > 0 ? " with " + CountText.of(jobs, "job") : ""));
    return 0;
  }

  /// Waits for the deletion, which continues on the server even if this command exits.
  private static void await(RequestUrl url, Invocation invocation) {
    Terminal terminal = invocation.terminal();
    long lastReport = System.nanoTime();
    try {
      JsonObject namespace = invocation.server().get(url).body();
      // Check `deleting` instead of waiting for a 404, because the namespace may be recreated
      // between two polls.
      while (JsonFields.isTrue(namespace, "deleting")) {
        if (System.nanoTime() - lastReport >= REPORT_INTERVAL.toNanos()) {
          lastReport = System.nanoTime();
          terminal.say("  " + CountText.of(JsonFields.number(namespace, "jobs"), "job") + " left");
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        if (Thread.currentThread().isInterrupted()) {
          throw new CliException(CliException.UNAVAILABLE, "interrupted");
        }
        namespace = invocation.server().get(url).body();
      }
    } catch (RefusedException e) {
      if (!e.isNotFound()) {
        throw e;
      }
    }
  }
}
