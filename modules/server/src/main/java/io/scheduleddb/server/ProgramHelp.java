package io.scheduleddb.server;

import io.scheduleddb.cli.CommandLineClient;
import io.scheduleddb.server.config.Setting;
import java.util.List;

/// The help of the program, its operator commands and its settings, in 80 columns.
final class ProgramHelp {
  static final String SETTINGS = "settings";

  private static final int DETAIL_INDENT = 6;

  /// @param usages each form of the command, followed by its description
  private record Command(String name, String summary, List<String> usages) {}

  private static final List<Command> COMMANDS =
      List.of(
          new Command(
              "backup",
              "Back up a running cluster.",
              List.of(
                  "backup [--server URL] [--key-file FILE] [--ca-file FILE]\n"
                      + "               [--output FILE] [settings]",
                  "Back up a running cluster to FILE (default: a new file in the current"
                      + " directory); - is standard output. The default server is the node with"
                      + " these settings.",
                  "backup --follow --output DIRECTORY [--keep DURATION]\n"
                      + "               [--max-size SIZE] [--server URL,...] [options as above]",
                  "Keep an archive in DIRECTORY: base backups, and committed writes as they arrive."
                      + " It reaches back 7d by default, and takes at most half of the disk.")),
          new Command(
              "restore",
              "Check a backup, or create a new cluster from it.",
              List.of(
                  "restore [--paused] [--until TIME] [--ran-until TIME]\n"
                      + "               FILE|DIRECTORY [settings]",
                  "Create a new cluster from a backup or an archive on this node, which must have"
                      + " no data yet; - is standard input. With --paused, no call is made until"
                      + " \"deliveries resume\". --until restores an archive's state at a time such"
                      + " as 2030-03-05T14:29Z. --ran-until says when the old cluster stopped: what"
                      + " it may have started becomes unknown instead of running again.",
                  "restore --check FILE|DIRECTORY [options as above]",
                  "Check a backup; show what it contains and what a restore would deliver again.",
                  "restore --output FILE [--until TIME] DIRECTORY",
                  "Check an archive, and save its state as one backup file.")),
          new Command(
              "audit verify",
              "Verify that the audit log is unmodified.",
              List.of(
                  "audit verify [--server URL] [--key-file FILE] [--ca-file FILE]\n"
                      + "               [--known VALUE] [settings]",
                  "Verify that the audit log is unmodified. VALUE was printed by an earlier check."
                      + " To read the log, see audit list --help.")),
          new Command(
              "health",
              "Show the health of a node.",
              List.of(
                  "health [--server URL] [--ca-file FILE] [settings]",
                  "Show the health of a node. Exit code 0: ready; 1: not ready; 69: not"
                      + " reachable.")),
          new Command("dev", "Run a test node with a manually advanced clock.", List.of()),
          new Command(
              "recover",
              "Turn a stopped node into a new cluster, as a last resort.",
              List.of(
                  "recover [--discard-damaged] [settings]",
                  "Turn this stopped node into a new single-node cluster. This is the last resort"
                      + " when a majority of the nodes is permanently lost. With"
                      + " --discard-damaged, rows that fail their checksums are deleted and listed,"
                      + " and a damaged log is replaced.")));

  private ProgramHelp() {}

  /// Returns the help for an operator command or [#SETTINGS], and otherwise the overview.
  static String of(String topic) {
    if (topic.equals(SETTINGS)) {
      return settings();
    }
    return COMMANDS.stream()
        .filter(command -> (command.name() + " ").startsWith(topic + " "))
        .findFirst()
        .map(ProgramHelp::usage)
        .orElseGet(ProgramHelp::overview);
  }

  private static String overview() {
    StringBuilder help =
        new StringBuilder(
            """
            scheduled-db: a replicated job scheduler for webhooks and workers.

            Usage:
              scheduled-db [settings]       Run a node.
              scheduled-db help settings    List the settings of a node.
              scheduled-db COMMAND --help   Describe a command.
              scheduled-db --version        Show the version.

            Client commands:
            """);
    help.append(new CommandLineClient().summary()).append("\nOperator commands:\n");
    for (Command command : COMMANDS) {
      help.append(
          CommandLineClient.helpEntry(
              command.name(), command.summary(), CommandLineClient.COMMAND_INDENT));
    }
    return help.toString();
  }

  private static String usage(Command command) {
    StringBuilder help = new StringBuilder("Usage:\n");
    List<String> usages = command.usages();
    for (int i = 0; i < usages.size(); i += 2) {
      help.append(
          CommandLineClient.helpEntry(
              "scheduled-db " + usages.get(i), usages.get(i + 1), DETAIL_INDENT));
    }
    return help.append("\nscheduled-db help settings lists the settings.\n").toString();
  }

  private static String settings() {
    StringBuilder help =
        new StringBuilder(
            "Settings, as flags or environment variables (--http-port 9090, HTTP_PORT=9090):\n");
    for (Setting setting : Setting.values()) {
      help.append(CommandLineClient.helpEntry(setting.flag(), setting.meaning(), DETAIL_INDENT));
    }
    return help.toString();
  }
}
