package io.scheduleddb.cli.importer;

import static io.scheduleddb.cli.importer.Imports.assertJob;
import static io.scheduleddb.cli.importer.Imports.assertMentions;
import static io.scheduleddb.cli.importer.Imports.assertSkipped;
import static io.scheduleddb.cli.importer.Imports.ids;
import static io.scheduleddb.cli.importer.Imports.only;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.source.CronJobImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronJobImporterTest {
  private static final String CURL =
      "image: curlimages/curl:8.5.0, args: [-fsS, 'http://app.example/run']";

  private static ImportResult read(String yaml) {
    return Imports.run(result -> new CronJobImporter(result).read(yaml));
  }

  private static String cronJob(String spec, String jobSpec, String container) {
    return """
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: report, namespace: shop, uid: 1f}
    spec: {%s, jobTemplate: {spec: {%s template: {spec: {
      restartPolicy: Never, containers: [{name: main, %s}]}}}}}
    """
        .formatted(spec, jobSpec, container);
  }

  private static String daily(String container) {
    return cronJob("schedule: '@daily'", "", container);
  }

  @Test
  void aCallKeepsItsPolicies() {
    String spec =
        "schedule: 0 7 * * 1-5, timeZone: Europe/Rome, concurrencyPolicy: Forbid, startingDeadlineSeconds: 300";
    ImportedJob job =
        only(read(cronJob(spec, "backoffLimit: 2, activeDeadlineSeconds: 600,", CURL)));
    assertJob(
        """
        {id: report, time_zone: Europe/Rome, dst_gap: skip, overlap_policy: skip, timeout: 10m,
         misfire_max_age: 300s, webhook_url: 'http://app.example/run',
         retry: {max_attempts: 3, initial_backoff: 10s, max_backoff: 20s, max_age: 10m}}
        """,
        job);
    assertEquals(List.of(), job.notes());
    assertJob("retry: {max_attempts: 1}", only(read(cronJob(spec, "backoffLimit: 0,", CURL))));
  }

  @Test
  void anErrorStatusIsRetriedOnlyIfCurlFailsOnIt() {
    assertTrue(only(read(daily(CURL))).toJson().toString().contains("5xx"));
    assertJob(
        "retry: {max_attempts: 7, on: [timeout, connection_error, dns_error, tls_error, unknown]}",
        only(read(daily("command: [curl, 'http://app.example/']"))));
  }

  @Test
  void aStepInADayFieldIsARestriction() {
    ImportedJob job = only(read(cronJob("schedule: 0 6 */2 * MON", "", CURL)));
    assertJob("cron_expression: 0 6 1-31/2 * MON", job);
    assertEquals(
        "[2026-12-25T06:00:00Z, 2026-12-27T06:00:00Z, 2026-12-28T06:00:00Z]",
        job.schedule().sourceTimes(Imports.NOW).toString());
  }

  @Test
  void theDefaultZoneIsUtcAndNotTheUsers() {
    ImportResult result = read(daily(CURL));
    assertJob("time_zone: UTC", only(result));
    assertMentions("--zone", result.notes());
    assertJob(
        "time_zone: Asia/Tokyo",
        only(read(cronJob("schedule: CRON_TZ=Asia/Tokyo 0 3 * * *", "", CURL))));
  }

  @Test
  void aScriptWithOneCommandIsACall() {
    String container =
        """
        env: [{name: HOST, value: web}, {name: URL, value: 'http://$(HOST):3000'}],
          command: [/bin/sh, -ec], args: ["set -u\\n# Call it.\\ncurl \\\\\\n  -X POST $URL/tick\\n"]\
        """;
    ImportedJob job = only(read(daily(container)));
    assertJob("{webhook_url: 'http://web.shop:3000/tick', webhook_method: POST}", job);
    assertMentions("web was changed to web.shop", job.notes());
  }

  @Test
  void cronJobsOfOneNameGetTheirNamespace() {
    assertEquals(
        List.of("shop.report", "blog.report"),
        ids(read(daily(CURL) + daily(CURL).replace("shop", "blog"))));
  }

  @Test
  void aFieldThatIsNotUsedIsReported() {
    ImportedJob job =
        only(
            read(
                cronJob(
                    "schedule: '@daily', timezone: CET",
                    "podFailurePolicy: {rules: [1]},",
                    CURL + ", stdin: true")));
    assertEquals(
        List.of(
            "spec.timezone is not imported",
            "spec.jobTemplate.spec.podFailurePolicy is not imported",
            "spec.jobTemplate.spec.template.spec.containers[0].stdin is not imported"),
        job.notes());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "image: reindex",
        "command: [sh, -c, \"curl http://a/\\ncurl http://b/\"]",
        "command: [curl, 'http://a/$(KEY)'], env: [{name: KEY, valueFrom: {secretKeyRef: {name: s}}}]"
      })
  void anyOtherContainerIsStartedWithKubectl(String container) {
    assertTrue(
        only(read(daily(container))).command().getString("run").contains("--from=cronjob/report"));
  }

  @ParameterizedTest
  @CsvSource({"SuccessCriteriaMet Complete, 0", "FailureTarget Failed, 1"})
  void theCommandEndsAsTheKubernetesJobDoes(String conditions, int exitCode, @TempDir Path folder)
      throws IOException, InterruptedException {
    // These shell functions stand in for a cluster whose Job ends after the first poll.
    String cluster =
        """
        sleep() { touch ended; }
        kubectl() { echo "$1 $2 $3 $4" >> calls; if [ "$1" = get ] && [ -f ended ]; then echo %s; fi; }
        """
            .formatted(conditions);
    String run = only(read(daily("image: reindex"))).command().getString("run");
    assertEquals(
        exitCode,
        new ProcessBuilder("/bin/sh", "-c", cluster + run)
            .directory(folder.toFile())
            .start()
            .waitFor());
    assertEquals(
        List.of(
            "create job --namespace shop",
            "get job --namespace shop",
            "get job --namespace shop",
            "logs --namespace shop --tail=20"),
        Files.readAllLines(folder.resolve("calls")));
  }

  @Test
  void entriesThatCannotRunAreSkipped() {
    assertSkipped("it is suspended", read(cronJob("schedule: '@daily', suspend: true", "", CURL)));
    assertSkipped("must have 5 fields", read(cronJob("schedule: 0 0 9 * * *", "", CURL)));
    assertSkipped("may contain only a-z", read(daily("image: x").replace("report", "'x; true'")));
    assertSkipped(
        "backoffLimit must be an integer",
        read(cronJob("schedule: '@daily'", "backoffLimit: many,", CURL)));
  }

  @Test
  void aBrokenDocumentDoesNotStopTheOthers() {
    ImportResult result =
        read(daily(CURL) + "---\nkind: CronJob\nschedule: */5\n---\nkind: Service\n");
    assertEquals(List.of("report"), ids(result));
    assertMentions("line 9", result.skipped());
    assertMentions("is ignored: it is not a CronJob", result.notes());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"crons\": []}",
        "on: {schedule: [{cron: x}]}",
        "kind: Deployment",
        "<xml/>",
        "{{- if .Values.a }}"
      })
  void otherFormatsAreRejected(String text) {
    assertTrue(
        assertThrows(CliException.class, () -> read(text)).text().contains("kubectl get cronjobs"));
  }
}
