package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.dev.JobsInEachPhase.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends every command and request that has a dry run to [JobsInEachPhase], first as a dry run and
/// then for real, and compares the results.
@Tag("extended")
class DryRunTest {

  private static final List<List<String>> ACTIONS =
      List.of(
          List.of("move", "resume", "pause"),
          List.of("trigger"),
          List.of("retry"),
          List.of("cancel", "delete"));

  /// The members of a response that state its result.
  private static final Pattern RESULT =
      Pattern.compile(
          "'(done|refused|taken|left|cancelled|existing|completed_since|sleep_ended|code)':[^,}]+");

  private static final Pattern REPORT = Pattern.compile("(?m)^([1-9]\\d*) \\w+ (\\w+)");

  private static JobsInEachPhase jobs;

  /// A command or route with its options. It is sent once for each job if it has `{id}`, or if its
  /// body has `JOB`, which stands for that job's definition. `ALL` stands for all definitions, and
  /// `IDS` for all IDs.
  record Case(String name, String options, String body, UnaryOperator<String> edit) {

    Case(String name, String options, String body) {
      this(name, options, body, UnaryOperator.identity());
    }

    boolean isPerJob() {
      return toString().contains("{id}") || body.contains("JOB");
    }

    String fill(String template, String id) {
      return edit.apply(
          template
              .replace("{id}", id)
              .replace("{name}", "q")
              .replace("JOB", jobs.definitions.getOrDefault(id, ""))
              .replace("IDS", String.join(" ", jobs.definitions.keySet()))
              .replace("ALL", String.join(",", jobs.definitions.values())));
    }

    @Override
    public String toString() {
      return name + " " + options + " " + body;
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    jobs = new JobsInEachPhase(directory);
  }

  @AfterAll
  static void stop() {
    jobs.close();
  }

  private static String otherHandler(String job) {
    return job.replace("'handler':'", "'handler':'new-");
  }

  /// Each list shares one set of jobs, because its cases leave the phases that the later ones need.
  static List<List<Case>> cases() {
    List<List<Case>> cases =
        new ArrayList<>(List.of(definitions(), repairRoutes(), repairCommands()));
    for (List<String> actions : ACTIONS) {
      cases.add(actions.stream().map(action -> command(action, "IDS")).toList());
      cases.add(actions.stream().map(action -> command(action, "-l all=yes")).toList());
      cases.add(actions.stream().map(DryRunTest::bulk).toList());
    }
    cases.add(
        List.of(
            new Case("POST /jobs/{id}/retry", "", ""), new Case("POST /jobs/{id}/resume", "", "")));
    String reassign = "{'action':'reassign','ids':['{id}'],'handler':'newer'}";
    cases.add(
        List.of(
            new Case("jobs reassign", "IDS --to-handler new", ""),
            new Case("jobs reassign", "-l all=yes --to-queue other", ""),
            new Case("POST /jobs/bulk", "", reassign)));
    return cases;
  }

  private static Case command(String action, String selection) {
    return new Case("jobs " + action, selection + (action.equals("move") ? " --by 1h" : ""), "");
  }

  private static Case bulk(String action) {
    String by = action.equals("move") ? ",'by':'1h'" : "";
    return new Case("POST /jobs/bulk", "", "{'action':'" + action + "','ids':['{id}']" + by + "}");
  }

  private static List<Case> definitions() {
    String graph =
        "{'id':'x','manual':true},{'id':'y','after':['x']},{'id':'x','manual':true},{'id':'x','delay':'1h'}";
    return List.of(
        new Case("POST /jobs/batch", "", "[ALL]"),
        new Case("POST /jobs/batch", "", "[ALL]", DryRunTest::otherHandler),
        new Case("POST /jobs/batch", "atomic", "[ALL]"),
        new Case("POST /jobs/batch", "", "[" + graph + "]"),
        new Case("POST /jobs", "", "JOB"),
        new Case("POST /jobs", "", "JOB", DryRunTest::otherHandler),
        new Case("jobs create", "-f -", "[ALL,{'id':'z','delay':'1h'}]"),
        new Case("PUT /jobs/{id}", "", "JOB"),
        new Case("PUT /queues/{name}", "", "{'concurrency':100}"),
        new Case("PUT /calendars/{name}", "", "{'dates':['2030-03-05']}"),
        new Case("cluster reschedule", "", ""),
        new Case("jobs apply", "-f -", "[{'id':'x','interval':'1h'},{'id':'w','after':['x']}]"),
        new Case("apply", "-f -", "JOB", DryRunTest::otherHandler),
        new Case("PUT /jobs/{id}", "", "JOB", job -> otherHandler(otherHandler(job))));
  }

  private static List<Case> repairRoutes() {
    return List.of(
        new Case("POST /queues/{name}/empty", "", ""),
        new Case("POST /executions/retry", "queue=q", ""),
        new Case(
            "POST /executions/redeliver",
            "queue=q&status=failed&status=skipped&status=completed&status=cancelled",
            ""),
        new Case("POST /jobs/{id}/backfill", "", "{'from':'2030-03-02T00:00:00Z'}"));
  }

  private static List<Case> repairCommands() {
    return List.of(
        new Case("queues empty", "q", ""),
        new Case("failures retry", "--queue q", ""),
        new Case("failures redeliver", "--queue q", ""),
        new Case("jobs backfill", "daily-paused --from 2030-03-02T00:00:00Z", ""),
        new Case("jobs backfill", "daily-backoff --from 2030-03-02T00:00:00Z", ""));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aDryRunGivesTheRealResult(List<Case> cases) {
    jobs.reset();
    List<String> differences = new ArrayList<>();
    for (Case each : cases) {
      for (String id : each.isPerJob() ? jobs.definitions.keySet() : Set.of("")) {
        jobs.settle();
        String before = state(id);
        String preview = result(each, id, true);
        assertEquals(before, state(id), each + " changed " + id + " in a dry run");
        String real = result(each, id, false);
        if (!preview.equals(real)) {
          differences.add("%n%s of %s: %s, but then %s".formatted(each, id, preview, real));
        }
      }
    }
    assertEquals(List.of(), differences);
  }

  private static String state(String id) {
    return jobs.send("GET", id.isEmpty() ? "/jobs" : "/jobs/" + id, "")
        .text()
        .replaceAll("'(instance|request_id)':'[^']*'", "");
  }

  private static String result(Case each, String id, boolean dryRun) {
    String body = each.fill(each.body, id);
    if (!each.name.contains("/")) {
      String command = each.fill(each.name + " " + each.options, id).strip();
      Result result = jobs.cli(command + (dryRun ? " --dry-run" : ""), body);
      assertTrue(result.status() <= 1, result::toString);
      return result.status() + " " + summary(result.text());
    }
    String[] route = each.fill(each.name, id).split(" ");
    String query = "?dry_run=" + dryRun + (each.options.isEmpty() ? "" : "&" + each.options);
    Result result = jobs.send(route[0], route[1] + query, body);
    assertTrue(result.status() != 400 && result.status() < 500, () -> each + " " + result);
    // A batch has only the first few warnings, in the order in which its jobs are stored.
    Set<String> warnings = each.body.startsWith("[") ? Set.of() : new TreeSet<>(result.warnings());
    return (result.status() < 300 ? "accepted " : result.status() + " ")
        + RESULT.matcher(result.text()).results().map(MatchResult::group).toList()
        + warnings;
  }

  /// Counts what the output reports, by verb. Some dry runs count the jobs instead of listing them.
  private static Map<String, Integer> summary(String output) {
    Map<String, Integer> counts = new TreeMap<>();
    REPORT
        .matcher(output.replace(" would be", "").replaceAll("(?m)^job/\\S+", "1 job"))
        .results()
        .forEach(line -> counts.merge(line.group(2), Integer.valueOf(line.group(1)), Integer::sum));
    return counts;
  }

  @Test
  void anEndedSleepIsReportedAsThat() {
    jobs.reset();
    String command = "jobs retry sleeping snoozed awaiting-both backoff";
    assertEquals(
        """
        job/sleeping: sleep ended
        job/snoozed: sleep ended
        job/awaiting-both: sleep ended
        job/backoff retried
        """,
        jobs.cli(command, "").text());
    assertFalse(state("sleeping").contains("'sleeping':true"));
  }

  /// Other tests generate these pages from the CLI's commands and from the API's description.
  @Test
  void everyDryRunHasACase() throws IOException {
    Set<String> documented = new TreeSet<>();
    for (String page : List.of("cli.md", "api.md")) {
      String heading = "";
      for (String line : Files.readAllLines(Path.of("../../docs/reference", page))) {
        if (line.startsWith("#")) {
          heading = line.replaceAll("^#+ |`", "");
        } else if (line.startsWith("| `--dry-run`")
            || (heading.contains("/") && line.startsWith("| `dry_run`"))) {
          documented.add(heading);
        }
      }
    }
    assertEquals(
        documented, new TreeSet<>(cases().stream().flatMap(List::stream).map(Case::name).toList()));
  }
}
