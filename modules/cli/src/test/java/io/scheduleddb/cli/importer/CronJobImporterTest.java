package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Imports CronJobs in the format that kubectl prints.
class CronJobImporterTest {
  private static final CommandTarget RECEIVER =
      new CommandTarget("http://runner:9100", "run-commands");

  private static ImportResult read(String yaml) {
    return new CronJobImporter("UTC", RECEIVER).read(YamlDocuments.read(yaml, "test"));
  }

  private static String cronJob(String name, String spec, String command) {
    return """
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: %s, namespace: billing}
    spec:
      %s
      jobTemplate: {spec: {template: {spec: {containers: [{name: c, image: x, %s}]}}}}
    """
        .formatted(name, spec, command);
  }

  @Test
  void aCronJobThatOnlyCallsAUrlBecomesACall() {
    JsonObject job =
        read(cronJob(
                    "report",
                    "{schedule: \"0 7 * * 1-5\", timeZone: Europe/Rome, concurrencyPolicy: Forbid,"
                        + " startingDeadlineSeconds: 300}",
                    "args: [/bin/sh, -c, curl -XPOST -d a=1 http://billing/report]")
                .replace("spec:\n  {", "spec: {")
                .replace("300}\n  jobTemplate:", "300,\n  jobTemplate:")
                .replaceFirst("\\}\\n$", "}}\n"))
            .jobs()
            .getFirst()
            .job();
    assertEquals("Europe/Rome", job.getString("time_zone"));
    assertEquals("skip", job.getString("overlap_policy"));
    assertEquals("300s", job.getString("misfire_max_age"));
    assertEquals("http://billing/report", job.getString("webhook_url"));
    assertEquals("POST", job.getString("webhook_method"));
    assertEquals("a=1", job.getString("payload"));
  }

  @Test
  void anyOtherCronJobIsStartedWithKubectl() {
    ImportResult result =
        read(cronJob("cleanup", "schedule: CRON_TZ=Asia/Tokyo 0 3 * * *", "command: [/clean]"));
    assertEquals("Asia/Tokyo", result.jobs().getFirst().zone());
    assertEquals(
        "kubectl create job --namespace billing --from=cronjob/cleanup cleanup-$(date +%s)",
        String.valueOf(result.commands().get("cleanup")).replaceAll(".*\"run\":\"|\"}", ""));
  }

  @Test
  void skipsEntriesThatDoNotRun() {
    ImportResult result =
        read(cronJob("old", "schedule: \"@daily\"\n  suspend: true", "command: [/x]"));
    assertTrue(result.jobs().isEmpty());
    assertEquals("CronJob old skipped: it is suspended", result.notes().getFirst());
  }

  @Test
  void skipsANameWithShellSyntax() {
    ImportResult result = read(cronJob("'x; true'", "schedule: \"@daily\"", "command: [/x]"));
    assertEquals(Map.of(), result.commands());
    assertTrue(
        result.notes().getFirst().contains("may contain only a-z"), result.notes()::toString);
  }
}
