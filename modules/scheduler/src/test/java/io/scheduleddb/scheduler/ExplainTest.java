package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Explanations of why a job did, didn't, will or won't run. The jobs are due every minute, and
/// simulations begin at 12:00.
class ExplainTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final JobId JOB = new JobId("minutely");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void create(Policies policies, Bounds bounds) {
    simulation.apply(JobSamples.every("minutely", MINUTE, in(0), policies, bounds));
  }

  private void create() {
    create(JobSamples.RECURRING, Bounds.NONE);
  }

  private Explanation explain(Instant at) {
    return simulation.scheduler().services().insight().explain(JOB, at, Consistency.LOCAL);
  }

  private static List<Code> codes(Explanation explanation) {
    return explanation.reasons().stream().map(Reason::code).toList();
  }

  private void assertExplained(Instant at, Verdict verdict, Code... reasons) {
    Explanation actual = explain(at);
    assertEquals(verdict, actual.verdict(), actual.summary());
    assertEquals(List.of(reasons), codes(actual), actual.summary());
  }

  private static Policies overlap(Overlap overlap) {
    return new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE);
  }

  /// Returns the scenarios of `explain-cases.md`, which run before 12:01 is explained.
  private Map<String, Runnable> situations() {
    Map<String, Runnable> all = new LinkedHashMap<>();
    all.put("The call succeeded", () -> run(JobSamples.RECURRING, 200, 70));
    all.put("Every attempt got a 500", () -> run(JobSamples.RECURRING, 500, 80));
    all.put(
        "Every attempt got a 500, with the default retry policy",
        () -> {
          simulation.receiver = _ -> new Response(500, Duration.ofMillis(3));
          simulation.ask(
              jobs -> jobs.create(JobSamples.draft("minutely", MINUTE, in(0), Bounds.NONE)));
          simulation.advance(Duration.ofSeconds(115));
        });
    all.put(
        "The first attempt got a 500, and a retry is pending",
        () -> run(JobSamples.RECURRING, 500, 60));
    all.put("The time is in the future", () -> run(JobSamples.RECURRING, 200, 10));
    all.put(
        "The cluster was down from 12:00:30 to 12:05:30",
        () -> {
          create();
          simulation.advance(Duration.ofSeconds(29));
          simulation.sleep(MINUTE.multipliedBy(5));
          simulation.crash();
          simulation.advance(MINUTE);
        });
    all.put(
        "The node stopped during an at-most-once call",
        () -> {
          simulation.receiver = _ -> null;
          create(JobSamples.AT_MOST_ONCE, Bounds.NONE);
          simulation.advance(Duration.ofSeconds(61));
          simulation.crash();
          simulation.advance(Duration.ofSeconds(5));
        });
    all.put(
        "The job is paused",
        () -> {
          create();
          simulation.apply(new PauseCommand.PauseJob(JOB, "holidays", List.of()));
        });
    all.put(
        "The job was cancelled earlier",
        () -> {
          create();
          simulation.apply(new JobCommand.CancelJob(JOB, "not needed", List.of()));
        });
    QueuePlacement mail = new QueuePlacement("mail", 5, null);
    all.put(
        "Its queue is paused",
        () -> {
          simulation.apply(new QueueCommand.PauseQueue("mail", true, "holidays"));
          line(mail, 70);
        });
    all.put(
        "Its queue allows one concurrent call, and another job's call is in flight",
        () -> {
          set(new Queue("mail", null, 1, 1, false, null));
          line(mail, 70);
        });
    all.put(
        "Its queue allows one call every ten minutes, and another job has used it",
        () -> {
          set(new Queue("mail", new Queue.Rate(1, MINUTE.multipliedBy(10)), 0, 1, false, null));
          line(mail, 80);
        });
    all.put(
        "Another job holds its `concurrency_key`",
        () -> line(new QueuePlacement(null, 5, "eve"), 70));
    all.put(
        "It waited for its `concurrency_key` and then succeeded",
        () -> line(new QueuePlacement(null, 5, "eve"), 110));
    return all;
  }

  private void set(Queue queue) {
    simulation.apply(new QueueCommand.PutQueue(queue, false));
  }

  /// Adds another job with the same queue or key, whose call takes 25 seconds from 12:00:50.
  private void line(QueuePlacement placement, int seconds) {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(25));
    simulation.apply(JobSamples.in(placement, JobSamples.once("other", in(50))));
    simulation.apply(JobSamples.in(placement, JobSamples.every("minutely", MINUTE, in(0))));
    simulation.advance(Duration.ofSeconds(seconds));
  }

  private void run(Policies policies, int status, int seconds) {
    simulation.receiver = _ -> new Response(status, Duration.ofMillis(3));
    create(policies, Bounds.NONE);
    simulation.advance(Duration.ofSeconds(seconds));
  }

  @Test
  @Tag("extended")
  void explanationsMatchTheTable() throws IOException {
    List<String[]> rows =
        Files.readString(Path.of("src/test/resources/explain-cases.md"))
            .lines()
            .filter(placement -> placement.startsWith("| ") && placement.contains("Job minutely "))
            .map(placement -> placement.split(" *\\| *", -1))
            .toList();
    Map<String, Runnable> situations = situations();
    assertEquals(List.copyOf(situations.keySet()), rows.stream().map(row -> row[1]).toList());
    for (String[] row : rows) {
      simulation.close();
      simulation = new Simulation(Files.createTempDirectory(directory, "row"), 1);
      simulation.advance(Duration.ofSeconds(1));
      Objects.requireNonNull(situations.get(row[1])).run();
      Explanation actual = explain(in(60));
      assertEquals(row[2].replace("`", ""), actual.verdict().text(), row[1]);
      assertEquals(row[3], actual.summary(), row[1]);
    }
  }

  @Test
  void namesThePolicyThatSkippedAnExecution() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(90));
    create();
    simulation.advance(Duration.ofSeconds(125));
    assertExplained(in(60), Verdict.OPEN, Code.SCHEDULE, Code.GRANT, Code.UNDER_WAY);
    assertExplained(in(120), Verdict.DID_NOT_RUN, Code.SCHEDULE, Code.OVERLAP);
    Reason why = explain(in(120)).reasons().getLast();
    assertEquals("skip", why.parameters().get("overlap_policy"));
  }

  @Test
  void reportsWhatAQueuedExecutionWaitsFor() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(90));
    create(overlap(Overlap.QUEUE), Bounds.NONE);
    simulation.advance(Duration.ofSeconds(125));
    assertExplained(in(120), Verdict.OPEN, Code.SCHEDULE, Code.OVERLAP);
  }

  @Test
  void reportsAPausedQueueInAdvance() {
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.apply(
        JobSamples.in(
            new QueuePlacement("mail", 5, null), JobSamples.every("minutely", MINUTE, in(0))));
    assertExplained(in(60), Verdict.WILL_RUN, Code.SCHEDULE, Code.SCHEDULED, Code.QUEUE);
    assertExplained(in(120), Verdict.WILL_RUN, Code.SCHEDULE, Code.AHEAD, Code.QUEUE);
  }

  @Test
  void reportsHowLongACallInFlightWaited() {
    line(new QueuePlacement("mail", 5, "eve"), 90);
    assertExplained(in(60), Verdict.OPEN, Code.SCHEDULE, Code.GRANT, Code.QUEUE, Code.UNDER_WAY);
    assertEquals("eve", explain(in(60)).reasons().get(2).parameters().get("concurrency_key"));
  }

  @Test
  void reportsTheGrantOfACallInFlight() {
    simulation.receiver = _ -> null;
    create();
    simulation.advance(Duration.ofSeconds(61));
    Reason grant = explain(in(60)).reasons().get(1);
    assertEquals("node-1", grant.parameters().get("node_id"));
    long granted = simulation.store().reader().grants().getLast().fence();
    assertEquals(granted, grant.parameters().get("fence"));
    simulation.crash();
    simulation.settle();
    assertExplained(
        in(60), Verdict.OPEN, Code.SCHEDULE, Code.GRANT, Code.UNCERTAIN, Code.UNDER_WAY);
  }

  @Test
  void accountsForMaxOccurrences() {
    create(JobSamples.RECURRING, new Bounds(null, null, 3));
    assertExplained(in(180), Verdict.WILL_RUN, Code.SCHEDULE, Code.AHEAD);
    assertExplained(in(240), Verdict.WILL_NOT_RUN, Code.SCHEDULE, Code.MAX_OCCURRENCES);
    simulation.advance(Duration.ofSeconds(185));
    assertExplained(in(240), Verdict.WILL_NOT_RUN, Code.SCHEDULE, Code.OVER);
  }

  @Test
  void namesTheNearestInstantsWhenOneIsNotDue() {
    create();
    Explanation actual = explain(in(200));
    assertEquals(Verdict.NOT_DUE, actual.verdict());
    assertEquals(List.of(Code.INTERVAL), codes(actual));
    assertEquals(in(180), actual.before());
    assertEquals(in(240), actual.after());
    assertNull(explain(in(0).minusSeconds(30)).before(), "before the job was created");
  }

  @Test
  void findsTheLastInstantOfARareSchedule() {
    Schedule leap = new Schedule.Cron("0 0 29 2 *", "UTC");
    Instant first = Instant.parse("2028-02-29T00:00:00Z");
    simulation.apply(JobSamples.create("minutely", leap, first, JobSamples.RECURRING, Bounds.NONE));
    Explanation actual = explain(Instant.parse("2039-01-01T00:00:00Z"));
    assertEquals(Instant.parse("2036-02-29T00:00:00Z"), actual.before());
    assertEquals(Instant.parse("2040-02-29T00:00:00Z"), actual.after());
  }

  @Test
  void explainsARequestedExecution() {
    create();
    simulation.ask(jobs -> {
      var none = new io.scheduleddb.api.log.Precondition.None();
      return jobs.trigger(JOB, null, "a test", null, none);
    });
    simulation.advance(Duration.ofSeconds(2));
    Instant at = simulation.history("minutely").getFirst().due();
    assertExplained(at, Verdict.RAN, Code.REQUESTED, Code.ATTEMPT, Code.OUTCOME);
  }

  @Test
  void attributesTheSkipOfAQueuedExecutionToThePause() {
    new LeaseFixture(simulation).create(JobSamples.every("minutely", MINUTE, in(0)));
    simulation.advance(Duration.ofSeconds(65));
    simulation.apply(
        new PauseCommand.PauseJob(JOB, null, List.of(), new Pause(Pause.OPEN, Misfire.SKIP)));
    assertSkippedBy(Code.PAUSED);
  }

  @Test
  void attributesATimeThatWasMissedInAPauseToThePause() {
    create();
    simulation.apply(new PauseCommand.PauseJob(JOB, null, List.of()));
    simulation.advance(Duration.ofSeconds(150));
    simulation.apply(new PauseCommand.EndPause(JOB, null, null, null));
    simulation.advance(Duration.ofSeconds(5));
    Reason reason = explain(in(60)).reasons().getLast();
    assertEquals("missed", reason.parameters().get("outcome"), reason.text());
    assertEquals(Code.PAUSED, reason.code());
    assertFalse(reason.parameters().containsKey("misfire_policy"));
  }

  @Test
  void attributesASkipToALaterExclusion() {
    create();
    SlotEntry entry =
        simulation.store().reader().entries(simulation.job("minutely").number()).getFirst();
    String reason = "excluded by calendar \"holidays\" after it was scheduled";
    simulation.apply(
        new ExecutionCommand.SkipExecutions(entry, 0, List.of(), Outcome.SKIPPED, reason, in(120)));
    assertSkippedBy(Code.EXCLUDED);
  }

  private void assertSkippedBy(Code code) {
    Reason reason = explain(in(60)).reasons().getLast();
    assertEquals(code, reason.code(), reason.text());
    assertEquals("skipped", reason.parameters().get("outcome"));
    assertFalse(reason.parameters().containsKey("overlap_policy"));
  }

  @Test
  void reportsNoRecordForAPastPause() {
    create();
    simulation.apply(new PauseCommand.PauseJob(JOB, null, List.of()));
    simulation.advance(MINUTE.multipliedBy(2));
    assertExplained(in(60), Verdict.DID_NOT_RUN, Code.SCHEDULE, Code.PAUSED);
    assertExplained(in(120), Verdict.OPEN, Code.SCHEDULE, Code.PAUSED);
    simulation.apply(new PauseCommand.ResumeJob(JOB, in(180)));
    assertExplained(in(120), Verdict.UNKNOWN, Code.SCHEDULE, Code.NO_RECORD);
  }

  @Test
  void explainsAnInstantBeforeTheJobWasCreated() {
    simulation.advance(MINUTE.multipliedBy(3));
    Schedule schedule = JobSamples.every("any", MINUTE, in(0)).spec().schedule();
    simulation.apply(
        JobSamples.create("minutely", schedule, in(240), JobSamples.RECURRING, Bounds.NONE));
    assertExplained(in(60), Verdict.DID_NOT_RUN, Code.SCHEDULE, Code.CREATION);
  }

  @Test
  void reportsAnUnknownTimeZone() {
    MovingZone.set(2);
    Schedule schedule = new Schedule.Cron("* * * * *", MovingZone.ID);
    simulation.apply(
        JobSamples.create("minutely", schedule, in(60), JobSamples.RECURRING, Bounds.NONE));
    MovingZone.forget();
    Explanation actual = explain(in(120));
    assertEquals(Verdict.UNKNOWN, actual.verdict());
    assertNull(actual.due());
    assertEquals(List.of(Code.ZONE_UNKNOWN), codes(actual));
  }

  @Test
  void explainsAnExecutionComputedWithOtherTimeZoneData() {
    MovingZone.set(2);
    Schedule schedule = new Schedule.Cron("0 16 * * *", MovingZone.ID);
    Instant next = in(7200);
    simulation.apply(
        JobSamples.create("minutely", schedule, next, JobSamples.RECURRING, Bounds.NONE));
    MovingZone.set(3);
    assertExplained(
        next.minusSeconds(3600), Verdict.WILL_NOT_RUN, Code.SCHEDULE, Code.RECKONED_OTHERWISE);
    assertExplained(next, Verdict.WILL_RUN, Code.EARLIER_SCHEDULE, Code.SCHEDULED);
    assertEquals(false, explain(next).due());
  }

  @Test
  void followsAWorkerJobFromItsQueueToItsOutcome() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.create(JobSamples.once("minutely", in(5)));
    workers.advance(10);
    assertExplained(in(5), Verdict.OPEN, Code.SCHEDULE, Code.WORKER);
    assertTrue(explain(in(5)).summary().contains("queue \"work\" for the handler \"run\""));
    GrantedLease lease = workers.take();
    assertExplained(in(5), Verdict.OPEN, Code.SCHEDULE, Code.LEASE);
    assertTrue(explain(in(5)).summary().contains("worker \"w1\" has been working on attempt 1"));
    workers.report(lease, LeaseFixture.COMPLETE);
    assertTrue(explain(in(5)).summary().contains("was completed by a worker"));
  }
}
