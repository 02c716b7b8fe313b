package io.scheduleddb.cli;

import static java.util.Map.entry;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Suggests the right command for a word that users expect to be one, such as a term of the API or
/// another tool's command. The parser's own suggestions are based only on spelling.
final class CommandHints {
  private static final Map<String, String> COMMANDS =
      Map.ofEntries(
          entry("scheduled-db executions", "jobs history ID, or failures list"),
          entry("scheduled-db history", "jobs history ID"),
          entry("scheduled-db workers", "queues workers QUEUE"),
          entry("scheduled-db status", "cluster status, or health"),
          entry("scheduled-db version", "--version"),
          entry("scheduled-db jobs add", "jobs create"),
          entry("scheduled-db jobs executions", "jobs history ID"),
          entry("scheduled-db jobs logs", "jobs history ID"),
          entry("scheduled-db jobs ls", "jobs list"),
          entry("scheduled-db jobs rm", "jobs delete ID"),
          entry("scheduled-db jobs run", "jobs trigger ID"),
          entry("scheduled-db jobs show", "jobs get ID"),
          entry("scheduled-db jobs status", "jobs get ID"));

  private CommandHints() {}

  /// Returns the suggestion for `word` after the command `command`, or null if there is none.
  static @Nullable String of(String command, String word) {
    String meant = COMMANDS.get(command + " " + word);
    return meant == null ? null : "Did you mean: scheduled-db " + meant + "?";
  }
}
