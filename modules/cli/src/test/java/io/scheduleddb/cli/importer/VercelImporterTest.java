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
import io.scheduleddb.cli.importer.source.VercelImporter;
import io.scheduleddb.cli.terminal.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;

class VercelImporterTest {
  private static ImportResult read(String text) {
    return Imports.run(
        result -> new VercelImporter("https://shop.example/", "cron-secret", result).read(text));
  }

  @Test
  void aCronIsCalledAsVercelCallsIt() {
    ImportResult result =
        read(
            """
            {"framework": "nextjs", "trailingSlash": true,
             "functions": {"app/api/cron/**/*.ts": {"maxDuration": 60}, "api/other.js": {"maxDuration": 90}},
             "crons": [{"path": "/api/cron/digest?full=1", "schedule": "0 5 * * 1", "timezone": "CET"}]}
            """);
    assertJob(
        """
        {id: digest, cron_expression: 0 5 * * 1, time_zone: UTC, timeout: 1m, webhook_method: GET,
         webhook_url: 'https://shop.example/api/cron/digest?full=1', retry: {max_attempts: 1},
         overlap_policy: allow, misfire_policy: skip,
         webhook_headers: {Authorization: 'Bearer {secret:cron-secret}', User-Agent: vercel-cron/1.0,
           x-vercel-cron-schedule: 0 5 * * 1}}
        """,
        only(result));
    assertEquals(List.of("timezone is not imported"), only(result).notes());
    assertMentions("vercel.json: trailingSlash is not imported", result.notes());
    assertMentions("secrets set cron-secret", result.notes());
  }

  @Test
  void onePathCanHaveSeveralSchedules() {
    ImportResult result =
        read("crons: [{path: /api/a, schedule: 0 5 * * *}, {path: /api/a, schedule: 0 6 * * *}]");
    assertEquals(2, ids(result).stream().distinct().count());
  }

  @Test
  void cronsThatVercelRejectsAreSkipped() {
    assertSkipped(
        "one of the day fields must be *", read("crons: [{path: /a, schedule: 0 5 1 * 1}]"));
    assertSkipped("starts with /", read("crons: [{path: .other.example/a, schedule: 0 5 * * *}]"));
    assertSkipped("schedule is missing", read("crons: [{path: /a}]"));
    assertSkipped("cron number 1 skipped: it is not an object", read("crons: [/a]"));
  }

  @Test
  void aFileWithoutCronsIsRejected() {
    assertTrue(
        assertThrows(CliException.class, () -> read("{\"version\": 2}"))
            .text()
            .contains("\"crons\""));
  }

  @Test
  void aTimeLimitAppliesToTheRoutesOfARouteGroup() {
    String file =
        """
        functions: {'app/(admin)/(jobs)/api/cron/**/*.ts': {maxDuration: 600}}
        crons: [{path: %s, schedule: 0 5 * * *}]
        """;
    assertJob("timeout: 10m", only(read(file.formatted("/api/cron/mail/send"))));
    assertJob("timeout: 15m", only(read(file.formatted("/api/other"))));
  }
}
