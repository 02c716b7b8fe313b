package io.scheduleddb.cli;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Suggests the intended command or option for a typo, a term of the API, or another tool's
/// command.
final class CommandHints {
  private static final Map<String, String> COMMANDS =
      Map.ofEntries(
          entry("scheduled-db executions", "jobs history ID, or failures list"),
          entry("scheduled-db history", "jobs history ID"),
          entry("scheduled-db workers", "queues workers QUEUE"),
          entry("scheduled-db status", "cluster status, or health"),
          entry("scheduled-db version", "--version"),
          entry("scheduled-db jobs executions", "jobs history ID"),
          entry("scheduled-db jobs logs", "jobs history ID"),
          entry("scheduled-db jobs rm", "jobs delete ID"),
          entry("scheduled-db jobs run", "jobs trigger ID"),
          entry("scheduled-db jobs show", "jobs get ID"),
          entry("scheduled-db jobs status", "jobs get ID"),
          entry("scheduled-db jobs update", "jobs edit ID, or apply -f FILE"));

  /// The commands that a verb of another tool can mean. The first one that the group has wins.
  private static final Map<String, List<String>> SYNONYMS =
      Map.ofEntries(
          entry("add", List.of("create", "set")),
          entry("create", List.of("set")),
          entry("describe", List.of("get")),
          entry("edit", List.of("set")),
          entry("ls", List.of("list")),
          entry("modify", List.of("edit", "set")),
          entry("new", List.of("create", "set")),
          entry("remove", List.of("delete")),
          entry("rm", List.of("delete")),
          entry("set", List.of("edit")),
          entry("show", List.of("get", "list")),
          entry("unpause", List.of("resume")),
          entry("update", List.of("edit", "set")));

  /// The top-level commands that the server's module implements.
  private static final List<String> OPERATOR_COMMANDS =
      List.of("backup", "dev", "health", "help", "recover", "restore");

  private CommandHints() {}

  /// Returns the suggestion for an unknown word after `command`, or null if there is none.
  static @Nullable String of(CommandSpec command, String word) {
    String meant = word.startsWith("-") ? option(command, word) : subcommand(command, word);
    return meant == null ? null : "Did you mean: " + meant + "?";
  }

  private static @Nullable String option(CommandSpec command, String word) {
    List<String> names =
        command.optionsMap().keySet().stream().filter(name -> name.startsWith("--")).toList();
    List<String> near = Spelling.nearest(word.split("=", 2)[0], names);
    return near.isEmpty() ? null : String.join(" or ", near);
  }

  private static @Nullable String subcommand(CommandSpec command, String word) {
    String known = COMMANDS.get(command.qualifiedName() + " " + word);
    if (known != null) {
      return "scheduled-db " + known;
    }
    List<String> names = new ArrayList<>(command.subcommands().keySet());
    if (command.parent() == null) {
      names.addAll(OPERATOR_COMMANDS);
    }
    List<String> meant = meanings(word, names);
    if (!meant.isEmpty()) {
      return command.qualifiedName() + " " + String.join(" or ", meant);
    }
    // A verb without a group most likely concerns jobs.
    CommandLine jobs = command.subcommands().get("jobs");
    return jobs == null ? null : subcommand(jobs.getCommandSpec(), word);
  }

  private static List<String> meanings(String word, List<String> names) {
    List<String> synonym =
        SYNONYMS.getOrDefault(word, List.of()).stream().filter(names::contains).limit(1).toList();
    return synonym.isEmpty() ? Spelling.nearest(word, names) : synonym;
  }
}
