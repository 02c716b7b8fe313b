package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leader's check of job health, during upgrades and failovers.
class HealthWatchTest {
  private static final String ALARMS = "http://alarms.test/";

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void create(Duration interval, int status) {
    simulation.receiver =
        call -> new Response(call.job().isNotification() ? 200 : status, Duration.ofMillis(3));
    JobDraft draft =
        JobSamples.draft("a", interval, in(5), Bounds.NONE)
            .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS));
    simulation.ask(jobs -> jobs.create(draft));
  }

  private List<Object> events() {
    return simulation.deliveries().stream()
        .filter(call -> call.job().isNotification())
        .<Object>map(call -> Json.object(String.valueOf(call.target().payload())).get("event"))
        .toList();
  }

  @Test
  void aWaitingDependentIsOverdueOnlyAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    create(Duration.ofDays(1), 503);
    JobDraft dependent =
        JobSamples.draft("b", in(5))
            .with(JobSchema.TIMESTAMP, null)
            .with(JobSchema.AFTER, List.of("a"))
            .with(
                JobSchema.ON_FAILURE,
                new NotificationRule(
                    1, new NotificationDestination(ALARMS), Duration.ofMinutes(1)));
    simulation.ask(jobs -> jobs.create(dependent));
    simulation.advance(Duration.ofMinutes(10));
    assertEquals(List.of(), events());

    simulation.format = LogFormat.NEWEST;
    simulation.advance(Duration.ofMinutes(2));

    assertEquals(List.of("overdue"), events());
  }

  @Test
  void aSkippedDependentIsOverdueOnlyAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    create(Duration.ofMinutes(10), 400);
    JobDraft dependent =
        JobSamples.draft("b", in(5))
            .with(JobSchema.TIMESTAMP, null)
            .with(JobSchema.AFTER, List.of("a"))
            .with(
                JobSchema.ON_FAILURE,
                new NotificationRule(
                    1, new NotificationDestination(ALARMS + "b"), Duration.ofMinutes(1)));
    simulation.ask(jobs -> jobs.create(dependent));
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of("failed"), events());

    simulation.format = LogFormat.NEWEST;
    simulation.advance(Duration.ofMinutes(10));

    assertEquals(List.of("failed", "overdue"), events());
  }

  @Test
  @Tag("extended")
  void aNewLeaderDoesNotCountALongLeaseAsWaiting() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.request(
        "a",
        new JobValues()
            .set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofMinutes(30)))
            .set(JobSchema.ANCHOR, in(5))
            .set(JobSchema.WORK_TIMEOUT, Duration.ofHours(2))
            .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofHours(2)));
    workers.advance(10);
    GrantedLease lease = workers.take();
    simulation.advance(Duration.ofMinutes(70));
    workers.report(lease, LeaseFixture.HEARTBEAT);
    workers.report(lease, new LeaseReport.Release(Duration.ofHours(2), null));

    simulation.crash();
    simulation.advance(Duration.ofMinutes(55));
    assertNull(JobHealth.of(simulation.job("a")).reason());

    simulation.advance(Duration.ofMinutes(10));
    assertEquals(JobHealth.Reason.BLOCKED, JobHealth.of(simulation.job("a")).reason());
  }

  @Test
  void aCallThatFailsAfterACancellationDoesNotReportItsStreakAgain() {
    create(Duration.ofMinutes(1), 400);
    simulation.advance(Duration.ofSeconds(30));
    simulation.receiver =
        call -> new Response(call.job().isNotification() ? 200 : 400, Duration.ofSeconds(2));
    simulation.advance(Duration.between(simulation.now(), in(66)));

    simulation.ask(jobs -> jobs.cancel(new JobId("a"), "obsolete", Precondition.none()));
    simulation.advance(Duration.ofMinutes(3));

    assertEquals(2, simulation.job("a").streak().failures());
    assertEquals(List.of("failed"), events());
  }

  @Test
  void aFailureThatRelease13ReportedGetsItsRecovery() {
    simulation.format = LogFormat.VERSION_1_3;
    create(Duration.ofMinutes(10), 400);
    simulation.advance(Duration.ofMinutes(1));

    simulation.format = LogFormat.NEWEST;
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(3));
    simulation.advance(Duration.ofMinutes(10));

    assertEquals(List.of("failed", "recovered"), events());
    assertEquals(List.of(), simulation.store().reader().health().jobsWithIncidents("", 1));
  }

  @Test
  void aNewLeaderGivesAUrlNoSecondOverflowJob() {
    String down = ALARMS + "down";
    simulation.receiver =
        call -> new Response(call.job().isNotification() ? 503 : 400, Duration.ofMillis(3));
    createReporting("takes-first-id", 5, ALARMS);
    createReporting("takes-second-id", 20, down);
    createReporting("waits", 40, down);
    simulation.shortage = "the disk is full";
    simulation.advance(Duration.ofSeconds(45));
    simulation.receiver =
        call -> new Response(down.equals(call.target().url()) ? 503 : 200, Duration.ofMillis(3));
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of(down), urlsOfUnfinishedOverflowJobs());

    simulation.crash();
    simulation.advance(Duration.ofSeconds(30));

    assertEquals(List.of(down), urlsOfUnfinishedOverflowJobs());
  }

  private void createReporting(String id, int dueSeconds, String url) {
    simulation.ask(jobs ->
        jobs.create(
            JobSamples.draft(id, in(dueSeconds))
                .with(JobSchema.ON_FAILURE, new NotificationRule(url))));
  }

  private List<String> urlsOfUnfinishedOverflowJobs() {
    return Notification.overflowJobs(NamespaceName.DEFAULT).stream()
        .flatMap(id -> Stream.ofNullable(simulation.store().reader().job(id)))
        .filter(job -> !job.status().isFinal())
        .map(job -> String.valueOf(job.spec().target().url()))
        .toList();
  }

  @Test
  void anOlderRunRecoversAJobDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    create(Duration.ofMinutes(10), 400);
    simulation.advance(Duration.ofMinutes(11));
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(3));

    Job job = simulation.job("a");
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            job.id(), in(5), RedeliveryOptions.because(null), null));
    simulation.advance(Duration.ofMinutes(1));

    assertEquals(List.of("failed", "recovered"), events());
  }

  @Test
  @Tag("extended")
  void aDigestDeliversSeveralPagesOfIncidents() {
    simulation.receiver =
        call -> new Response(call.job().isNotification() ? 200 : 400, Duration.ofMillis(3));
    for (int i = 0; i < 120; i++) {
      JobDraft draft =
          JobSamples.draft("a" + i, Duration.ofDays(1), in(5), Bounds.NONE)
              .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS));
      simulation.ask(jobs -> jobs.create(draft));
    }
    simulation.advance(Duration.ofMinutes(2));

    assertEquals(11, events().size());
    var health = simulation.store().reader().health();
    assertEquals(
        120,
        health.jobsWithIncidents("", 999).stream()
            .filter(id -> health.incidents(id).getFirst().phase() == Incident.Phase.DELIVERED)
            .count());
  }

  @Test
  void aLateFindingIsIgnoredAfterASuccess() {
    create(Duration.ofMinutes(10), 200);
    simulation.advance(Duration.ofMinutes(1));
    Job job = simulation.job("a");
    Stall stall = new Stall(JobHealth.Reason.BLOCKED, job.nextDue(), "", true);

    simulation.apply(
        new IncidentCommand.ReportStalls(
            in(1), List.of(new IncidentCommand.Finding(job.number(), stall, in(1)))));

    assertTrue(JobHealth.of(simulation.job("a")).isHealthy());
  }

  @Test
  void aHealthyJobCostsNoMoreLogEntriesThanInRelease13() {
    assertEquals(logEntries(LogFormat.VERSION_1_3), logEntries(LogFormat.NEWEST));
  }

  private long logEntries(int format) {
    simulation.close();
    simulation = new Simulation(directory.resolve("format-" + format), 1);
    simulation.format = format;
    create(Duration.ofMinutes(1), 200);
    simulation.advance(Duration.ofMinutes(20));
    assertEquals(20, simulation.arrivals("a").size());
    return simulation.store().applied().index();
  }
}
