package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.Outcome.COMPLETED;
import static io.scheduleddb.api.job.Outcome.MISSED;
import static io.scheduleddb.api.job.Outcome.SKIPPED;
import static io.scheduleddb.api.job.Outcome.UNKNOWN;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a restore does with calls, schedules and dependents if it knows until when the old cluster
/// ran.
@Tag("extended")
class RanUntilTest extends RanUntilFixture {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private void create(String id, JobValues fields) {
    new LeaseFixture(cluster)
        .request(id, fields.set(JobSchema.WEBHOOK_URL, "http://receiver.test/"));
  }

  private static Command notifying(JobCommand.CreateJob create) {
    var rules = new JobNotifications(new NotificationRule("http://alerts.test/"), null);
    return create.with(create.spec().copy(it -> it.notifications = rules));
  }

  private static JobValues after(AfterOutcome outcome, String... predecessors) {
    return new JobValues()
        .set(JobSchema.AFTER, List.of(predecessors))
        .set(JobSchema.AFTER_OUTCOME, outcome);
  }

  @Test
  void onlyWhatWasDueByThenIsUnknownAndNobodyIsNotified() {

    cluster.apply(notifying(JobSamples.once("ran", in(130))));
    cluster.apply(JobSamples.once("unreached", in(131)));
    cluster.apply(notifying(JobSamples.atMostOnce("at-most-once", in(30))));
    create(
        "r",
        new JobValues()
            .set(JobSchema.CRON_EXPRESSION, "* * * * *")
            .set(JobSchema.PAUSE_AFTER_FAILURES, 1L));
    RestoreForecast forecast = restore(130, 150);

    assertEquals(3, forecast.group(Kind.UNKNOWN).count());
    assertEquals(1, forecast.group(Kind.AT_MOST_ONCE).count());
    assertEquals(List.of(new JobId("unreached")), forecast.group(Kind.ONE_TIME).examples());
    assertEquals(Streak.NONE, cluster.job("r").streak());
    assertFalse(JobHealth.needsAttention(cluster.job("r")));
    advance(70);
    assertEquals(List.of("unreached", "r"), called());
    expect("r", UNKNOWN, UNKNOWN, COMPLETED);

    redeliver();
    expect("ran", COMPLETED);
    expect("r", COMPLETED, COMPLETED, COMPLETED);
    expect("at-most-once", UNKNOWN);
  }

  @Test
  void everyPassedTimeCountsAndLaterOnesFollowTheMisfirePolicy() {
    cluster.apply(JobSamples.every("often", Duration.ofSeconds(1), in(0)));
    cluster.apply(
        JobSamples.every("twice", MINUTE, in(0), JobSamples.RECURRING, new Bounds(null, null, 2)));
    cluster.apply(
        JobSamples.create(
            "delay", new Schedule.FixedDelay(MINUTE), in(60), JobSamples.RECURRING, Bounds.NONE));
    assertEquals(2_103, restore(2_100, 2_200).group(Kind.UNKNOWN).count());

    long often = cluster.job("often").number();
    assertEquals(UNKNOWN, cluster.store().reader().outcome(often, in(2_100)));
    assertEquals(MISSED, cluster.store().reader().outcome(often, in(2_101)));
    assertEquals(JobStatus.COMPLETED, cluster.job("twice").status());
    assertEquals(in(2_260), cluster.job("delay").nextDue());
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 90})
  void aRetryAndTheJobsBehindItsKeyContinueIfItsBackoffEndsLater(int ranUntil) {
    cluster.receiver = _ -> new Response(503, Duration.ofMillis(3), MINUTE);
    for (int second : List.of(1, 2, 20)) {
      cluster.apply(
          JobSamples.in(
              new QueuePlacement(null, 5, "key"), JobSamples.once("j" + second, in(second))));
    }
    advance(5);
    restore(ranUntil, 100);
    assertEquals(ranUntil == 30 ? List.of("j1", "j2", "j20") : List.of(), called());
    redeliver();
    assertEquals(List.of("j1", "j2", "j20"), called());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBacklogIsUnknownAlthoughItIsTooOldByNowAndItsQueueKeepsWorking(boolean isFair) {
    cluster.receiver = _ -> new Response(200, Duration.ofSeconds(9));
    cluster.apply(
        new QueueCommand.PutQueue(
            new Queue("q", null, 1, 1, false, null)
                .copy(it -> it.order = new Queue.Order(isFair, false)),
            true));
    for (int i = 0; i < 6; i++) {
      create(
          "j" + i,
          new JobValues()
              .set(JobSchema.QUEUE, "q")
              .set(JobSchema.CONCURRENCY_KEY, "k" + i % 2)
              .set(JobSchema.MISFIRE_MAX_AGE, MINUTE));
    }
    advance(2);
    assertEquals(6, restore(100, 900).group(Kind.UNKNOWN).count());
    assertEquals(List.of(), called());
    redeliver();
    assertEquals(6, called().size());
  }

  @Test
  void aBackfillIsUnknown() {
    cluster.receiver = _ -> new Response(200, Duration.ofSeconds(9));
    cluster.apply(JobSamples.every("r", MINUTE, in(0)));
    cluster.apply(
        new ManualRunCommand.BackfillJob(
            new JobId("r"), List.of(in(-180), in(-120), in(-60)), null, true, null, false));
    advance(2);
    restore(40, 50);
    expect("r", UNKNOWN, UNKNOWN, UNKNOWN);
    assertEquals(in(60), cluster.job("r").nextDue());
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "queue", "cluster"})
  void pausedWorkRunsAfterItsResume(String paused) {
    JobId id = new JobId("a");

    cluster.apply(JobSamples.in(new QueuePlacement("q", 5, null), JobSamples.once("a", in(2))));
    cluster.apply(
        switch (paused) {
          case "job" -> new PauseCommand.PauseJob(id, null, List.of());
          case "queue" -> new QueueCommand.PauseQueue("q", true, null);
          default -> new PauseCommand.PauseDeliveries(null, null);
        });
    advance(5);
    restore(60, 70);
    expect("a");
    cluster.apply(new PauseCommand.EndPause(id, null, null, null));
    cluster.apply(new QueueCommand.PauseQueue("q", false, null));
    cluster.apply(new PauseCommand.ResumeDeliveries());
    advance(2);
    expect("a", COMPLETED);
  }

  @Test
  void aTimedPauseEndsAsItDidInTheOldCluster() {
    cluster.apply(JobSamples.every("r", MINUTE, in(0), JobSamples.RECURRING, Bounds.NONE));
    cluster.apply(JobSamples.once("once", in(30)));
    for (String id : List.of("r", "once")) {
      cluster.apply(
          new PauseCommand.PauseJob(new JobId(id), null, List.of(), new Pause(in(130), null)));
    }
    restore(200, 245);
    expect("r", MISSED, UNKNOWN, UNKNOWN, COMPLETED);
    expect("once", UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void dependentsAreSkippedUntilARedeliveryDecidesThemInOrder(boolean isRecurring) {
    cluster.apply(
        isRecurring ? JobSamples.every("root", MINUTE, in(0)) : JobSamples.once("root", in(60)));
    create("next", after(AfterOutcome.COMPLETED, "root"));
    create("alert", after(AfterOutcome.FAILED, "root"));
    create("upstream", after(AfterOutcome.UPSTREAM_FAILED, "next"));
    create("cleanup", after(AfterOutcome.ANY, "next", "alert"));
    create(
        "charge",
        after(AfterOutcome.COMPLETED, "next")
            .set(JobSchema.DELIVERY, Policies.Guarantee.AT_MOST_ONCE));
    assertEquals(5, restore(70, 80).group(Kind.SKIPPED).count());
    assertEquals(List.of(), called());
    expect("cleanup", SKIPPED);

    redeliver();
    assertEquals(List.of("root", "next", "cleanup"), called());
    expect("alert", SKIPPED);
    expect("charge", UNKNOWN);
  }

  @Test
  void aRunContinuesFromTheDependentThatWasOpen() {
    cluster.apply(JobSamples.every("root", MINUTE, in(0)));
    create(
        "slow", after(AfterOutcome.COMPLETED, "root").set(JobSchema.DELAY, Duration.ofSeconds(5)));
    create(
        "later",
        after(AfterOutcome.COMPLETED, "root").set(JobSchema.DELAY, Duration.ofSeconds(15)));
    create("join", after(AfterOutcome.ANY, "root", "slow", "later"));
    advance(62);
    restore(70, 80);
    assertEquals(List.of("later"), called());
    redeliver();
    assertEquals(List.of("later", "slow", "join"), called());
  }

  @Test
  void dependentsThatAnOutcomeHadNotReachedYetAreUnknown() {
    cluster.apply(JobSamples.once("root", in(60)));
    IntStream.range(0, 140).forEach(i -> create("d" + i, after(AfterOutcome.ANY, "root")));
    cluster.post(new JobCommand.CancelJob(new JobId("root"), null, List.of(), List.of()));
    cluster.applyLog();
    assertTrue(cluster.store().reader().dependencies().firstSignal() != null);
    assertEquals(140, restore(70, 80).group(Kind.UNKNOWN).count());
  }

  @Test
  void aPendingNotificationIsStillSent() {

    cluster.receiver =
        call -> new Response(call.job().isNotification() ? 503 : 400, Duration.ofMillis(3));
    cluster.apply(notifying(JobSamples.once("broken", in(1))));
    advance(20);
    restore(200, 210);
    assertEquals(
        List.of(true),
        cluster.deliveries().stream().map(call -> call.job().isNotification()).toList());
  }
}
