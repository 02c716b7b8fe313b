package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.dev.JobsInEachPhase.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A dry run sees what its request sees: purge marks, dependents, leases and idempotency keys.
@Tag("extended")
class DryRunRefusalsTest {
  private static final String NOON = "'timestamp':'2030-03-04T12:00:00Z'";

  private static JobsInEachPhase jobs;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    jobs = new JobsInEachPhase(directory);
    jobs.reset();
  }

  @AfterAll
  static void stop() {
    jobs.close();
  }

  /// Sends a request as a dry run and then for real, and expects `text` in both responses.
  private static void bothGet(
      String text, String method, String path, String body, String... headers) {
    for (String query : List.of("?dry_run=true", "")) {
      jobs.settle();
      Result result = jobs.send(method, path + query, body, headers);
      assertTrue(result.text().contains(text), () -> method + " " + path + query + ": " + result);
    }
  }

  @Test
  void theIdOfAPurgedJobIsRefused() {
    assertEquals(201, jobs.send("PUT", "/queues/brief", "{'keep_completed':'1m'}").status());
    String order = "{'id':'order-1','queue':'brief','handler':'h'," + NOON + "}";
    jobs.post("/jobs", order);
    assertTrue(jobs.work("brief", "h", "complete", ""));
    jobs.advance(Duration.ofHours(2));
    assertEquals(404, jobs.send("GET", "/jobs/order-1", "").status());

    bothGet("'job_purged'", "POST", "/jobs", order);
    bothGet("'job_purged'", "POST", "/jobs/batch", "[" + order + "]");
    bothGet("'job_purged'", "PUT", "/jobs/order-1", order);
    bothGet("'done':1", "POST", "/jobs/bulk", "{'action':'delete','ids':['order-1']}");
  }

  @Test
  void aBackfillLeavesATimeWhoseDependentIsOpen() {
    jobs.post("/jobs", "{'id':'root','queue':'g','handler':'root','cron_expression':'0 0 * * *'}");
    jobs.post("/jobs", "{'id':'leaf','queue':'g','handler':'leaf','after':['root']}");
    String period = "'from':'2030-03-03T00:00:00Z','to':'2030-03-04T00:00:00Z'";
    String backfill = "{" + period + ",'include_completed':true,'include_dependents':true}";
    bothGet("'taken':1", "POST", "/jobs/root/backfill", backfill);
    jobs.advance(Duration.ofSeconds(1));
    assertTrue(jobs.work("g", "root", "complete", ""));

    bothGet("'taken':0", "POST", "/jobs/root/backfill", backfill);
  }

  @Test
  void aChangeOfTypeUnderDependentsIsRefused() {
    jobs.post("/jobs", "{'id':'first','interval':'1h'}");
    jobs.post("/jobs", "{'id':'second','after':['first']}");

    bothGet("other jobs depend on it", "PUT", "/jobs/first", "{'delay':'1d'}");
    bothGet("other jobs depend on it", "PUT", "/jobs/first", "{'delay':'1d'}", "If-Match", "*");
  }

  @Test
  void aLeaseThatWasReleasedWithACheckpointHasFreedItsKey() {
    String job =
        "{'queue':'u','handler':'h','delay':'0s','unique_key':'u','unique_release':'started'}";
    jobs.post("/jobs", job);
    assertTrue(jobs.work("u", "h", "release", "{'delay':'1h','checkpoint':1}"));

    Result preview = jobs.send("POST", "/jobs?dry_run=true", job);
    assertFalse(preview.warnings().toString().contains("held"), preview::toString);
    bothGet("'existing':0", "POST", "/jobs/batch", "[" + job + "]");
  }

  @Test
  void aTimeThatHasAlreadyRunIsRefusedExceptForATestCall() {
    String job =
        "{'id':'twice',"
            + NOON
            + ",'retry':{'max_attempts':1},'webhook_url':'"
            + jobs.receiverUrl()
            + "'}";
    jobs.post("/jobs", job);
    jobs.advance(Duration.ofSeconds(1));
    assertEquals(200, jobs.send("PUT", "/jobs/twice", job.replace("2030", "2031")).status());

    bothGet("has already finished", "PUT", "/jobs/twice", job);
    assertEquals(200, jobs.send("POST", "/jobs/test", job).status());
  }

  @Test
  void aTimeThatAPauseHasMissedIsRefused() {
    jobs.post("/jobs/daily-paused/pause", "{'misfire_policy':'skip'}");
    String job = "{'timestamp':'2030-03-04T12:00:01Z'}";
    bothGet("has already finished", "PUT", "/jobs/daily-paused", job);
  }

  @Test
  void anIdempotencyKeyOfAnotherRequestIsRefused() {
    String[] key = {"Idempotency-Key", "used"};
    assertEquals(201, jobs.send("POST", "/jobs", "{'delay':'1d'}", key).status());

    String refusal = "was already used for a different request";
    bothGet(refusal, "POST", "/jobs", "{'delay':'2d'}", key);
    bothGet(refusal, "POST", "/jobs/batch", "[{'delay':'2d'}]", key);
    bothGet(refusal, "PUT", "/jobs/other", "{'delay':'2d'}", key);
    bothGet(refusal, "POST", "/jobs/backoff/retry", "", key);
    bothGet(refusal, "POST", "/jobs/absent/retry", "", key);
  }
}
