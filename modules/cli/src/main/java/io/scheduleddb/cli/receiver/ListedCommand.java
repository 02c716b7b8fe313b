package io.scheduleddb.cli.receiver;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.SourceValue;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A command that `run-commands` or `work` is allowed to run.
///
/// @param run the shell command line
/// @param input its standard input; may be empty
/// @param placeholders maps strings in the input to the variables that replace them
/// @param directory its working directory, or null for this process's; `~` is the home directory
/// @param timeout the time after which it is killed, or null
public record ListedCommand(
    String run,
    String input,
    Map<String, String> placeholders,
    Map<String, String> environment,
    @Nullable String directory,
    @Nullable Duration timeout) {
  /// The variables that describe the call.
  static final List<String> VARIABLES =
      List.of("SCHEDULED_EXECUTION_ID", "WEBHOOK_ID", "SCHEDULED_TIME", "SCHEDULED_ATTEMPT");

  private static final List<String> FIELDS =
      List.of("run", "input", "placeholders", "environment", "directory", "timeout");

  public ListedCommand {
    placeholders = Map.copyOf(placeholders);
    environment = Map.copyOf(environment);
  }

  /// Returns the commands in a file, by name.
  ///
  /// @throws CliException if the file is invalid
  public static Map<String, ListedCommand> read(List<SourceValue> documents, String file) {
    return read(documents, file, List.of());
  }

  /// Returns the commands in a file, which may have further fields that the caller reads.
  public static Map<String, ListedCommand> read(
      List<SourceValue> documents, String file, List<String> furtherFields) {
    List<String> fields = Stream.concat(FIELDS.stream(), furtherFields.stream()).toList();
    if (documents.size() != 1 || documents.getFirst().member("commands").isNull()) {
      throw CliException.badData(file + " must contain a \"commands\" object");
    }
    documents.getFirst().requireKeys("the file", List.of("commands"));
    SourceValue commands = documents.getFirst().member("commands");
    Map<String, ListedCommand> all = new TreeMap<>();
    commands
        .object("commands")
        .keySet()
        .forEach(name -> all.put(name, read(name, commands.member(name), fields)));
    return all;
  }

  private static ListedCommand read(String name, SourceValue command, List<String> fields) {
    command.requireKeys(name, fields);
    String run = command.member("run").text("run");
    if (run.isBlank()) {
      throw command.error(name + " is missing the required field \"run\"");
    }
    Map<String, String> placeholders = texts(command, "placeholders");
    if (placeholders.containsKey("") || !VARIABLES.containsAll(placeholders.values())) {
      throw command
          .member("placeholders")
          .error("each placeholder must map a text to one of " + String.join(", ", VARIABLES));
    }
    String directory = command.member("directory").text("directory");
    return new ListedCommand(
        run,
        command.member("input").text("input"),
        placeholders,
        texts(command, "environment"),
        directory.isEmpty() ? null : directory,
        timeout(command.member("timeout")));
  }

  private static Map<String, String> texts(SourceValue command, String field) {
    SourceValue mapping = command.member(field);
    Map<String, String> texts = new TreeMap<>();
    if (!mapping.isNull()) {
      mapping.object(field).keySet().forEach(key -> texts.put(key, mapping.member(key).text(key)));
    }
    return texts;
  }

  private static @Nullable Duration timeout(SourceValue value) {
    if (value.isNull()) {
      return null;
    }
    Duration timeout = DurationParser.parse(value.text("timeout"));
    if (timeout == null || !timeout.isPositive()) {
      throw value.error(
          "timeout \"%s\" must be a positive duration, such as 1h30m"
              .formatted(value.text("timeout")));
    }
    return timeout;
  }

  /// Prepares the command's shell.
  ///
  /// @param notInherited the variables of this process that the command doesn't get
  /// @param variables environment variables in addition to the command's own
  /// @throws IOException if the directory is missing
  public ProcessBuilder processBuilder(List<String> notInherited, Map<String, String> variables)
      throws IOException {
    var builder = new ProcessBuilder();
    notInherited.forEach(builder.environment()::remove);
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(variables);
    String where = directory;
    if (where != null && (where.equals("~") || where.startsWith("~/"))) {
      String home = builder.environment().getOrDefault("HOME", System.getProperty("user.home"));
      where = all.getOrDefault("HOME", home) + where.substring(1);
    }
    return ShellProcess.prepare(builder, all.getOrDefault("SHELL", "/bin/sh"), run, where, all);
  }

  /// Returns the input with its placeholders replaced.
  public String input(Map<String, String> variables) {
    String filled = input;
    for (Map.Entry<String, String> each : placeholders.entrySet()) {
      String value = variables.getOrDefault(each.getValue(), "");
      // The placeholders stand for EventBridge attributes, whose times have no milliseconds.
      filled = filled.replace(each.getKey(), value.replaceFirst("\\.000Z$", "Z"));
    }
    return filled;
  }
}
