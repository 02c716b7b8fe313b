package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
          "leased",
          "workers",
          "in_flight",
          "created_at",
          "dates_end_on",
          "updated_at");

  private static final List<String> LISTS = List.of("jobs", "queues", "calendars");

  private final List<Resource> resources = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  private final Invocation invocation;

  /// The position of the first [PartialImport] marker, or null if there is none.
  private @Nullable String partialImport;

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
        DocumentFile.parse(file, terminal).forEach(files::add);
      }
    }
    files.findDuplicates();
    if (files.partialImport != null && invocation.has("--prune")) {
      files.errors.add(PartialImport.refusal(files.partialImport));
    } else if (files.partialImport != null) {
      terminal.say(files.partialImport + ": this is the output of an import that skipped entries");
    }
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

  private void add(SourceValue document) {
    findPartialImport(document);
    if (!(document.value() instanceof JsonObject object)
        || LISTS.stream().noneMatch(object::containsKey)) {
      document.items().forEach(job -> collectError(() -> add(Resource.Kind.JOB, job)));
      return;
    }
    for (Resource.Kind kind : Resource.Kind.values()) {
      collectError(() -> addAll(kind, document.member(kind.list)));
    }
    for (String name : object.keySet()) {
      if (!LISTS.contains(name)
          && !name.equals("next_cursor")
          && !name.equals(PartialImport.FIELD)) {
        errors.add(
            "%s: unknown field \"%s\"; expected jobs, queues or calendars"
                .formatted(document.member(name).position(), name));
      }
    }
  }

  private void findPartialImport(SourceValue source) {
    if (partialImport == null
        && source.value() instanceof JsonObject object
        && PartialImport.isMarked(object)) {
      partialImport = source.position();
    }
  }

  private void collectError(Runnable step) {
    try {
      step.run();
    } catch (CliException e) {
      if (e.exitCode() != CliException.BAD_DATA) {
        throw e;
      }
      errors.add(e.text());
    }
  }

  private void addAll(Resource.Kind kind, SourceValue list) {
    if (list.value() instanceof JsonArray) {
      list.items().forEach(item -> collectError(() -> add(kind, item)));
    } else if (!list.isNull()) {
      throw CliException.badData(
          "%s. Start each %s with a dash, as in \"- %s: example\""
              .formatted(list.mustBe(kind.list, "a list").text(), kind.word, kind.id));
    }
  }

  private void add(Resource.Kind kind, SourceValue source) {
    JsonObject object = source.object("a " + kind.word);
    String name = source.member(kind.id).text(kind.id);
    if (name.isEmpty()) {
      throw source.error("a " + kind.word + " is missing the required field " + kind.id);
    }
    findPartialImport(source);
    String title = kind.word + "/" + name;
    // With `after`, the delay counts from the end of the predecessors, not from the request.
    if (kind == Resource.Kind.JOB && object.containsKey("delay") && object.get("after") == null) {
      throw source
          .member("delay")
          .error(title + ": delay would restart with every apply; use timestamp instead");
    }
    invocation.checkNamespace(object, source.position() + ": " + title);
    JsonObject body =
        kind == Resource.Kind.JOB
            ? JobDocuments.editable(PartialImport.unmarked(object))
            : JsonDocuments.without(object, READ_ONLY_FIELDS);
    resources.add(new Resource(kind, name, body, source));
  }

  private void findDuplicates() {
    Map<String, String> positions = new HashMap<>();
    for (Resource each : resources) {
      String position = each.source().position();
      String other = positions.put(each.title(), position);
      if (other != null) {
        errors.add(each.title() + " is defined twice: in " + other + " and in " + position);
      }
    }
  }
}
