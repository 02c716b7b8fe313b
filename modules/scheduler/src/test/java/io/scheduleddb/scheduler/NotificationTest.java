package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The notifications for jobs that fail, are missed or recover.
class NotificationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String ALARMS = "http://alarms.test/";
  private static final String DONE = "http://done.test/";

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

  /// Responds with 500 to job calls that match `broken`. Notifications always succeed.
  private void failWhile(Predicate<CallSender.Delivery> broken) {
    simulation.receiver =
        call ->
            new Response(
                !isNotification(call) && broken.test(call) ? 500 : 200, Duration.ofMillis(3));
  }

  private static boolean isNotification(CallSender.Delivery call) {
    return call.target().url().equals(ALARMS) || call.target().url().equals(DONE);
  }

  private static JobDraft everyMinute(String id) {
    return JobSamples.draft(id, MINUTE, in(0), Bounds.NONE).with(JobSchema.MAX_ATTEMPTS, 1L);
  }

  private void create(JobDraft draft) {
    simulation.ask(jobs -> jobs.create(draft));
  }

  /// Returns the notifications so far: event, job and number of consecutive failures.
  private List<String> notifications() {
    return simulation.deliveries().stream()
        .filter(NotificationTest::isNotification)
        .map(this::words)
        .toList();
  }

  private String words(CallSender.Delivery call) {
    String body = String.valueOf(call.target().payload());
    return member("event", body)
        + " "
        + member("job_id", body)
        + " "
        + member("consecutive_failures", body);
  }

  private static String member(String name, String json) {
    String rest = json.replaceFirst(".*?\"" + name + "\":\"?", "");
    return rest.equals(json) ? "-" : rest.replaceFirst("[\",}].*", "");
  }

  @Test
  void aFailureAndTheRecoveryAreEachReportedOnce() {
    failWhile(_ -> simulation.now().isBefore(in(190)));
    create(everyMinute("report").with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    simulation.advance(Duration.ofSeconds(200));
    assertEquals(List.of("failed report 1"), notifications());
    assertEquals(new Streak(Outcome.FAILED, 3, true), simulation.job("report").streak());
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of("failed report 1", "recovered report 3"), notifications());
    assertEquals(new Streak(Outcome.COMPLETED, 0, false), simulation.job("report").streak());
  }

  /// A deposed leader's command, or a second copy of a command, can be logged at any time.
  @Test
  void aCommandIsStaleOnceAnotherHasSentSomeOfItsNotifications() {
    failWhile(_ -> true);
    for (int i = 0; i < 13; i++) {
      create(
          JobSamples.draft("job-" + i, in(5))
              .with(JobSchema.MAX_ATTEMPTS, 1L)
              .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    }
    simulation.advance(Duration.ofSeconds(10));
    NotificationStore.Reader store = simulation.store().reader().notifications();
    List<Notification> held = store.notifications(store.recipients(1).getFirst(), 10);
    Notification.Place first = held.getFirst().place();
    Notification.Place last = held.getLast().place();
    assertEquals(
        new Reply.Done(),
        simulation.apply(
            new NotificationCommand.SendNotifications(first, first, List.of(), false)));
    assertEquals(
        new Reply.Stale(),
        simulation.apply(new NotificationCommand.SendNotifications(first, last, List.of(), false)));
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(12, Set.copyOf(notifications()).size());
  }

  @Test
  void aNotificationIsACloudEventWithAReadableSummary() {
    failWhile(_ -> true);
    create(everyMinute("report").with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    simulation.advance(Duration.ofSeconds(70));
    CallSender.Delivery call = simulation.deliveries().getLast();
    Map<String, String> headers = new java.util.HashMap<>();
    call.target().headers().forEach(header -> headers.put(header.name(), header.value()));
    assertEquals("io.scheduleddb.job.failed", headers.get("ce-type"));
    assertEquals("report", headers.get("ce-subject"));
    assertEquals(call.job().value(), headers.get("ce-id"));
    String body = String.valueOf(call.target().payload());
    assertTrue(body.startsWith("{\"text\":\"report failed: "), body);
    assertEquals("500", member("http_status", body));
    assertEquals(
        1,
        simulation
            .store()
            .reader()
            .jobs(new JobFilter(Set.of(), null, Map.of("notice_of", "report")), 0, 9)
            .size());
  }

  @Test
  void aRuleCanRequireSeveralFailures() {
    failWhile(_ -> simulation.now().isBefore(in(250)));
    create(everyMinute("a").with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS, 3)));
    create(everyMinute("b").with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS, 9)));
    simulation.advance(Duration.ofMinutes(10));
    assertEquals(List.of("failed a 3", "recovered a 4"), notifications());
  }

  @Test
  void aRuleAddedLaterGetsTheCurrentState() {
    failWhile(_ -> simulation.now().isBefore(in(330)));
    create(everyMinute("a"));
    simulation.advance(Duration.ofSeconds(200));
    assertEquals(List.of(), notifications());
    JobDraft telling = everyMinute("a").with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS));
    simulation.ask(jobs -> jobs.replace(telling, Precondition.none()));
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of("failed a 3", "recovered a 5"), notifications());
  }

  @Test
  void theMostSpecificRuleApplies() {
    failWhile(_ -> true);
    JobNotifications ofQueue = new JobNotifications(new NotificationRule(ALARMS, 2), null);
    simulation.askServices(services ->
        services.queues().put(Queue.unlimited("q").copy(it -> it.notifications = ofQueue), null));
    simulation.apply(
        new NotificationCommand.SetDefaultNotifications(
            new JobNotifications(new NotificationRule(DONE), null)));
    create(JobSamples.draft("alone", in(5)).with(JobSchema.MAX_ATTEMPTS, 1L));
    create(everyMinute("queued").with(JobSchema.QUEUE, "q"));
    create(
        everyMinute("silent")
            .with(JobSchema.QUEUE, "q")
            .with(JobSchema.ON_FAILURE, new NotificationRule(NotificationRule.NOBODY)));
    create(
        everyMinute("patient")
            .with(JobSchema.QUEUE, "q")
            .with(JobSchema.ON_FAILURE, new NotificationRule(null, 3)));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(List.of("failed alone 1"), notifications());
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of("failed alone 1", "failed queued 2", "failed patient 3"), notifications());
  }

  @Test
  void aNamespaceDoesNotSeeTheDefaultUrl() {
    failWhile(_ -> true);
    simulation.apply(
        new NotificationCommand.SetDefaultNotifications(
            new JobNotifications(new NotificationRule(DONE), null)));
    NamespaceName team = new NamespaceName("team");
    simulation.askServices(services -> services.namespaces().put(team, Quota.NONE));
    Map.of("team/inherits", new NotificationRule(null, 2), "team/own", new NotificationRule(ALARMS))
        .forEach((id, rule) ->
            create(
                JobSamples.draft(id, in(5))
                    .with(JobSchema.MAX_ATTEMPTS, 1L)
                    .with(JobSchema.ON_FAILURE, rule)));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(
        Map.of(DONE, NamespaceName.DEFAULT, ALARMS, team),
        simulation.deliveries().stream()
            .filter(NotificationTest::isNotification)
            .collect(
                Collectors.toMap(call -> call.target().url(), call -> call.job().namespace())));
  }

  @Test
  void eachSuccessIsReported() {
    create(everyMinute("a").with(JobSchema.ON_SUCCESS, new NotificationRule(DONE)));
    simulation.advance(Duration.ofSeconds(190));
    assertEquals(List.of("completed a -", "completed a -", "completed a -"), notifications());
  }

  @Test
  void aMissedExecutionIsReported() {
    create(
        everyMinute("skips")
            .with(JobSchema.MISFIRE_POLICY, Misfire.SKIP)
            .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    create(
        everyMinute("catches-up")
            .with(JobSchema.MISFIRE_POLICY, Misfire.FIRE_LAST)
            .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    simulation.sleep(Duration.ofMinutes(30));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(List.of("missed skips 1"), notifications());
  }

  @Test
  void aJobThatKeepsFailingIsPausedAndReported() {
    failWhile(_ -> true);
    create(
        everyMinute("a")
            .with(JobSchema.PAUSE_AFTER_FAILURES, 3L)
            .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    simulation.advance(Duration.ofMinutes(10));
    assertEquals(List.of("failed a 1", "paused a 3"), notifications());
    assertEquals(JobStatus.PAUSED, simulation.job("a").status());
    assertEquals("3 or more executions in a row have failed", simulation.job("a").reason());
    assertEquals(3, simulation.arrivals("a").size());
    simulation.resume("a");
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(4, simulation.arrivals("a").size(), "one more failure, and it is paused again");
  }

  /// The job's overlap policy replaces an execution whose call hangs.
  @Test
  void anExecutionThatIsReplacedIsNoFailure() {
    failWhile(_ -> true);
    create(
        everyMinute("a")
            .with(JobSchema.PAUSE_AFTER_FAILURES, 2L)
            .with(JobSchema.TIMEOUT, Duration.ofMinutes(10))
            .with(JobSchema.OVERLAP_POLICY, Overlap.REPLACE));
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(JobStatus.PAUSED, simulation.job("a").status());
    simulation.receiver = _ -> null;
    simulation.apply(new PauseCommand.EndPause(new JobId("a"), null, Misfire.SKIP, null));
    simulation.advance(Duration.ofMinutes(5));
    assertTrue(simulation.outcomes("a").contains(Outcome.CANCELLED));
    assertEquals(JobStatus.PENDING, simulation.job("a").status());
  }

  @Test
  void simultaneousFailuresAreRateLimited() {
    failWhile(_ -> true);
    for (int i = 0; i < 250; i++) {
      create(
          JobSamples.draft("job-" + i, in(5))
              .with(JobSchema.MAX_ATTEMPTS, 1L)
              .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    }
    simulation.advance(Duration.ofSeconds(50));
    assertEquals(10, notifications().size());
    simulation.advance(Duration.ofMinutes(10));
    assertEquals(11, notifications().size());
    String last = String.valueOf(simulation.deliveries().getLast().target().payload());
    assertEquals("digest", member("event", last));
    assertEquals("240", member("count", last));
    assertEquals(List.of(), simulation.store().reader().notifications().recipients(1));
  }

  @Test
  @Tag("extended")
  void aCrashLosesNoNotificationAndNotificationsCauseNoNotifications() {
    simulation.receiver = _ -> new Response(500, Duration.ofMillis(3));
    create(
        JobSamples.draft("a", in(5))
            .with(JobSchema.MAX_ATTEMPTS, 1L)
            .with(JobSchema.ON_FAILURE, new NotificationRule(ALARMS)));
    while (simulation.store().reader().notifications().recipients(1).isEmpty()) {
      simulation.sleep(Duration.ofMillis(10));
      simulation.scheduler().step(simulation.now());
      simulation.advance(Duration.ZERO);
      if (simulation.now().isAfter(in(60))) {
        break;
      }
    }
    simulation.crash();
    simulation.advance(Duration.ofHours(4));
    assertTrue(notifications().size() > 5, "tried again: " + notifications());
    assertEquals(1, Set.copyOf(notifications()).size());
    assertNull(simulation.job("a").streak().last(), "a one-time job tells it by its status");
  }
}
