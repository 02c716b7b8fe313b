package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// The jobs, commands and notes that result from an import.
final class ImportResult {
  private static final int MAX_ID_LENGTH = 100;

  private final List<ImportedJob> jobs = new ArrayList<>();
  private final Map<String, JsonObject> commands = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<String> ids = new HashSet<>();

  List<ImportedJob> jobs() {
    return jobs;
  }

  /// Returns the commands for `run-commands`, by job ID.
  Map<String, JsonObject> commands() {
    return commands;
  }

  /// Returns notes on entries and settings that could not be imported.
  List<String> notes() {
    return notes;
  }

  /// Reserves and returns a valid, unique ID based on `wanted`.
  String id(String wanted) {
    String clean = wanted.replaceAll("[^A-Za-z0-9._~-]+", "-").replaceAll("^-+|-+$", "");
    clean = clean.isEmpty() ? "job" : clean;
    clean = clean.substring(0, Math.min(clean.length(), MAX_ID_LENGTH));
    String id = clean;
    for (int i = 2; !ids.add(id); i++) {
      id = clean + "-" + i;
    }
    return id;
  }

  void add(ImportedJob job) {
    jobs.add(job);
  }

  /// Adds the command that a job runs.
  ///
  /// @param input the command's standard input; may be empty
  void run(String id, String command, String input, Map<String, String> environment) {
    run(id, command, input, environment, "");
  }

  /// Adds a command with a working directory. If that is empty, the receiver's is used.
  void run(
      String id, String command, String input, Map<String, String> environment, String directory) {
    JsonObjectBuilder entry = JsonDocuments.JSON.createObjectBuilder().add("run", command);
    JsonDocuments.add(entry, "directory", directory);
    JsonDocuments.add(entry, "input", input);
    if (!environment.isEmpty()) {
      JsonObjectBuilder variables = JsonDocuments.JSON.createObjectBuilder();
      environment.forEach(variables::add);
      entry.add("environment", variables);
    }
    commands.put(id, entry.build());
  }

  /// Passes each object in the documents to `add`, and skips with a note those that it rejects.
  ///
  /// @param origin returns an object's name for messages
  void importEach(
      List<JsonValue> documents,
      Function<JsonObject, String> origin,
      BiConsumer<JsonObject, String> add) {
    for (JsonValue document : documents) {
      for (JsonValue item : DocumentFile.items(document)) {
        if (item instanceof JsonObject object) {
          String name = origin.apply(object);
          try {
            add.accept(object, name);
          } catch (CliException e) {
            skip(name, e.text());
          }
        }
      }
    }
  }

  void skip(String origin, String reason) {
    notes.add(origin + " skipped: " + reason);
  }
}
