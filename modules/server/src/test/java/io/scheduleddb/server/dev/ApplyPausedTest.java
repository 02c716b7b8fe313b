package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `apply --paused` pauses the jobs that it creates, and no others.
@Tag("extended")
class ApplyPausedTest {
  private static final String OLD = "- {id: old, interval: 1h, queue: q, handler: h}\n";
  private static final String FILE =
      OLD
          + """
          - {id: export, cron_expression: 0 2 * * *, queue: q, handler: h, status: paused}
          - {id: report, after: [export], queue: q, handler: h}
          """;

  private ApplyFixture cli;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cli = new ApplyFixture(directory);
    cli.apply("", OLD.replace("1h", "2h"));
  }

  @AfterEach
  void stop() {
    cli.close();
  }

  private String paused() {
    return cli.run("jobs list --status paused -o name").replace("job/", "");
  }

  private void runHint(String output) {
    cli.run(output.substring(output.indexOf("jobs resume")));
    assertEquals("No jobs found.\n", cli.run("jobs list --status paused"));
  }

  @Test
  void onlyNewJobsArePausedUntilTheHintIsRun() {
    assertTrue(
        cli.apply("--paused --dry-run", FILE).contains("job/export created (paused) (dry run)"));
    String output = cli.apply("--paused", FILE);
    assertFalse(output.contains("Warning"), output);
    assertTrue(
        output.endsWith(
            """
            job/export created (paused)
            job/report created (paused)
            Created 2 jobs paused. To resume them, run: scheduled-db jobs resume export report
            """),
        output);
    assertTrue(output.startsWith("job/old changed\n"), output);
    cli.advance(Duration.ofDays(2));
    assertEquals(
        "job/old unchanged\njob/export unchanged (paused)\njob/report unchanged (paused)\n",
        cli.apply("--paused", FILE));
    assertFalse(cli.apply("--paused", FILE.replace("0 2", "0 4")).contains("Warning"));
    assertTrue(cli.apply("", FILE.replace("0 2", "0 3")).contains("job/export changed (paused)"));
    assertEquals("export\nreport\n", paused());

    runHint(output);
    cli.apply("--paused", FILE);
    assertEquals("No jobs found.\n", cli.run("jobs list --status paused"));
  }

  @Test
  void theHintSelectsASetInItsNamespace() {
    String output = cli.apply("--paused --set legacy -n default", FILE);
    assertTrue(
        output.endsWith("jobs resume --namespace default -l apply-set=legacy --status paused\n"),
        output);
    runHint(output);
  }
}
