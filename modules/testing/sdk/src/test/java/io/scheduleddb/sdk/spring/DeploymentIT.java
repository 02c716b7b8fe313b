package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledJob;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/// Runs versions of an application side by side. Only their background threads store the jobs.
@Timeout(120)
class DeploymentIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private static final String OLD = "0 0 2 * * *";
  private static final String NEW = "0 0 5 * * *";

  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
  private final Jobs jobs = NODE.client().jobs();

  static class Reports {
    final List<Instant> runs = new CopyOnWriteArrayList<>();

    @ScheduledJob(id = "${report.id:report}", cron = "${cron}", zone = "Europe/London")
    void report(JobContext job) {
      runs.add(job.scheduledAt());
    }

    /// Only one instance declares this job, and it comes last in each of its rounds.
    @ScheduledJob(id = "${witness}", cron = "@yearly", workTimeout = "${number}h")
    void witness() {}

    @ScheduledJob(id = "other", cron = "${other.cron:-}")
    void other() {}
  }

  @AfterEach
  void stop() {
    instances.forEach(ConfigurableApplicationContext::close);
  }

  private ConfigurableApplicationContext deploy(String cron, String... properties)
      throws Exception {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    instances.add(context);
    TestPropertyValues.of(
            "scheduled-db.url=" + NODE.url(),
            "scheduled-db.queue=shop",
            "scheduled-db.worker.sync-interval=100ms",
            "number=" + instances.size(),
            "witness=witness-${number}",
            "cron=" + cron)
        .and(properties)
        .applyTo(context);
    StarterSuite.addOutbox(context);
    context.register(Reports.class, ScheduledDbAutoConfiguration.class);
    context.refresh();
    String witness = context.getEnvironment().getProperty("witness");
    Await.LONG.until(
        "the instance has started",
        () ->
            jobs.find(witness).isPresent()
                && NODE.client().queues().get("shop").json().toString().contains(witness));
    return context;
  }

  /// Waits for three rounds, each of which restores a deleted job.
  private void awaitRounds(ConfigurableApplicationContext instance) throws Exception {
    String witness = instance.getEnvironment().getProperty("witness");
    for (int i = 0; i < 3; i++) {
      jobs.delete(witness);
      Await.LONG.until("the deleted job is back", () -> jobs.find(witness).isPresent());
    }
  }

  private Job report() {
    return jobs.get("report");
  }

  private void awaitCron(String cron) throws Exception {
    Await.LONG.untilEquals("the schedule", cron, () -> report().json().value("cron_expression"));
  }

  private void awaitStatus(JobStatus status) throws Exception {
    Await.LONG.untilEquals("the status", status, () -> report().status());
  }

  private static void awaitHealth(ConfigurableApplicationContext instance, String text)
      throws Exception {
    Await.LONG.untilValue(
        "health has " + text,
        () -> HealthProbe.of(instance),
        it -> it.startsWith("UP") && it.contains(text));
  }

  @Test
  void anOldInstanceThatRestartsOrHasARejectedJobLeavesTheNewSchedule() throws Exception {
    jobs.create(NewJob.manual().id("other"));
    ConfigurableApplicationContext old = deploy(OLD, "other.cron=@daily");
    deploy(NEW);
    awaitCron(NEW);
    long revision = report().revision();
    ConfigurableApplicationContext restarted = deploy(OLD);
    awaitRounds(old);
    awaitRounds(restarted);
    assertEquals(revision, report().revision());
    awaitHealth(restarted, "jobsSynchronized=false, jobWarnings={report=keeps");
  }

  @Test
  void aRollbackRestoresTheScheduleAndKeepsAnOperatorsPause() throws Exception {
    ConfigurableApplicationContext old = deploy(OLD);
    jobs.pause("report");
    ConfigurableApplicationContext canary = deploy(NEW);
    awaitCron(NEW);
    canary.close();
    awaitCron(OLD);
    awaitHealth(old, "jobsSynchronized=true");
    long revision = report().revision();
    awaitRounds(deploy(NEW));
    assertEquals(revision, report().revision(), "a version that keeps restarting takes no turns");
    old.close();
    awaitCron(NEW);
    assertEquals(JobStatus.PAUSED, report().status());
  }

  @Test
  void takesOverFromAnInstanceOfRelease11ThatHasCrashed() throws Exception {
    ConfigurableApplicationContext current = deploy(NEW);
    try (Worker _ = NODE.startWorker(NODE.client().worker("shop").handle("report", _ -> {}))) {
      jobs.replace("report", storedByRelease11());
      awaitRounds(current);
      assertEquals(OLD, report().json().value("cron_expression"));
    }
    NODE.advance(Duration.ofSeconds(61));
    awaitCron(NEW);
  }

  private static NewJob storedByRelease11() {
    return NewJob.cron(OLD, ZoneId.of("Europe/London"))
        .set("cron_dialect", "spring")
        .id("report")
        .queue("shop")
        .handler("report")
        .label("spring-application", "shop")
        .label("spring-declaration", "f2e5a114f8cf1950ac58befe48971aec");
  }

  @Test
  void upgradingTheStarterKeepsAnOperatorsChanges() throws Exception {
    NewJob storedByRelease15 =
        storedByRelease11()
            .set("dst_overlap", "twice")
            .label("spring-declaration", "9b3a88c3a095a9b1a1360b4621880eaa");
    jobs.create(storedByRelease15.description("edited"));
    awaitHealth(deploy(OLD), "jobsSynchronized=true");
    assertEquals("once", report().json().value("dst_overlap"));
    assertEquals("edited", report().json().value("description"));
  }

  @Test
  void aDisabledJobRunsNoStaleExecutionWhenItIsEnabledAgain() throws Exception {
    ConfigurableApplicationContext old = deploy(OLD);
    ConfigurableApplicationContext early = deploy("-");
    awaitRounds(early);
    assertEquals(JobStatus.PENDING, report().status());
    early.close();
    old.close();
    NODE.advance(Duration.ofHours(12));

    ConfigurableApplicationContext disabled = deploy("0 0 5 31 2 ?");
    awaitStatus(JobStatus.PAUSED);
    awaitRounds(disabled);
    disabled.close();
    NODE.advance(Duration.ofDays(2));
    ConfigurableApplicationContext enabled = deploy(OLD);
    awaitStatus(JobStatus.PENDING);
    NODE.advance(Duration.ofDays(1));
    assertEquals(
        List.of(Instant.parse("2027-03-04T02:00:00Z")), enabled.getBean(Reports.class).runs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void enablingAMethodKeepsAnOperatorsPause(boolean isPausedFirst) throws Exception {
    deploy(OLD).close();
    if (isPausedFirst) {
      jobs.pause("report");
    }
    awaitRounds(deploy("-"));
    awaitStatus(JobStatus.PAUSED);
    if (!isPausedFirst) {
      jobs.pause("report");
    }
    awaitRounds(deploy(NEW));
    assertEquals(JobStatus.PAUSED, report().status());
  }

  @Test
  void healthFollowsRenamedDeletedAndCancelledJobs() throws Exception {
    ConfigurableApplicationContext old = deploy(OLD);
    ConfigurableApplicationContext renamed = deploy(OLD, "report.id=renamed");
    awaitHealth(renamed, "same attributes as \"report\"");
    old.close();
    awaitHealth(renamed, "obsoleteJobs=[report, witness-1]");
    jobs.delete("report");
    awaitHealth(renamed, "obsoleteJobs=[witness-1]");
    jobs.cancel("renamed");
    awaitHealth(renamed, "renamed=was cancelled");
  }
}
