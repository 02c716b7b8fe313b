package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads resources from files. A document is a job, a list of jobs, or an object with `jobs`,
/// `queues` and `calendars`. Directories are searched recursively for JSON and YAML files.
final class ResourceFiles {
  private static final Set<String> EXTENSIONS = Set.of("yaml", "yml", "json", "jsonl", "ndjson");

  /// The read-only fields that the server adds to queues and calendars.
  private static final List<String> READ_ONLY_FIELDS =
      List.of(
          "namespace",
          "waiting",
          "waiting_since",
          "held_until",
          "in_flight",
          "created_at",
          "updated_at");

  private final List<Resource> resources = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  private final Invocation invocation;

  private ResourceFiles(Invocation invocation) {
    this.invocation = invocation;
  }

  /// Returns the resources in these files and directories, in the order in which to apply them.
  ///
  /// @throws CliException if any is invalid, after printing every error
  static List<Resource> read(List<String> paths, Invocation invocation) {
    Terminal terminal = invocation.terminal();
    ResourceFiles files = new ResourceFiles(invocation);
    for (String path : paths) {
      for (String file : files(path)) {
        DocumentFile.read(file, terminal).forEach(document -> files.add(document, file));
      }
    }
    files.findDuplicates();
    if (!files.errors.isEmpty()) {
      files.errors.forEach(terminal::say);
      throw CliException.badData("nothing was changed");
    }
    files.resources.sort(Comparator.comparing(Resource::kind));
    return files.resources;
  }

  private static List<String> files(String path) {
    if (path.equals("-") || !Files.isDirectory(Path.of(path))) {
      return List.of(path);
    }
    try (Stream<Path> found = Files.walk(Path.of(path))) {
      return found
          .filter(file -> Files.isRegularFile(file) && isWanted(Path.of(path).relativize(file)))
          .map(Path::toString)
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw CliException.badData("cannot read " + path + ": " + e.getMessage());
    }
  }

  /// Returns whether to read a file. Hidden files and directories belong to other tools.
  private static boolean isWanted(Path file) {
    for (Path part : file) {
      if (part.toString().startsWith(".")) {
        return false;
      }
    }
    String name = String.valueOf(file.getFileName());
    return EXTENSIONS.contains(name.substring(name.lastIndexOf('.') + 1));
  }

  private void add(JsonValue document, String file) {
    switch (document) {
      case JsonArray jobs -> jobs.forEach(job -> add(Resource.Kind.JOB, job, file));
      case JsonObject object when isCollection(object) -> {
        for (Resource.Kind kind : Resource.Kind.values()) {
          if (object.get(kind.list) instanceof JsonArray all) {
            all.forEach(each -> add(kind, each, file));
          }
        }
        Set<String> known =
            Arrays.stream(Resource.Kind.values())
                .map(each -> each.list)
                .collect(Collectors.toSet());
        object.keySet().stream()
            .filter(name -> !known.contains(name) && !name.equals("next_cursor"))
            .forEach(name ->
                errors.add(
                    file + ": unknown field \"" + name + "\"; expected jobs, queues or calendars"));
      }
      default -> add(Resource.Kind.JOB, document, file);
    }
  }

  private static boolean isCollection(JsonObject object) {
    return Arrays.stream(Resource.Kind.values())
        .anyMatch(kind -> object.get(kind.list) instanceof JsonArray);
  }

  private void add(Resource.Kind kind, JsonValue value, String file) {
    if (!(value instanceof JsonObject object)) {
      errors.add(file + ": expected a " + kind.word + " object, but found " + value);
      return;
    }
    String name = JsonFields.text(object, kind.id);
    if (name.isEmpty()) {
      errors.add(file + ": a " + kind.word + " is missing the required field " + kind.id);
      return;
    }
    if (kind == Resource.Kind.JOB && object.containsKey("delay")) {
      errors.add(
          file + ": job/" + name + ": delay would restart with every apply; use timestamp instead");
      return;
    }
    invocation.checkNamespace(object, file + ": " + kind.word + "/" + name);
    JsonObject body =
        kind == Resource.Kind.JOB
            ? JobDocuments.editable(object)
            : JsonDocuments.without(object, READ_ONLY_FIELDS);
    resources.add(new Resource(kind, name, body, file));
  }

  private void findDuplicates() {
    Map<String, String> files = new HashMap<>();
    for (Resource each : resources) {
      String other = files.put(each.title(), each.file());
      if (other != null) {
        errors.add(each.title() + " is defined twice: in " + other + " and in " + each.file());
      }
    }
  }
}
