package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.ChildProgram;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledJob;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/// Starts, stops and redeploys instances of an application.
@Timeout(120)
class StarterLifecycleIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

  static class Reports {
    final List<Instant> runs = new CopyOnWriteArrayList<>();
    final CountDownLatch started = new CountDownLatch(1);
    volatile CountDownLatch finish = new CountDownLatch(0);

    @ScheduledJob(id = "report", fixedRate = "${rate:1h}")
    void report(JobContext job) throws InterruptedException {
      started.countDown();
      finish.await();
      runs.add(job.scheduledAt());
    }
  }

  /// Work on other threads that ignores interrupts.
  @EnableAsync
  static class Stubborn {
    static final Semaphore FINISH = new Semaphore(0);

    @Async
    @JobHandler("async")
    CompletableFuture<String> async() {
      FINISH.acquireUninterruptibly();
      return CompletableFuture.completedFuture("done");
    }

    @JobHandler("future")
    CompletableFuture<Void> future() {
      return CompletableFuture.runAsync(FINISH::acquireUninterruptibly, Thread::startVirtualThread);
    }
  }

  @AfterEach
  void stop() {
    instances.forEach(ConfigurableApplicationContext::close);
  }

  private ConfigurableApplicationContext start(String... properties) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    TestPropertyValues.of("scheduled-db.url=" + NODE.url(), "spring.application.name=shop")
        .and(properties)
        .applyTo(context);
    StarterSuite.addOutbox(context);
    context.register(Reports.class, Stubborn.class, ScheduledDbAutoConfiguration.class);
    context.refresh();
    instances.add(context);
    return context;
  }

  private ConfigurableApplicationContext deploy(String... properties) {
    ConfigurableApplicationContext context = start(properties);
    context.getBean(JobDeclarations.class).synchronize();
    return context;
  }

  private static Job report() {
    return NODE.client().jobs().get("report");
  }

  @Test
  void eachExecutionRunsOnOneInstance() {
    List<Reports> beans = Stream.generate(() -> deploy().getBean(Reports.class)).limit(3).toList();
    NODE.advance(Duration.ofHours(12));
    List<Instant> runs = beans.stream().flatMap(each -> each.runs.stream()).toList();
    assertEquals(12, runs.size());
    assertEquals(12, runs.stream().distinct().count());
  }

  @Test
  void aRestartChangesNothingAndANewScheduleKeepsThePause() {
    deploy().close();
    Job declared = report();
    NODE.advance(Duration.ofMinutes(20));
    deploy().close();
    assertEquals(declared, report());

    NODE.client().jobs().pause("report");
    deploy("rate=2h");
    assertEquals(JobStatus.PAUSED, report().status());
    assertEquals(Optional.of("PT2H"), report().json().string("interval"));
  }

  @Test
  void aNewInstanceReportsARemovedJobAndLeavesItToTheOldOne() throws Exception {
    Reports old = deploy().getBean(Reports.class);
    String health = HealthProbe.of(deploy("rate=-"));
    assertTrue(health.startsWith("UP") && health.contains("obsoleteJobs=[report]"), health);
    NODE.advance(Duration.ofHours(2));
    assertEquals(2, old.runs.size());
  }

  @Test
  void neverOverwritesSomebodyElsesJob() throws Exception {
    Job other = NODE.client().jobs().create(NewJob.in(Duration.ofDays(1)).id("report"));
    ConfigurableApplicationContext context = start();
    Await.LONG.untilValue(
        "health shows the conflict",
        () -> HealthProbe.of(context),
        it -> it.contains("did not declare it"));
    assertEquals(other.revision(), report().revision());
  }

  @Test
  void startsAndStopsWhileTheClusterIsUnreachable() throws Exception {
    String url = "scheduled-db.url=http://127.0.0.1:" + NodePlace.freePort();
    String health = HealthProbe.of(start(url));
    assertTrue(health.startsWith("UP") && health.contains("problems=[cluster: "), health);
    assertTrue(health.contains("jobsSynchronized=false"), health);
    assertTrue(HealthProbe.of(start(url, "scheduled-db.health.strict=true")).startsWith("DOWN"));
  }

  @Test
  void stoppingWaitsForARunningMethod() throws Exception {
    ConfigurableApplicationContext context = deploy();
    Reports reports = context.getBean(Reports.class);
    reports.finish = new CountDownLatch(1);
    NODE.client().jobs().trigger("report");
    reports.started.await();
    Thread closing = Thread.ofPlatform().start(context::close);
    Await.LONG.untilValue(
        "the context waits", () -> closing.getState(), it -> it == Thread.State.TIMED_WAITING);
    reports.finish.countDown();
    closing.join();
    assertEquals(
        Optional.of(Outcome.COMPLETED),
        NODE.client().jobs().executions("report").findFirst().orElseThrow().outcome());
  }

  @Test
  void healthShowsAbandonedWorkUntilItEnds() throws Exception {
    ConfigurableApplicationContext context = deploy("scheduled-db.worker.stop-timeout=100ms");
    for (String name : List.of("async", "future")) {
      NODE.client()
          .jobs()
          .create(
              NewJob.in(Duration.ZERO)
                  .id(name)
                  .queue("shop")
                  .handler(name)
                  .workTimeout(Duration.ofSeconds(1)));
    }
    Await.LONG.untilValue(
        "both are abandoned",
        () -> HealthProbe.of(context),
        it -> it.matches("UP.*abandonedHandlers=2.*job future: the handler future ignored.*"));
    Stubborn.FINISH.release(2);
    Await.LONG.untilValue(
        "both have ended", () -> HealthProbe.of(context), it -> it.contains("abandonedHandlers=0"));
  }

  @Test
  void logsAHandlerThatIsAbandonedWhileTheJvmShutsDown(@TempDir Path folder) throws Exception {
    NODE.client().jobs().create(NewJob.in(Duration.ZERO).queue("q").handler("hang"));
    try (ChildProgram program =
        ChildProgram.start(
            folder,
            ChildProgram.TEST_CLASS_PATH,
            HangingApplication.class.getName(),
            "--scheduled-db.url=" + NODE.url(),
            "--scheduled-db.queue=q",
            "--scheduled-db.worker.shutdown-timeout=0s",
            "--scheduled-db.worker.stop-timeout=200ms")) {
      program.awaitOutput("Stopping without the abandoned handler hang");
      program.awaitOutput("HangingApplication.hang(");
    }
  }

  /// The class path lacks the optional libraries, like that of a project with only the starter.
  @Test
  void runsTheQuickStart(@TempDir Path folder) throws Exception {
    String classPath =
        Stream.of(ChildProgram.TEST_CLASS_PATH.split(File.pathSeparator))
            .filter(each ->
                !Path.of(each)
                    .getFileName()
                    .toString()
                    .matches(
                        ".*(flyway|compose|testcontainers|jdbc|jpa|hibernate|-data-|-orm-|aspect|-tx-|-sql-|transaction|persistence|Hikari|actuator|health|micrometer-(core|jakarta|metrics)|boot-micrometer).*"))
            .collect(Collectors.joining(File.pathSeparator));
    try (ChildProgram program =
        ChildProgram.quickStart(
            folder,
            "sdks/spring.md",
            text -> text,
            classPath,
            "demo.Demo",
            "--scheduled-db.url=" + NODE.url())) {
      program.awaitOutput("Started Demo");
      Await.LONG.until(
          "the job exists", () -> NODE.client().jobs().find("demo.Demo.report").isPresent());
      NODE.advance(Duration.ofSeconds(5));
      program.awaitOutput("Sending the report");
    }
  }
}
