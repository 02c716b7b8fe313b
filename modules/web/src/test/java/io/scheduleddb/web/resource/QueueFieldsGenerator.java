package io.scheduleddb.web.resource;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/// Generates the queue settings in `openapi.yaml` from [QueueSchema].
final class QueueFieldsGenerator {
  static final Path OPENAPI = Path.of("src/main/resources/META-INF/openapi.yaml");

  private QueueFieldsGenerator() {}

  static void main() throws IOException {
    Files.writeString(OPENAPI, render());
  }

  static String render() throws IOException {
    String file = Files.readString(OPENAPI);
    file = with(file, "QueueRequest", QueueField.Type::request);
    file = with(file, "QueueSettings", QueueField.Type::response);
    return with(file, "Queue", QueueField.Type::response);
  }

  /// Returns the file with a schema's properties replaced, from the first setting up to `paused`.
  private static String with(
      String file, String schema, Function<QueueField.Type<?>, String> type) {
    int place = file.indexOf("\n    " + schema + ":\n", file.indexOf("\n  schemas:\n"));
    int start = file.indexOf("\n        " + QueueSchema.FIELDS.getFirst().name() + ":", place);
    return file.substring(0, start)
        + QueueSchema.FIELDS.stream()
            .map(field -> line(field, type.apply(field.type())))
            .collect(joining())
        + file.substring(file.indexOf("\n        paused:", start));
  }

  private static String line(QueueField<?> field, String type) {
    String text = field.description().replace("'", "''");
    return "\n        %s: {%s%s}"
        .formatted(field.name(), type, text.isEmpty() ? "" : ", description: '" + text + "'");
  }
}
