package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.notification.NotificationJobFactory;
import io.scheduleddb.scheduler.notification.NotificationOrigin;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import io.scheduleddb.testkit.simulation.SimulatedCipher;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Notifications to an alerting service, and the inheritance of destinations that have options.
@Tag("extended")
class AlertNotificationTest {
  private static final String URL = "http://pagerduty.test/v2/enqueue";
  private static final NamespaceName TEAM = new NamespaceName("team");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.cipher = new SimulatedCipher();
    simulation.crash();
    simulation.advance(Duration.ofSeconds(1));
    failUntil(90, 0);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void failUntil(int jobsSecond, int serviceSecond) {
    simulation.receiver =
        call -> {
          int until = call.target().url().equals(URL) ? serviceSecond : jobsSecond;
          return new Response(
              simulation.now().isBefore(in(until)) ? 500 : 202, Duration.ofMillis(3));
        };
  }

  private static NotificationRule pagerDuty(String key) {
    return new NotificationRule(
        1, new NotificationDestination(URL, NotificationFormat.PAGERDUTY, List.of(), key));
  }

  private static JobDraft everyMinute(String id) {
    return JobSamples.draft(id, Duration.ofMinutes(1), in(0), Bounds.NONE)
        .with(JobSchema.MAX_ATTEMPTS, 1L);
  }

  private void create(JobDraft draft) {
    simulation.ask(jobs -> jobs.create(draft));
  }

  /// Sets the rule while the calls are in flight, because the leader periodically restores its own
  /// settings.
  private void failOnceWithClusterRule(NotificationRule rule) {
    simulation.advance(Duration.between(simulation.now(), in(60).plusMillis(1)));
    simulation.apply(
        new NotificationCommand.SetDefaultNotifications(new JobNotifications(rule, null)));
    simulation.advance(Duration.ofSeconds(10));
  }

  private List<Delivery> calls() {
    return simulation.deliveries().stream()
        .filter(call -> call.target().url().equals(URL))
        .toList();
  }

  private static String member(Delivery call, String name) {
    return String.valueOf(Json.object(String.valueOf(call.target().payload())).get(name));
  }

  private List<String> sent(String name) {
    return calls().stream().map(call -> member(call, name)).toList();
  }

  private Map<String, String> routingKeysByJob() {
    return calls().stream()
        .collect(
            Collectors.toMap(
                call -> member(call, "dedup_key").split(":", 3)[2],
                call -> member(call, "routing_key")));
  }

  @Test
  void theRecoveryResolvesTheAlertAndTheRoutingKeyIsNeverStored() {
    simulation.askServices(services -> services.secrets().put("pd", "the-routing-key", null));
    create(everyMinute("a").with(JobSchema.ON_FAILURE, pagerDuty("{secret:pd}")));
    simulation.advance(Duration.ofMinutes(3));
    assertEquals(List.of("trigger", "resolve"), sent("event_action"));
    assertEquals(1, Set.copyOf(sent("dedup_key")).size());
    assertEquals(List.of("the-routing-key", "the-routing-key"), sent("routing_key"));
    Delivery call = calls().getFirst();
    assertFalse(call.target().headers().toString().contains("the-routing-key"));
    assertFalse(simulation.job(call.job().value()).toString().contains("the-routing-key"));
  }

  @Test
  void theRecoveryWaitsForAFailureThatIsBeingRetried() {
    failUntil(90, 300);
    create(everyMinute("a").with(JobSchema.ON_FAILURE, pagerDuty("key")));
    simulation.advance(Duration.ofMinutes(30));
    List<String> actions = sent("event_action");
    assertEquals(actions.size() - 1, actions.indexOf("resolve"), actions::toString);
  }

  @Test
  void everyRecurringJobGetsItsOwnAlertAndRecovery() {
    for (int i = 0; i < 25; i++) {
      create(everyMinute("job-" + i).with(JobSchema.ON_FAILURE, pagerDuty("key")));
    }
    simulation.advance(Duration.ofSeconds(130));
    assertEquals(25, Set.copyOf(sent("dedup_key")).size());
    assertEquals(25, sent("event_action").stream().filter("resolve"::equals).count());
  }

  @Test
  void atAQuotaEveryRecurringJobStillGetsItsOwnAlertAndRecovery() {
    createAtQuota(25);
    simulation.advance(Duration.ofSeconds(180));
    assertEquals(25, Set.copyOf(sent("dedup_key")).size());
    assertEquals(25, sent("event_action").stream().filter("resolve"::equals).count());
  }

  @Test
  void atAQuotaNoAlertIsMergedHoweverManyAreHeld() {
    failUntil(90, 125);
    createAtQuota(110);

    simulation.advance(Duration.ofMinutes(15));

    assertEquals(110, sent("event_action").stream().filter("resolve"::equals).count());
  }

  @Test
  void duringARollingUpgradeTooManyHeldAlertsOpenOneAlertThatCountsThem() {
    simulation.format = LogFormat.VERSION_1_3;
    failUntil(90, 125);
    createAtQuota(60);
    simulation.advance(Duration.ofMinutes(10));
    assertEquals(1, sent("dedup_key").stream().filter(key -> key.contains(":digest:")).count());
    // Of 120 alerts, one is being retried, and the others are merged.
    assertTrue(sent("payload").getLast().contains("count=119"), sent("payload")::getLast);
  }

  @Test
  void alertsStayInOrderWhenAQuotaBeginsAndEnds() {
    String slow = "http://slow.test/";
    simulation.receiver =
        call -> {
          boolean fails =
              call.target().url().equals(URL)
                  ? simulation.now().isBefore(in(900))
                  : call.target().url().equals(slow)
                      ? simulation.now().isBefore(in(185))
                      : call.due().equals(in(60)) || call.due().equals(in(180));
          return new Response(fails ? 500 : 202, Duration.ofMillis(3));
        };
    create(everyMinute("a").with(JobSchema.ON_FAILURE, pagerDuty("key")));
    // This keeps the first overflow job busy during the first recovery and the second failure.
    create(JobSamples.draft("b", in(80)).with(JobSchema.ON_SUCCESS, new NotificationRule(slow)));
    simulation.advance(Duration.ofSeconds(70));
    simulation.shortage = "the disk is full";
    simulation.advance(Duration.ofMinutes(10));
    simulation.shortage = null;
    simulation.advance(Duration.ofMinutes(30));
    List<String> actions = sent("event_action");
    assertEquals(actions.size() - 1, actions.indexOf("resolve"), actions::toString);
  }

  @Test
  void atALimitADestinationThatIsDownDelaysNoOther() {
    String down = "http://alertmanager.test/";
    var to = new NotificationDestination(down, NotificationFormat.ALERTMANAGER, List.of(), null);
    failUntil(Integer.MAX_VALUE, 0);
    for (int i = 0; i < 3; i++) {
      create(
          daily("down-" + i, 10 + 3 * i).with(JobSchema.ON_FAILURE, new NotificationRule(1, to)));
      create(daily("up-" + i, 20).with(JobSchema.ON_FAILURE, pagerDuty("key")));
    }
    simulation.shortage = "the disk is full";
    simulation.advance(Duration.ofSeconds(30));
    List<String> urls =
        simulation.deliveries().stream()
            .filter(call -> call.job().isNotification() && call.attempt() == 1)
            .map(call -> call.target().url())
            .toList();
    assertEquals(List.of(down, URL, URL, URL), urls);
  }

  private static JobDraft daily(String id, int firstSecond) {
    return JobSamples.draft(id, Duration.ofDays(1), in(firstSecond), Bounds.NONE)
        .with(JobSchema.MAX_ATTEMPTS, 1L);
  }

  private void createAtQuota(int jobs) {
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, new Quota(jobs, null, null, 0)));
    for (int i = 0; i < jobs; i++) {
      create(everyMinute("team/job-" + i).with(JobSchema.ON_FAILURE, pagerDuty("key")));
    }
  }

  @Test
  void aClockThatIsSetBackDoesNotPutTheRecoveryFirst() {
    create(everyMinute("a").with(JobSchema.ON_FAILURE, pagerDuty("key")));
    NotificationJobFactory jobs =
        new NotificationJobFactory(
            simulation.store().reader(),
            new JobLocks(),
            new WorkerPolls(),
            NotificationOrigin.of(SchedulerOptions.Notifications.NONE),
            null);
    String url = String.valueOf(pagerDuty("key").destination().text());
    Notification failure =
        new Notification(
            new Notification.Place(url, false, 5, 1, in(0)),
            Notification.Kind.FAILED,
            Outcome.FAILED,
            1,
            in(1));
    Notification recovery =
        new Notification(
            new Notification.Place(url, false, 6, 1, in(2)),
            Notification.Kind.RECOVERED,
            Outcome.COMPLETED,
            1,
            in(3));
    assertTrue(
        jobs.create(failure, in(5)).firstDue().isBefore(jobs.create(recovery, in(4)).firstDue()));
  }

  @Test
  void theFailuresOfOneTimeJobsAreStillRateLimited() {
    for (int i = 0; i < 25; i++) {
      create(
          JobSamples.draft("job-" + i, in(5))
              .with(JobSchema.MAX_ATTEMPTS, 1L)
              .with(JobSchema.ON_FAILURE, pagerDuty("key")));
    }
    simulation.advance(Duration.ofMinutes(3));
    assertEquals(11, calls().size());
    assertEquals("digest", sent("dedup_key").getLast().split(":", 3)[1]);
  }

  @Test
  void aTeamsRuleUsesItsOwnSecretEvenIfItEqualsTheClustersRule() {
    NotificationRule rule = pagerDuty("{secret:pd}");
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, Quota.NONE));
    simulation.askServices(services -> services.secrets().put("pd", "of-operators", null));
    simulation.askServices(services -> services.secrets().put("team/pd", "of-team", null));
    create(everyMinute("team/own").with(JobSchema.ON_FAILURE, rule));
    create(everyMinute("team/inherits").with(JobSchema.ON_FAILURE, new NotificationRule(null, 1)));
    failOnceWithClusterRule(rule);
    assertEquals(
        Map.of("team/own", "of-team", "team/inherits", "of-operators"), routingKeysByJob());
  }

  @Test
  void aNamespacesRuleAppliesBetweenTheQueuesAndTheClusters() {
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            TEAM, Quota.NONE, new JobNotifications(pagerDuty("team"), null)));
    JobNotifications ofQueue = new JobNotifications(pagerDuty("queue"), null);
    simulation.apply(
        new QueueCommand.PutQueue(
            Queue.unlimited("team/q").copy(it -> it.notifications = ofQueue), false));
    create(everyMinute("a"));
    create(everyMinute("team/b"));
    create(everyMinute("team/c").with(JobSchema.QUEUE, "team/q"));
    failOnceWithClusterRule(pagerDuty("cluster"));
    assertEquals(Map.of("a", "cluster", "team/b", "team", "team/c", "queue"), routingKeysByJob());
  }

  @Test
  void aRecoveryHasEndedEvenForAnAlertmanagerWhoseClockIsBehind() {
    var to = new NotificationDestination(URL, NotificationFormat.ALERTMANAGER, List.of(), null);
    create(everyMinute("a").with(JobSchema.ON_FAILURE, new NotificationRule(1, to)));
    simulation.advance(Duration.ofSeconds(130));
    String endsAt =
        String.valueOf(calls().getLast().target().payload())
            .replaceFirst(".*endsAt\":\"([^\"]+).*", "$1");
    assertTrue(Instant.parse(endsAt).isBefore(in(120).minusSeconds(60)), endsAt);
  }
}
