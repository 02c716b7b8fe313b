package io.scheduleddb.cli.receiver;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A command that the receiver is allowed to run.
///
/// @param run the shell command line
/// @param input its standard input; may be empty
/// @param directory its working directory, or null for the receiver's
record ListedCommand(
    String run, String input, Map<String, String> environment, @Nullable String directory) {
  private static final Set<String> FIELDS = Set.of("run", "input", "environment", "directory");

  ListedCommand {
    environment = Map.copyOf(environment);
  }

  /// Returns the commands in a file, by name.
  ///
  /// @throws CliException if the file is invalid
  static Map<String, ListedCommand> read(List<JsonValue> documents, String file) {
    if (documents.size() != 1
        || !(documents.getFirst() instanceof JsonObject root)
        || !(root.get("commands") instanceof JsonObject commands)) {
      throw CliException.badData(file + " must contain a \"commands\" object");
    }
    Map<String, ListedCommand> all = new TreeMap<>();
    commands.forEach((name, value) -> all.put(name, read(name, value, file)));
    return all;
  }

  private static ListedCommand read(String name, JsonValue value, String file) {
    String where = file + ": " + name;
    if (!(value instanceof JsonObject command) || JsonFields.text(command, "run").isBlank()) {
      throw CliException.badData(where + " is missing the required field \"run\"");
    }
    for (String field : command.keySet()) {
      if (!FIELDS.contains(field)) {
        throw CliException.badData(
            where
                + ": unknown field \""
                + field
                + "\"; expected run, input, environment or directory");
      }
    }
    Map<String, String> environment = new TreeMap<>();
    JsonFields.object(command, "environment")
        .forEach((variable, text) -> environment.put(variable, JsonFields.text(text)));
    String directory = JsonFields.text(command, "directory");
    return new ListedCommand(
        JsonFields.text(command, "run"),
        JsonFields.text(command, "input"),
        environment,
        directory.isEmpty() ? null : directory);
  }
}
