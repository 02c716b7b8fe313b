package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `apply` warns when a file loses work, or asks for something that it doesn't get.
@Tag("extended")
class ApplyWarningsTest {
  private ApplyFixture cli;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cli = new ApplyFixture(directory);
  }

  @AfterEach
  void stop() {
    cli.close();
  }

  private static String job(String id, String fields) {
    return "- {id: %s, queue: billing, handler: %1$s, %s}\n".formatted(id, fields);
  }

  @Test
  void aPausedStatusIsNotIgnoredSilently() {
    String file = job("bill", "cron_expression: 0 9 * * *, status: paused");
    assertTrue(cli.apply("", file).contains("status: paused was not applied to job/bill"));
    cli.run("jobs pause bill");
    assertFalse(cli.apply("", file).contains("was not applied"));
  }

  @Test
  void aMoveThatSkipsTheCurrentPeriodWarns() {
    assertSkips("month", "0 9 15 * *", "0 9 10 * *");
    assertSkips("month", "0 9 L * *", "0 9 1 * *");
    assertSkips("day", "0 17 * * *", "0 9 * * *");
    assertSkips("day", "0 17 * * MON-FRI", "0 9 * * MON-FRI");
    assertSkips("week", "0 9 * * FRI", "0 9 * * MON");
    assertSkips("quarter", "0 9 15 3,6,9,12 *", "0 9 10 3,6,9,12 *");
    assertSkips("year", "0 9 1 6 *", "0 9 1 2 *");
  }

  @Test
  void otherMovesDoNotWarn() {
    assertSkips("", "0 9 15 * *", "0 9 20 * *");
    assertSkips("", "0 9 20 * *", "0 9 15 * *");
    assertSkips("", "0 9 5 * *", "0 9 10 * *");
    assertSkips("", "0 9 * * *", "0 7 * * *");
    assertSkips("", "30 * * * *", "0 * * * *");
  }

  @Test
  void aMoveAfterTheRunShowsTheNextTimeAndWhyWithoutAWarning() {
    cli.apply("", job("bill", "cron_expression: 1 12 12 * *"));
    cli.advance(Duration.ofMinutes(2));
    for (String options : List.of("--dry-run", "")) {
      String output = cli.apply(options, job("bill", "cron_expression: 0 6 15 * *"));
      assertTrue(
          output.contains("runs next at 2030-04-15T06:00:00.000+00:00: the job already has a run"),
          output);
      assertFalse(output.contains("Warning"), output);
    }
  }

  private void assertSkips(String period, String from, String to) {
    cli.apply("", job("bill", "cron_expression: '" + from + "'"));
    for (String options : List.of("--dry-run", "")) {
      String output = cli.apply(options, job("bill", "cron_expression: '" + to + "'"));
      assertEquals(
          period.isEmpty() ? 0 : 1,
          output.lines().filter(line -> line.startsWith("Warning")).count(),
          output);
      assertTrue(
          period.isEmpty() || output.contains("bill loses the run of the current " + period),
          output);
    }
    cli.run("jobs delete bill");
  }

  @Test
  void pruningWarnsOfARetryAndASleepThatItDrops() {
    String daily = "cron_expression: 1 12 * * *";
    cli.apply("--set s", job("fails", daily) + job("sleeps", daily) + job("works", daily));
    try (Worker worker =
        ScheduledDbClient.builder(cli.url())
            .build()
            .worker("billing")
            .handle(
                "fails",
                _ -> {
                  throw new IOException("the bank is down");
                })
            .handle("sleeps", job -> job.sleep("wait", Duration.ofHours(5)))
            .handle("works", _ -> {})
            .start()) {
      assertTrue(worker.pollNow(Duration.ofMinutes(1)));
      cli.advance(Duration.ofMinutes(2));
    }
    for (String options : List.of("--dry-run", "")) {
      String output = cli.apply("--set s --prune " + options, job("renamed", daily));
      assertTrue(output.contains("pruning job/fails drops its pending retry"), output);
      assertTrue(output.contains("pruning job/sleeps drops its suspended execution"), output);
      assertFalse(output.contains("pruning job/works"), output);
    }
  }
}
