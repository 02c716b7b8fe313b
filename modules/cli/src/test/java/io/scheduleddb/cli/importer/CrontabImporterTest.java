package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Imports realistic crontabs.
class CrontabImporterTest {
  private static final CommandTarget RECEIVER =
      new CommandTarget("http://runner:9100/", "run-commands");

  private static ImportResult read(String... lines) {
    return new CrontabImporter(false, "Europe/Rome", RECEIVER)
        .read(String.join("\n", lines) + "\n");
  }

  private static JsonObject only(ImportResult result) {
    assertEquals(1, result.jobs().size(), () -> result.notes().toString());
    return result.jobs().getFirst().job();
  }

  @Test
  void aPasswordInAUrlBecomesAHeader() {
    JsonObject job = only(read("@daily curl https://bob:p\\%40ss@app.example"));
    assertEquals("app.example", job.getString("id"));
    assertEquals("https://app.example", job.getString("webhook_url"));
    assertEquals(
        "Basic Ym9iOnBAc3M=", job.getJsonObject("webhook_headers").getString("Authorization"));
  }

  @Test
  void aCurlCommandBecomesACall() {
    JsonObject job =
        only(read("0 7 * * 1-5  curl -fsS -m 10 'https://example.com/r?a=1' >/dev/null 2>&1"));
    assertEquals(
        "{\"id\":\"r\",\"cron_expression\":\"0 7 * * 1-5\",\"time_zone\":\"Europe/Rome\","
            + "\"overlap_policy\":\"allow\",\"webhook_url\":\"https://example.com/r?a=1\","
            + "\"webhook_method\":\"GET\",\"timeout\":\"10s\"}",
        job.toString());
  }

  @Test
  void anythingElseStaysACommand() {
    ImportResult result =
        read(
            "SHELL=/bin/bash",
            "MAILTO=\"ops@example.com\"",
            "CRON_TZ = Asia/Tokyo",
            "RANDOM_DELAY=30",
            "# a comment",
            "  5 4 * * sun  /usr/local/bin/backup.sh --date=$(date +\\%F) %first%second",
            "5 5 * * * /usr/local/bin/backup.sh");
    JsonObject job = result.jobs().getFirst().job();
    assertEquals("backup", job.getString("id"));
    assertEquals("http://runner:9100/backup", job.getString("webhook_url"));
    assertEquals("Asia/Tokyo", job.getString("time_zone"));
    assertEquals("30m", job.getString("jitter"));
    assertEquals(
        "{\"run\":\"/usr/local/bin/backup.sh --date=$(date +%F)\",\"input\":\"first\\nsecond\\n\","
            + "\"environment\":{\"SHELL\":\"/bin/bash\"}}",
        String.valueOf(result.commands().get("backup")));
    assertTrue(result.commands().containsKey("backup-2"), () -> result.commands().toString());
    assertTrue(result.notes().getFirst().contains("ops@example.com"), result.notes()::toString);
  }

  @Test
  void reportsSkippedLines() {
    ImportResult result = read("@reboot /usr/bin/agent", "61 * * *", "@fortnightly x");
    assertEquals(List.of(), result.jobs());
    assertEquals(
        List.of(
            "line 1 skipped: @reboot is not a schedule; use a system service instead",
            "line 2 skipped: it is not a valid crontab entry",
            "line 3 skipped: unknown macro @fortnightly"),
        result.notes());
    ImportResult alone =
        new CrontabImporter(false, "UTC", new CommandTarget(null, "x")).read("@daily /bin/a");
    assertTrue(alone.notes().getFirst().contains("--receiver"), alone.notes()::toString);
  }

  @Test
  void knowsTheUsersOfASystemCrontab() {
    ImportResult result =
        new CrontabImporter(true, "UTC", RECEIVER)
            .read("-*/5 * * * * www-data cd /srv && ./sync.sh\n");
    assertEquals("*/5 * * * *", only(result).getString("cron_expression"));
    assertTrue(result.jobs().getFirst().notes().getFirst().contains("www-data"));
  }

  /// For any input, each line is either imported or reported.
  @Test
  void losesNoLine() {
    Random random = new Random(4_711);
    String[] pieces = {
      "*",
      "5",
      "0-9/2",
      "@daily",
      "@reboot",
      "A=b",
      "#",
      "%",
      "\\%",
      "curl",
      "http://a/b",
      "-f",
      "'",
      "\"",
      "$(x)",
      "/bin/x.sh",
      "MAILTO=",
      "\t",
      "é"
    };
    for (int i = 0; i < 2_000; i++) {
      StringBuilder line = new StringBuilder();
      for (int j = random.nextInt(10); j >= 0; j--) {
        line.append(pieces[random.nextInt(pieces.length)]).append(' ');
      }
      ImportResult result = assertDoesNotThrow(() -> read(line.toString()), line::toString);
      boolean nothing = line.toString().isBlank() || line.toString().strip().startsWith("#");
      boolean variable = line.toString().matches("\\s*\\w+\\s*=.*");
      int told = result.jobs().size() + result.notes().size();
      assertTrue(nothing || variable || told == 1, () -> line + " -> " + result.notes());
    }
  }
}
