package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cli.terminal.YamlDocuments;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Imports the same job, weekdays at 07:00 in Rome, from each scheduler's format.
class OtherSchedulersTest {
  private static final CommandTarget RECEIVER = new CommandTarget("http://runner:9100", "s");

  private static String first(ImportResult result) {
    return result.jobs().isEmpty()
        ? result.notes().toString()
        : result.jobs().getFirst().job().toString();
  }

  private static String dkron(String fields) {
    String job =
        "[{\"name\":\"report\",\"timezone\":\"Europe/Rome\",\"executor\":\"http\","
            + "\"executor_config\":{\"url\":\"http://a/r\",\"method\":\"post\",\"timeout\":\"5\","
            + "\"headers\":\"[\\\"X-A: b\\\"]\"},"
            + fields
            + "}]";
    return first(new DkronImporter("UTC", RECEIVER).read(YamlDocuments.read(job, "test")));
  }

  @Test
  void dkron() {
    assertEquals(
        "{\"id\":\"report\",\"cron_expression\":\"0 7 * * 1-5\",\"time_zone\":\"Europe/Rome\","
            + "\"overlap_policy\":\"skip\",\"retry\":{\"max_attempts\":3},"
            + "\"webhook_url\":\"http://a/r\",\"webhook_method\":\"POST\","
            + "\"webhook_headers\":{\"X-A\":\"b\"},\"timeout\":\"5s\"}",
        dkron("\"schedule\":\"0 0 7 * * 1-5\",\"concurrency\":\"forbid\",\"retries\":2"));
    assertEquals(
        "{\"id\":\"report\",\"interval\":\"1h30m\",\"overlap_policy\":\"allow\"",
        dkron("\"schedule\":\"@every 1h30m\"").split(",\"webhook")[0]);
    assertEquals(
        "[job report skipped: it runs after load instead of on a schedule]",
        dkron("\"schedule\":\"@manually\",\"parent_job\":\"load\""));
    assertEquals(
        "[job report skipped: \"30 0 7 1 * 1\" has no equivalent schedule]",
        dkron("\"schedule\":\"30 0 7 1 * 1\""));
  }

  @Test
  void aCommandOfDkronRunsInItsDirectory() {
    String job =
        """
        {"name": "tidy", "schedule": "@every 1h", "executor": "shell",
         "executor_config": {"cwd": "/srv/my app", "command": "ls; pwd"}}
        """;
    ImportResult result = new DkronImporter("UTC", RECEIVER).read(YamlDocuments.read(job, "test"));
    assertEquals(
        "{\"run\":\"ls; pwd\",\"directory\":\"/srv/my app\"}",
        String.valueOf(result.commands().get("tidy")));
  }

  private static ImportResult eventBridge(String expression) {
    String schedule =
        """
        {"Name": "report", "ScheduleExpression": "%s", "State": "ENABLED",
         "ScheduleExpressionTimezone": "Europe/Rome",
         "FlexibleTimeWindow": {"Mode": "FLEXIBLE", "MaximumWindowInMinutes": 15},
         "Target": {"Arn": "arn:aws:sqs:eu-south-1:123456789012:reports", "Input": "{}"}}
        """
            .formatted(expression);
    return new EventBridgeImporter(RECEIVER).read(YamlDocuments.read(schedule, "test"));
  }

  @Test
  void eventBridge() {
    ImportResult result = eventBridge("cron(0 7 ? * MON-FRI *)");
    assertEquals(
        "{\"id\":\"report\",\"cron_expression\":\"0 0 7 ? * MON-FRI *\","
            + "\"cron_dialect\":\"quartz\",\"time_zone\":\"Europe/Rome\",\"overlap_policy\":\"allow\","
            + "\"jitter\":\"15m\",\"webhook_url\":\"http://runner:9100/report\","
            + "\"signing_secret\":\"s\",\"timeout\":\"1h\"}",
        first(result));
    assertEquals(
        "{\"run\":\"aws sqs send-message --queue-url"
            + " https://sqs.eu-south-1.amazonaws.com/123456789012/reports"
            + " --message-body \\\"$(cat)\\\"\",\"input\":\"{}\"}",
        String.valueOf(result.commands().get("report")));
    assertEquals("48h", eventBridge("rate(2 days)").jobs().getFirst().job().getString("interval"));
    assertEquals(
        List.of("schedule report skipped: \"often\" is not a valid EventBridge expression"),
        eventBridge("often").notes());
  }

  private static String quartz(String row) {
    return first(
        new QuartzImporter("Europe/Rome", "http://app/jobs/{job}")
            .read(YamlDocuments.read(row, "test")));
  }

  @Test
  void quartz() {
    assertEquals(
        "{\"id\":\"sales.report\",\"cron_expression\":\"0 0 7 ? * MON-FRI\","
            + "\"cron_dialect\":\"quartz\",\"time_zone\":\"Europe/Rome\",\"overlap_policy\":\"allow\","
            + "\"webhook_url\":\"http://app/jobs/SalesReport\"}",
        quartz(
            "{\"TRIGGER_NAME\":\"report\",\"TRIGGER_GROUP\":\"sales\",\"JOB_NAME\":\"SalesReport\","
                + "\"CRON_EXPRESSION\":\"0 0 7 ? * MON-FRI\",\"TRIGGER_STATE\":\"WAITING\","
                + "\"END_TIME\":0,\"REPEAT_INTERVAL\":null}"));
    assertEquals(
        "{\"id\":\"poll\",\"interval\":\"90s\",\"anchor\":\"2026-12-24T07:00:00Z\","
            + "\"max_occurrences\":8,\"overlap_policy\":\"allow\","
            + "\"webhook_url\":\"http://app/jobs/Poll\"}",
        quartz(
            "{\"trigger_name\":\"poll\",\"trigger_group\":\"DEFAULT\",\"job_name\":\"Poll\","
                + "\"repeat_interval\":90000,\"repeat_count\":9,\"times_triggered\":2,"
                + "\"start_time\":1798095600000}"));
    assertEquals(
        "[trigger x skipped: its state is PAUSED]",
        quartz("{\"trigger_name\":\"x\",\"trigger_state\":\"PAUSED\"}"));
  }

  @Test
  void aTriggerOfQuartzKeepsItsMillisecondsAndTheWholeNameOfItsJob() {
    String row =
        """
        {"trigger_name": "x", "job_name": "report #2", "repeat_count": -1, "repeat_interval": %d}
        """;
    assertEquals(
        "{\"id\":\"x\",\"interval\":\"1500ms\",\"overlap_policy\":\"allow\","
            + "\"webhook_url\":\"http://app/jobs/report%20%232\"}",
        quartz(row.formatted(1_500)));
    assertEquals(
        "[trigger x skipped: it repeats every 500 ms; the shortest interval is 1 s]",
        quartz(row.formatted(500)));
  }
}
