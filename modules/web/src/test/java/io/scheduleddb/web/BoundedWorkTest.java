package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The work of a request doesn't grow with the data that a team has piled up. All teams share the
/// thread that applies the log, and the connections to the store.
@Tag("extended")
final class BoundedWorkTest {
  private static final int BACKLOG = 100;

  private final GraphFixture jobs = new GraphFixture();

  @AfterEach
  void stop() {
    jobs.close();
  }

  private void assertReadsFewerThan(int limit, Runnable action) {
    long rows = jobs.scheduler.rows.during(action);
    assertTrue(rows < limit, rows + " rows were read");
  }

  /// Creates a job with many executions that wait for a worker.
  private void createBacklog(String schedule) {
    jobs.post(
        201,
        "/jobs",
        "{'id':'a','queue':'q','handler':'h','overlap_policy':'allow'," + schedule + "}");
    for (int i = 0; i < BACKLOG; i++) {
      jobs.post(202, "/jobs/a/trigger", "");
    }
  }

  private String lease() {
    return jobs.admin
        .expect(200, "POST", "/queues/q/leases", "{'handlers':['h'],'wait':'0s'}")
        .body()
        .replaceFirst("(?s).*?\"token\":\"([^\"]+)\".*", "$1");
  }

  @Test
  void aTriggerDoesNotReadTheBacklog() {
    createBacklog("'manual':true");
    assertReadsFewerThan(BACKLOG, () -> jobs.post(202, "/jobs/a/trigger", ""));
  }

  @Test
  void aBatchOfReportsDoesNotReadTheBacklog() {
    createBacklog("'manual':true");
    String report = "{'token':'" + lease() + "','action':'fail','final':true}";
    String batch = "{'reports':[" + String.join(",", Collections.nCopies(10, report)) + "]}";
    assertReadsFewerThan(BACKLOG, () -> jobs.post(200, "/leases/batch", batch));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'manual':true", "'fixed_delay':'1h','start_date':'2026-01-02T03:04:10Z'"})
  void anOutcomeDoesNotReadTheBacklog(String schedule) {
    createBacklog(schedule);
    jobs.scheduler.advance(Duration.ofMinutes(1));
    String token = lease();
    assertReadsFewerThan(BACKLOG, () -> jobs.post(200, "/leases/" + token + "/complete", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'manual':true                         | queue
          'manual':true,'overlap_policy':'queue' | queue
          'manual':true                         | allow
          'after':['root']                      | queue
          'delay':'1h','overlap_policy':'queue'  | queue
          """)
  void executionsThatWaitForEachOtherDoNotReadTheBacklog(String fields, String overlap) {
    jobs.create("root", "'manual':true");
    String retry = "'retry':{'max_attempts':14,'multiplier':3,'max_backoff':'24h'}";
    jobs.post(201, "/jobs", "{'id':'a','queue':'q','handler':'h'," + retry + "," + fields + "}");
    String trigger = "{'overlap_policy':'" + overlap + "'}";
    for (int i = 0; i < BACKLOG; i++) {
      if (fields.contains("delay")) {
        jobs.admin.expect(200, "PATCH", "/jobs/a", "{'timestamp':" + (i + 1) + "}");
        jobs.scheduler.advance(Duration.ofMillis(20));
      } else {
        jobs.post(202, "/jobs/a/trigger", trigger);
      }
    }
    assertReadsFewerThan(BACKLOG, () -> jobs.post(202, "/jobs/a/trigger", trigger));
    assertReadsFewerThan(BACKLOG, () -> jobs.post(202, "/jobs/a/trigger", ""));
    assertReadsFewerThan(BACKLOG, () -> jobs.post(200, "/leases/" + lease() + "/complete", ""));
    assertReadsFewerThan(BACKLOG, () -> jobs.post(200, "/leases/" + lease() + "/fail", ""));
  }

  @Test
  void aSuspensionDoesNotReadTheOtherHoldersOfItsKey() {
    HttpWorker worker = new HttpWorker(jobs.admin);
    worker.send(201, "PUT", "/queues/q", "{'key_concurrency':1000}");
    for (int i = 0; i <= BACKLOG; i++) {
      worker.create("j" + i, ",'concurrency_key':'k','hold_key':true");
      JsonObject lease = worker.resume();
      assertReadsFewerThan(BACKLOG, () -> worker.report(200, lease, "suspend", "{'delay':'1h'}"));
    }
  }

  @Test
  void aGraphReadsALimitedNumberOfDependencies() {
    String[] names = IntStream.range(0, 250).mapToObj(i -> "p" + i).toArray(String[]::new);
    jobs.createAll(List.of(names).stream().map(name -> job(name, "'delay':'1h'")).toList());
    for (int from = 0; from < 200; from += 40) {
      jobs.createAll(
          IntStream.range(from, from + 40).mapToObj(i -> job("d" + i, after(names))).toList());
    }
    assertReadsFewerThan(45_000, () -> assertHas("'truncated':true", jobs.get("/jobs/d0/graph")));
  }
}
