package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.Map;

/// Builds an entry of the file that `work` and `run-commands` read. Empty values are omitted.
public final class ReceiverCommand {
  private final JsonObjectBuilder entry = JsonDocuments.JSON.createObjectBuilder();

  /// @throws CliException if the command line is blank
  public ReceiverCommand(String commandLine) {
    if (commandLine.isBlank()) {
      throw CliException.badData("its command is empty");
    }
    entry.add("run", commandLine);
  }

  public ReceiverCommand directory(String directory) {
    JsonDocuments.add(entry, "directory", directory);
    return this;
  }

  public ReceiverCommand input(String input) {
    JsonDocuments.add(entry, "input", input);
    return this;
  }

  public ReceiverCommand environment(Map<String, String> variables) {
    return add("environment", variables);
  }

  /// Sets the map from placeholders in the input to the variables that replace them.
  public ReceiverCommand placeholders(Map<String, String> variables) {
    return add("placeholders", variables);
  }

  /// Sets the time after which the command is killed. Zero means never.
  public ReceiverCommand timeout(Duration timeout) {
    JsonDocuments.add(entry, "timeout", timeout.toMillis() > 0 ? SourceTimes.text(timeout) : "");
    return this;
  }

  private ReceiverCommand add(String field, Map<String, String> values) {
    if (!values.isEmpty()) {
      entry.add(field, JsonDocuments.JSON.createObjectBuilder(values));
    }
    return this;
  }

  JsonObject toJson() {
    return entry.build();
  }
}
