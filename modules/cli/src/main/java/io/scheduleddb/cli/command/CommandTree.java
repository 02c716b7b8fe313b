package io.scheduleddb.cli.command;

import io.scheduleddb.cli.invocation.CommandBuilder;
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

/// All commands that ask a server about one kind of thing.
public final class CommandTree {
  private CommandTree() {}

  /// By their first word; each is made when it is needed, since all of them take longer than most
  /// answers of a server.
  public static Map<String, Supplier<CommandSpec>> all() {
    Map<String, Supplier<CommandSpec>> all = new LinkedHashMap<>();
    all.put("jobs", CommandTree::jobs);
    group("failures", "See what failed, and have it called again.", FailureCommands::all, all);
    group("queues", "Limit, pause and resume queues.", QueueCommands::all, all);
    group("calendars", "Say on which days jobs don't run.", CalendarCommands::all, all);
    all.put("simulate", SimulateCommand::command);
    all.put("watch", CommandTree::watch);
    group("keys", "Say who may use the server.", KeyCommands::all, all);
    group("secrets", "Store what calls need and nobody may read.", SecretCommands::all, all);
    all.put("namespaces", NamespaceCommands::command);
    group("cluster", "See the nodes, remove one, or choose who leads.", ClusterCommands::all, all);
    group("deliveries", "Pause and resume all deliveries.", DeliveryCommands::all, all);
    all.put("login", LoginCommands::login);
    all.put("logout", LoginCommands::logout);
    all.put("whoami", WhoamiCommand::command);
    group("contexts", "Choose the server that commands talk to.", ContextCommands::all, all);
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
        "Create, find and change jobs.",
        Stream.of(JobReadCommands.all(), JobWriteCommands.all(), JobChangeCommands.all())
            .flatMap(List::stream)
            .toList());
  }

  private static CommandSpec watch() {
    return CommandBuilder.named("watch", "Show runs as they end.")
        .options("-l, --selector", "KEY=VALUE", "of jobs with this label")
        .option("--job", "ID", "of this job")
        .option("--status", "OUTCOME", "only those that ended so, such as failed,timeout")
        .ofAllNamespaces()
        .printing()
        .asks(ListWatch::executions);
  }
}
