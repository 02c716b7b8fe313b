package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.dev.JobsInEachPhase.Result;
import io.scheduleddb.server.dev.RandomRequests.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends [RandomRequests] as a dry run and then for real, and compares the results. `-Dseed` sets
/// the first seed, and `-Dseeds` their number.
///
/// A dry run doesn't check quotas or free space, so the node has no such limits.
@Tag("extended")
class DryRunPropertyTest {
  private static final int DEFAULT_SEEDS = 6;
  private static final int REQUESTS_PER_SEED = 250;

  /// The members of a response that state its result.
  private static final Pattern RESULT =
      Pattern.compile(
          "'(done|refused|taken|left|cancelled|existing|completed_since|sleep_ended|code)':[^,}]+");

  /// The results that the requests must reach, so that the comparison isn't vacuous.
  private static final List<String> EXPECTED =
      List.of(
          "'job_exists'",
          "'job_finished'",
          "'job_purged'",
          "'unique_key_held'",
          "'conflict'",
          "'existing':1",
          "'taken':1",
          "'sleep_ended':true",
          "422");

  private final List<String> differences = new ArrayList<>();
  private final Set<String> results = new TreeSet<>();

  @Test
  void aDryRunChangesNothingAndGivesTheRealResult(@TempDir Path directory) throws IOException {
    long first = Long.getLong("seed", 1);
    int seeds = Integer.getInteger("seeds", DEFAULT_SEEDS);
    try (JobsInEachPhase jobs = new JobsInEachPhase(directory)) {
      for (long seed = first; seed < first + seeds; seed++) {
        run(jobs, seed);
      }
    }
    assertEquals(List.of(), differences);
    if (seeds >= DEFAULT_SEEDS) {
      String all = results.toString();
      assertEquals(List.of(), EXPECTED.stream().filter(each -> !all.contains(each)).toList(), all);
    }
  }

  private void run(JobsInEachPhase jobs, long seed) {
    jobs.reset();
    String queue = "/queues/" + RandomRequests.BRIEF_QUEUE;
    assertEquals(201, jobs.send("PUT", queue, "{'keep_completed':'1m'}").status());
    RandomRequests random = new RandomRequests(jobs, seed);
    for (int step = 0; step < REQUESTS_PER_SEED; step++) {
      random.changeState();
      jobs.settle();
      Request request = random.next();
      String place = "seed %d, step %d, %s".formatted(seed, step, request);
      Result before = jobs.send("GET", "/jobs", "");
      Result preview = send(jobs, request, true);
      assertEquals(before, jobs.send("GET", "/jobs", ""), place);
      Result real = send(jobs, request, false);
      assertTrue(real.status() < 500, () -> place + ": " + real);
      results.add(summary(real));
      if (!summary(preview).equals(summary(real))) {
        differences.add("%n%s:%n  %s%n  %s".formatted(place, preview.text(), real.text()));
      }
    }
  }

  private static Result send(JobsInEachPhase jobs, Request request, boolean dryRun) {
    return jobs.send(
        request.method(),
        request.path() + "dry_run=" + dryRun,
        request.body(),
        request.headers().toArray(String[]::new));
  }

  private static String summary(Result result) {
    return (result.status() < 300 ? "accepted " : result.status() + " ")
        + RESULT.matcher(result.text()).results().map(MatchResult::group).toList();
  }
}
