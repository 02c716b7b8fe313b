package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.ScreenText;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what a person sees: fitted tables, progress, suggestions and the names in errors.
final class TerminalOutputTest extends CommandLineTest {
  private static final String UUID = "0192f3a4-5b6c-7d8e-9f00-112233445566";
  private static final String PLAIN = "{'id':'a','status':'pending'}";
  private static final String LONG =
      "{'id':'%s','status':'pending','name':'%s','webhook_url':'https://example.com/hooks/report'}"
          .formatted(UUID, "月次報告✅".repeat(9));

  private void serveJobs(String jobs) {
    responses.put("GET /jobs?limit=500", ("{'jobs':[" + jobs + "]}").replace('\'', '"'));
  }

  private int list(int columns, String format) {
    return runOnTerminal(columns, "jobs", "list", "--limit", "600", "-o", format);
  }

  @Test
  void aTableOmitsEmptyColumnsOnlyOnATerminal() {
    serveJobs(PLAIN);
    assertEquals(0, list(80, "table"), requests::toString);
    assertEquals("ID  STATUS   SCHEDULE\na   pending  once\n", out());
    list(0, "table");
    assertEquals(
        "ID   STATUS    SCHEDULE   NEXT   NAME   WORK\na    pending   once       -      -      -\n",
        out());
  }

  @Test
  void aTableFitsEveryWidthAndKeepsItsIds() {
    serveJobs(PLAIN + "," + LONG);
    for (int columns : new int[] {1, 20, 40, 79, 80, 81, 120}) {
      assertEquals(0, list(columns, "table"), this::err);
      assertTrue(out().lines().allMatch(line -> ScreenText.width(line) <= columns), this::out);
      assertEquals(columns >= UUID.length(), out().contains(UUID), this::out);
    }
    assertTrue(out().contains("example.com/hooks/report") && err().isEmpty(), this::out);
  }

  @Test
  void columnsThatDoNotFitAreNamedAndWideShowsThem() {
    serveJobs(LONG);
    list(80, "table");
    assertEquals("Not shown: WORK. Use -o wide.\n", err());
    list(80, "wide");
    assertFalse(out().contains("…") || out().contains("HANDLER"), this::out);
  }

  @Test
  void aColumnThatFillsLaterAppearsUnderANewHeader() {
    serveJobs(String.join(",", Collections.nCopies(500, PLAIN)) + ",{'id':'b','name':'late'}");
    list(80, "table");
    assertTrue(out().endsWith("ID  STATUS   SCHEDULE  NAME\nb   -        once      late\n"));
  }

  @Test
  void progressIsErasedAndNeverPiped() {
    responses.put("POST /jobs/bulk?queue=q", "{\"done\":1000,\"next_cursor\":\"c\"}");
    responses.put("POST /jobs/bulk?queue=q&cursor=c", "{\"done\":1}");
    assertEquals(0, runOnTerminal(80, "jobs", "delete", "--queue", "q"), this::err);
    assertTrue(err().startsWith("\r\033[KJobs deleted: 0") && err().endsWith("\r\033[K"));
    String result = out();
    run("jobs", "delete", "--queue", "q");
    assertEquals(result, out());
    assertEquals("", err());
  }

  @ParameterizedTest
  @CsvSource({
    "jobs craete, Did you mean: scheduled-db jobs create?",
    "jobs lsit, Did you mean: scheduled-db jobs list?",
    "jobs update, Did you mean: scheduled-db jobs edit ID",
    "queues update, Did you mean: scheduled-db queues set?",
    "lsit, Did you mean: scheduled-db jobs list?",
    "bakcup, Did you mean: scheduled-db backup?",
    "jobs create --corn, Did you mean: --cron?",
    "jobs xyzzy, Run scheduled-db jobs --help for usage."
  })
  void aMistakeLeadsToTheIntendedCommand(String words, String hint) {
    assertEquals(64, run(words.split(" ")));
    assertTrue(err().contains(hint), this::err);
  }

  @ParameterizedTest
  @CsvSource({
    "--in 5, /delay, must be a duration, --in must be a duration",
    "--in 5, /queue, is invalid, /queue is invalid",
    "--every 1h --cron x, /interval, conflicts with cron_expression, --every conflicts with --cron",
    "--cron x, /cron_expression, is \"a cron_expression b\", --cron is \"a cron_expression b\"",
    "--in 1s --header Host=h, /webhook_headers/Host, is reserved, --header Host is reserved",
    "--set retry.max_age=x, /retry/max_age, is invalid, --set retry.max_age is invalid"
  })
  void anErrorNamesTheOptionThatWasTyped(
      String options, String pointer, String detail, String expected) {
    responses.put(
        "POST /jobs",
        "400 {\"detail\":\"%s %s\",\"errors\":[{\"pointer\":\"%1$s\",\"detail\":\"%2$s\"}]}"
            .formatted(pointer, detail.replace("\"", "\\\"")));
    assertEquals(1, run(("jobs create " + options).split(" ")));
    assertEquals("scheduled-db: " + expected + "\n", err());
  }
}
