package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the output and the exit code of `import`, and what `apply` does with that output.
class ImportCommandTest extends CommandLineTest {
  private static final String GOOD = "0 1 * * * curl http://app/good\n";
  private static final String BAD = "0 24 * * * curl http://app/typo\n";

  @TempDir Path folder;

  @BeforeEach
  void acceptJobs() {
    responses.put("POST /jobs?dry_run=true", "{}");
    responses.put("PUT /jobs/good?dry_run=true", "{\"job\":{\"id\":\"good\"}}");
    responses.put("PUT /jobs/good", "{}");
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private void assertPruneIsRefused(String... files) throws IOException {
    Path directory = Files.createTempDirectory(folder, "jobs");
    for (String text : files) {
      Files.writeString(Files.createTempFile(directory, "part", ".yaml"), text);
    }
    requests.clear();
    assertEquals(65, run("apply", "-f", directory.toString(), "--set", "cron", "--prune"));
    assertTrue(err().contains("an import that skipped entries"), err());
    assertEquals(List.of(), requests);
  }

  @Test
  void onlyWarningsAboutImportedJobsAreShown() throws IOException {
    warnings.add("299 - \"the job has no webhook_url or handler\"");
    warnings.add("299 - \"job good is paused\"");
    assertEquals(0, run("import", "crontab", write("crontab", GOOD)));
    assertFalse(err().contains("no webhook_url"), err());
    assertTrue(err().contains("Warning: job good is paused"), err());
  }

  @Test
  void completeOutputIsNotMarked() throws IOException {
    assertEquals(0, run("import", "crontab", write("crontab", GOOD)));
    assertFalse(out().contains("partial"), out());
  }

  @Test
  void partialOutputCannotBeUsedToPruneHoweverItIsSaved() throws IOException {
    String crontab = write("crontab", GOOD + BAD);
    assertEquals(1, run("import", "crontab", crontab));
    String yaml = out();
    assertEquals(1, run("import", "crontab", crontab, "-o", "json"));
    String json = out();
    JsonArray jobs = JsonDocuments.read(json, "test").asJsonObject().getJsonArray("jobs");
    assertPruneIsRefused(yaml);
    assertPruneIsRefused(json);
    assertPruneIsRefused(YamlDocuments.write(jobs));
    assertPruneIsRefused(jobs.getFirst().toString());
    assertPruneIsRefused("id: other\ninterval: 1h\n---\n" + yaml);
  }

  @Test
  void theOutputOfAFailedImportCannotBeUsedToPrune() throws IOException {
    assertEquals(65, run("import", "crontab", write("crontab", "kind: CronJob\n")));
    assertPruneIsRefused(out(), "id: other\ninterval: 1h\n");
    assertEquals(65, run("import", "dkron", write("empty.json", "")));
    assertPruneIsRefused(out(), "id: other\ninterval: 1h\n");
  }

  @Test
  void partialOutputIsAppliedWithoutItsMarker() throws IOException {
    run("import", "crontab", write("crontab", GOOD + BAD));
    assertEquals(0, run("apply", "-f", write("jobs.yaml", out())), this::err);
    assertEquals("job/good created\n", out());
    assertFalse(requests.getLast().contains("labels"), requests.getLast());
  }

  @Test
  void aJobThatTheServerRejectsIsNotPrinted() throws IOException {
    responses.put("PUT /jobs/denied?dry_run=true", "400 {\"detail\":\"the host is not allowed\"}");
    assertEquals(
        1, run("import", "crontab", write("crontab", GOOD + GOOD.replace("good", "denied"))));
    assertTrue(
        err().contains("line 2 skipped: the server rejects its job: the host is not"), err());
    assertTrue(out().contains("app/good") && !out().contains("app/denied"), out());
  }

  @Test
  void aMissingPermissionSkipsNothing() throws IOException {
    responses.put("POST /jobs?dry_run=true", "403 {\"detail\":\"the key is read-only\"}");
    assertEquals(0, run("import", "crontab", write("crontab", GOOD)));
    assertTrue(err().contains("not checked by a server") && out().contains("app/good"), err());
  }

  @Test
  void aQuartzCalendarIsUsedOnlyIfTheServerHasIt() throws IOException {
    String rows =
        write(
            "rows.yaml",
            "{TRIGGER_NAME: good, JOB_NAME: a, CRON_EXPRESSION: '0 0 9 * * ?', CALENDAR_NAME: holidays}");
    assertEquals(0, run("import", "quartz", rows, "--url", "http://app/{job}"));
    assertFalse(out().contains("exclude_calendars"), out());
    assertTrue(err().contains("the calendar holidays is not imported"), err());
    responses.put("GET /calendars/holidays", "{}");
    assertEquals(0, run("import", "quartz", rows, "--url", "http://app/{job}"));
    assertTrue(out().contains("exclude_calendars"), out());
  }

  @Test
  void vercelJobsReferToTheSecretByName() throws IOException {
    String file =
        write("vercel.json", "{\"crons\":[{\"path\":\"/api/good\",\"schedule\":\"0 5 * * *\"}]}");
    assertEquals(0, run("import", "vercel", file, "--url", "http://web:3000", "--secret", "shop"));
    assertTrue(out().contains("Bearer {secret:shop}"), out());
    assertEquals(0, run("import", "vercel", file, "--url", "http://web:3000", "--no-secret"));
    assertFalse(out().contains("Authorization"), out());
    assertEquals(64, run("import", "vercel", file));
  }
}
