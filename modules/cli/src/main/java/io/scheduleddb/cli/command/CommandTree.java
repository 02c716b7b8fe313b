package io.scheduleddb.cli.command;

import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.job.ExecutionFilters;
import io.scheduleddb.cli.job.FailureCommands;
import io.scheduleddb.cli.job.JobChangeCommands;
import io.scheduleddb.cli.job.JobReadCommands;
import io.scheduleddb.cli.job.JobWriteCommands;
import io.scheduleddb.cli.job.ListWatch;
import io.scheduleddb.cli.job.SimulateCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// The top-level commands that work with the server's resources.
public final class CommandTree {
  private CommandTree() {}

  /// Returns the commands by name. They are built lazily, because building all of them takes longer
  /// than a typical request.
  public static Map<String, Supplier<CommandSpec>> all() {
    Map<String, Supplier<CommandSpec>> all = new LinkedHashMap<>();
    all.put("jobs", CommandTree::jobs);
    group(
        "failures",
        "List, group, retry and redeliver failed executions.",
        FailureCommands::all,
        all);
    group("queues", "Inspect, limit, pause and empty queues.", QueueCommands::all, all);
    group("leases", "List the leases of workers and callback receivers.", LeaseCommands::all, all);
    group("notifications", "Test notification rules.", NotificationCommands::all, all);
    group("calendars", "Manage calendars of excluded dates.", CalendarCommands::all, all);
    all.put("simulate", SimulateCommand::command);
    all.put("watch", CommandTree::watch);
    group("keys", "Manage API keys.", KeyCommands::all, all);
    group("secrets", "Manage encrypted secrets.", SecretCommands::all, all);
    group(
        "audit",
        "List the audit log. To check its integrity, use audit verify.",
        AuditCommands::all,
        all);
    all.put("namespaces", NamespaceCommands::command);
    group(
        "cluster", "Manage nodes and leadership, and reschedule jobs.", ClusterCommands::all, all);
    group("deliveries", "Pause and resume all deliveries.", DeliveryCommands::all, all);
    all.put("login", LoginCommands::login);
    all.put("logout", LoginCommands::logout);
    all.put("whoami", WhoamiCommand::command);
    group("contexts", "Manage saved server connections.", ContextCommands::all, all);
    return all;
  }

  private static void group(
      String name,
      String description,
      Supplier<List<CommandSpec>> commands,
      Map<String, Supplier<CommandSpec>> all) {
    all.put(name, () -> CommandBuilder.group(name, description, commands.get()));
  }

  private static CommandSpec jobs() {
    return CommandBuilder.group(
        "jobs",
        "Create, inspect and manage jobs.",
        Stream.of(JobReadCommands.all(), JobWriteCommands.all(), JobChangeCommands.all())
            .flatMap(List::stream)
            .toList());
  }

  private static CommandSpec watch() {
    return ExecutionFilters.on(CommandBuilder.named("watch", "Print executions as they finish."))
        .option("--status", "OUTCOME", "filter by outcomes, such as failed,timeout (default: all)")
        .ofAllNamespaces()
        .printing()
        .runsAgainstServer(ListWatch::executions);
  }
}
