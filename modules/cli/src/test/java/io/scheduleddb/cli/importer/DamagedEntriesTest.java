package io.scheduleddb.cli.importer;

import static io.scheduleddb.cli.importer.Imports.assertMentions;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.source.CronJobImporter;
import io.scheduleddb.cli.importer.source.DkronImporter;
import io.scheduleddb.cli.importer.source.EventBridgeImporter;
import io.scheduleddb.cli.importer.source.QuartzImporter;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Changes every field of an entry of each format, and checks that nothing is lost.
class DamagedEntriesTest {
  private static final List<JsonValue> ODD_VALUES =
      parse(
              """
              [null, '', ' ', x, true, -1, 0, 1.5, 2147483647, 9223372036854775807, -9223372036854775808,
               1e30, [], [1], {a: b}, '@every 9999999h', '@at 9999-01-01T00:00:00Z', 'rate(0 days)',
               'rate(99999999 days)', '+999999999-01-01T00:00:00Z', 'http://a:99999', '$(a']
              """)
          .asJsonArray();

  enum Format {
    CRON_JOB(
        (text, result) -> new CronJobImporter(result).read(text),
        """
        {kind: CronJob, metadata: {name: a, namespace: b}, spec: {schedule: 0 1 * * *, timeZone: UTC,
         suspend: false, concurrencyPolicy: Allow, startingDeadlineSeconds: 60, jobTemplate: {spec: {
         backoffLimit: 1, activeDeadlineSeconds: 60, template: {spec: {
         containers: {image: curl, command: [curl], args: ['http://a/'], env: {name: A, value: b}}}}}}}}
        """),
    DKRON(
        (text, result) -> new DkronImporter(result).read(text),
        """
        {name: a, displayname: b, schedule: '@every 1h', timezone: UTC, retries: 1, executor: http,
         starts_at: '2027-01-01T00:00:00Z', expires_at: '2028-01-01T00:00:00Z',
         executor_config: {url: 'http://a/', method: POST, headers: '[]', body: b, timeout: '5'}}
        """),
    EVENT_BRIDGE(
        (text, result) -> new EventBridgeImporter("", result).read(text),
        """
        {Name: a, ScheduleExpression: rate(1 hour), StartDate: 1798761600.5, EndDate: 1830297600,
         FlexibleTimeWindow: {Mode: FLEXIBLE, MaximumWindowInMinutes: 5}, Target: {Input: '{}',
         Arn: 'arn:aws:scheduler:::aws-sdk:ecs:runTask',
         RetryPolicy: {MaximumRetryAttempts: 1, MaximumEventAgeInSeconds: 60}}}
        """),
    QUARTZ(
        (text, result) -> QuartzImporter.read(text, "http://a/{job}", result),
        """
        {TRIGGER_NAME: a, JOB_NAME: b, START_TIME: 1798761600000, END_TIME: 1830297600000,
         REPEAT_INTERVAL: 60000, REPEAT_COUNT: 5, TIMES_TRIGGERED: 0, MISFIRE_INSTR: 0,
         IS_NONCONCURRENT: true}
        """);

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final BiConsumer<String, ImportResult> importer;

    private final String entry;

    Format(BiConsumer<String, ImportResult> importer, String entry) {
      this.importer = importer;
      this.entry = entry;
    }

    /// Imports the intact entry and then another.
    ImportResult readWith(JsonValue other) {
      return Imports.run(result -> importer.accept("[" + parse(entry) + "," + other + "]", result));
    }
  }

  private static JsonValue parse(String yaml) {
    return YamlDocuments.read(yaml, "test").getFirst();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("extended")
  void aDamagedEntryIsImportedOrReportedAndDoesNotAffectAnother(Format format) {
    for (JsonValue value : ODD_VALUES) {
      for (JsonObject damaged : withEachFieldSetTo(parse(format.entry).asJsonObject(), value)) {
        ImportResult result = assertDoesNotThrow(() -> format.readWith(damaged), damaged::toString);
        long ignored = result.notes().stream().filter(note -> note.contains("is ignored")).count();
        assertEquals(
            2, result.jobs().size() + result.skipped().size() + ignored, damaged::toString);
        assertTrue(result.skipped().size() < 2, damaged::toString);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void anUnknownFieldIsReportedAtAnyDepth(Format format) {
    String entry = parse(format.entry).toString();
    for (int i = entry.indexOf("{\""); i >= 0; i = entry.indexOf("{\"", i + 1)) {
      String extended = entry.substring(0, i + 1) + "\"surprise\":1," + entry.substring(i + 1);
      ImportResult result = format.readWith(JsonDocuments.read(extended, "test"));
      assertMentions("surprise is not imported", result.jobs().getLast().notes());
    }
  }

  private static List<JsonObject> withEachFieldSetTo(JsonObject object, JsonValue value) {
    List<JsonObject> copies = new ArrayList<>();
    object.forEach((name, old) -> {
      List<JsonValue> replacements = new ArrayList<>(List.of(value));
      if (old instanceof JsonObject nested) {
        replacements.addAll(withEachFieldSetTo(nested, value));
      }
      replacements.forEach(each ->
          copies.add(JsonDocuments.JSON.createObjectBuilder(object).add(name, each).build()));
    });
    return copies;
  }
}
