package io.scheduleddb.cli.importer;

import static io.scheduleddb.cli.importer.Imports.assertCommand;
import static io.scheduleddb.cli.importer.Imports.assertJob;
import static io.scheduleddb.cli.importer.Imports.assertMentions;
import static io.scheduleddb.cli.importer.Imports.assertSkipped;
import static io.scheduleddb.cli.importer.Imports.only;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.source.DkronImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DkronImporterTest {
  private static final String HTTP =
      "executor: http, executor_config: {method: GET, url: 'http://a/r'}";

  private static ImportResult read(String fields) {
    return Imports.run(
        result -> new DkronImporter(result).read("- {name: report, " + fields + "}"));
  }

  @Test
  void aCallKeepsItsRequestAndPolicies() {
    ImportedJob job =
        only(
            read(
                """
                schedule: 0 0 7 * * 1-5, timezone: Europe/Rome, concurrency: forbid, retries: 2,
                  success_count: 4, executor: http, executor_config: {url: 'http://a/r', method: post,
                  timeout: '5', headers: '["Content-Type: application/json"]', body: '{"a":1.50}'}\
                """));
    assertJob(
        """
        {cron_expression: 0 7 * * 1-5, time_zone: Europe/Rome, overlap_policy: skip, timeout: 5s,
         misfire_policy: skip, webhook_method: POST, payload: {a: 1.50}, retry: {max_attempts: 3}}
        """,
        job);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          CRON_TZ=Asia/Tokyo 0 0 9 * * * | {cron_expression: 0 9 * * *, time_zone: Asia/Tokyo}
          0 0 9 */10 * FRI               | {cron_expression: 0 9 1-31/10 * FRI, time_zone: UTC}
          30 0 9 * * */2                 | {cron_expression: 30 0 9 * * 0-6/2, cron_dialect: spring}
          0 ~ ~ ? * *                    | cron_expression: 8 20 * * *
          @manually                      | manual: true
          @minutely                      | cron_expression: '* * * * *'
          @every 1.5h                    | interval: 90m
          @at 2030-01-02T03:00:00+01:00  | timestamp: '2030-01-02T02:00:00Z'
          """)
  void schedulesKeepTheirMeaning(String schedule, String expected) {
    assertJob(expected, only(read("schedule: '" + schedule + "', " + HTTP)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          schedule: '@at 2024-01-02T03:00:00Z'                    | is in the past
          schedule: '@daily', expires_at: '2025-01-31T00:00:00Z'  | it ended at 2025-01-31
          schedule: '@daily', disabled: true                      | it is disabled
          schedule: '@manually', ephemeral: true                  | no schedule of its own
          parent_job: load                                        | it runs after load, which is not imported
          schedule: 30 0 7 1 * 1                                  | matches either day field
          schedule: 0 7 * * *                                     | must have 6 fields
          schedule: 0 0 7 * * *, timezone: Mars/Olympus           | unknown time zone
          """)
  void entriesThatCannotRunAreSkipped(String fields, String reason) {
    assertSkipped(reason, read(fields + ", " + HTTP));
  }

  @Test
  void aLegacyJobWithAParentNeedsNoSchedule() {
    String jobs =
        """
        - {name: pack, command: tar, schedule: '@daily'}
        - {name: send, command: scp, schedule: '', parent_job: pack}
        """;
    ImportResult imported = Imports.run(result -> new DkronImporter(result).read(jobs));
    assertEquals(List.of("pack", "send"), Imports.ids(imported));
    assertJob("after: [pack]", imported.jobs().getLast());
  }

  @Test
  void aCommandKeepsItsInputDirectoryAndTimeLimit() {
    ImportedJob job =
        only(
            read(
                """
                schedule: '@every 1h', tags: {role: web}, executor: shell, executor_config: {shell: 'true',
                  command: wc -c; pwd, payload: aGVsbG8=, timeout: 3h, cwd: /srv/my app, env: A=b, mem_limit: 1GB}\
                """));
    assertCommand(
        "{run: wc -c; pwd, input: hello, directory: /srv/my app, timeout: 3h, environment: {A: b, ENV_JOB_NAME: report}}",
        job);
    assertMentions("timeout of 3h exceeds", job.notes());
    assertMentions("each matching node", job.notes());
    assertMentions("executor_config.mem_limit is not imported", job.notes());
  }

  @Test
  void aCommandWithoutAShellIsNotExpanded() {
    ImportedJob job =
        only(
            read(
                "schedule: '@daily', executor: shell, executor_config: {command: 'rm \"a b\" * $HOME; ls'}"));
    assertEquals("rm 'a b' '*' '$HOME'", job.command().getString("run"));
    assertMentions("ignored the operator \";\" and everything after it", job.notes());
  }

  @Test
  void checksOfTheResponseAreReported() {
    String checks = "expectCode: '201', expectBody: ok, tlsNoVerifyPeer: 'true', method";
    ImportedJob job = only(read("schedule: '@daily', " + HTTP.replace("method", checks)));
    List.of("expectCode", "expectBody", "tlsNoVerifyPeer")
        .forEach(field -> assertMentions(field, job.notes()));
  }

  @Test
  void otherFormatsAreRejected() {
    CliException e =
        assertThrows(CliException.class, () -> read("schedule: 0 * * * *, httpTarget: {uri: x}"));
    assertTrue(e.text().contains("GET /v1/jobs"), e.text());
  }

  @Test
  void anHttpTimeoutWithAUnitIsIgnoredAsInDkron() {
    ImportedJob job = only(read("schedule: '@daily', " + HTTP.replace("}", ", timeout: 10s}")));
    assertJob("timeout: 30s", job);
    assertMentions("timeout 10s is not a number of seconds", job.notes());
  }

  @Test
  void aJobWithoutAnExecutorRunsItsCommand() {
    String fields = "schedule: '@daily', timezone: Asia/Tokyo, retries: 1, command: 'echo $A', ";
    ImportedJob job = only(read(fields + "shell: true, environment_variables: ['A=1,2']"));
    assertJob("{time_zone: Asia/Tokyo, retry: {max_attempts: 2}}", job);
    assertCommand("{run: echo $A, environment: {A: '1,2'}}", job);
    assertEquals(List.of(), job.notes());
    assertEquals("echo '$A'", only(read(fields + "shell: false")).command().getString("run"));
  }

  @Test
  void aJobWithoutAnExecutorIsSkippedIfItsDayFieldsHadAnotherMeaning() {
    assertSkipped("both day fields", read("schedule: 0 0 6 */2 * MON, command: date"));
    assertSkipped("both day fields", read("schedule: 0 0 6 1 * */2, command: date"));
    assertEquals("report", only(read("schedule: 0 0 6 */2 * *, command: date")).id());
  }
}
