package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.importer.entry.ImportOptions;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;

/// Runs importers at a fixed time, for a user in Chicago, and checks their results.
final class Imports {
  static final Instant NOW = Instant.parse("2026-12-24T00:00:00Z");

  private Imports() {}

  static ImportResult run(Consumer<ImportResult> importer) {
    ImportResult result =
        new ImportResult(
            new ImportOptions(
                NOW,
                null,
                ZoneId.of("America/Chicago"),
                "http://runner:9100/",
                "run-commands",
                null));
    importer.accept(result);
    result.finish();
    return result;
  }

  static ImportedJob only(ImportResult result) {
    assertEquals(List.of(), result.skipped());
    assertEquals(1, result.jobs().size());
    return result.jobs().getFirst();
  }

  static List<String> ids(ImportResult result) {
    return result.jobs().stream().map(ImportedJob::id).toList();
  }

  /// Checks the fields that `yaml` lists. A null value means that the field must be absent.
  static void assertJob(String yaml, ImportedJob job) {
    assertFields(yaml, job.toJson());
  }

  static void assertCommand(String yaml, ImportedJob job) {
    assertFields(yaml, job.command());
  }

  private static void assertFields(String yaml, JsonObject actual) {
    YamlDocuments.read(yaml, "test")
        .getFirst()
        .asJsonObject()
        .forEach((name, value) -> {
          if (value instanceof JsonObject nested && name.equals("retry")) {
            assertFields(nested.toString(), actual.getJsonObject(name));
          } else {
            assertEquals(
                JsonFields.text(value), JsonFields.text(actual, name), name + " in " + actual);
          }
        });
  }

  static void assertMentions(String text, List<String> messages) {
    assertTrue(messages.stream().anyMatch(message -> message.contains(text)), messages::toString);
  }

  static void assertSkipped(String reason, ImportResult result) {
    assertEquals(List.of(), ids(result));
    assertMentions(reason, result.skipped());
  }
}
