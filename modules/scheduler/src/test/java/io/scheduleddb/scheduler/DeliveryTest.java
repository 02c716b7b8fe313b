package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.ErrorType.CANCELLED;
import static io.scheduleddb.api.job.ErrorType.CONNECTION_ERROR;
import static io.scheduleddb.api.job.ErrorType.DNS_ERROR;
import static io.scheduleddb.api.job.ErrorType.TIMEOUT;
import static io.scheduleddb.api.job.ErrorType.TLS_ERROR;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life cycle of executions, as observed by receivers and in the history.
class DeliveryTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(SECOND);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private SimulatedCallSender.Response status(int status) {
    return new SimulatedCallSender.Response(status, Duration.ofMillis(3));
  }

  @Test
  void firesOnceWhenExactlyDue() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(30));
    assertEquals(List.of(in(5)), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void firesImmediatelyIfAlreadyDue() {
    simulation.apply(JobSamples.once("late", in(-3600)));
    simulation.advance(SECOND);
    assertEquals(List.of(in(1)), simulation.arrivals("late"));
    assertEquals(in(-3600), simulation.history("late").getFirst().due());
  }

  @Test
  void firesInDueOrderOverManySlots() {
    for (int i = 40; i > 0; i--) {
      simulation.apply(JobSamples.once("job" + i, in(3 * i)));
    }
    simulation.advance(Duration.ofSeconds(200));
    for (int i = 1; i <= 40; i++) {
      assertEquals(List.of(in(3 * i)), simulation.arrivals("job" + i));
    }
    assertTrue(simulation.store().reader().grants().size() <= 2, "slots that are over are closed");
  }

  @Test
  void retriesWithBackoffAndEndsAsFailed() {
    simulation.receiver = _ -> status(500);
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(
        List.of(in(5), in(6).plusMillis(3), in(8).plusMillis(6)), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("a"));
    assertEquals(3, simulation.history("a").getFirst().attempts().size());
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
  }

  @Test
  void doesNotRetryARejectedCall() {
    simulation.receiver = _ -> status(400);
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
  }

  @Test
  void endsAsTimeoutWhenTheLastAttemptTimesOut() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(0, SECOND);
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(JobStatus.TIMEOUT, simulation.job("a").status());
    assertEquals(List.of(Outcome.TIMEOUT), simulation.outcomes("a"));
  }

  @Test
  void aRecurringJobStaysOnSchedule() {
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofSeconds(100));
    assertEquals(100, simulation.arrivals("r").size());
    assertEquals(in(2), simulation.arrivals("r").getFirst());
    assertEquals(in(101), simulation.arrivals("r").getLast());
    assertTrue(simulation.outcomes("r").stream().allMatch(Outcome.COMPLETED::equals));
  }

  @Test
  void deliversByARecurrenceRuleUntilItsCount() {
    LocalDateTime end = LocalDateTime.ofInstant(in(60), ZoneOffset.UTC);
    Schedule rule =
        new Schedule.Recurrence("FREQ=SECONDLY;INTERVAL=20;COUNT=3", in(20), "UTC", end);
    simulation.apply(JobSamples.create("r", rule, in(20), JobSamples.RECURRING, Bounds.NONE));
    simulation.advance(Duration.ofSeconds(100));
    assertEquals(List.of(in(20), in(40), in(60)), simulation.arrivals("r"));
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void endsAfterTheLastExecution() {
    simulation.apply(
        JobSamples.every("r", SECOND, in(1), JobSamples.RECURRING, new Bounds(null, null, 3)));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(3, simulation.arrivals("r").size());
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void skipsAnExecutionWhileThePreviousOneIsOpen() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(2500));
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofSeconds(7));
    assertEquals(List.of(in(2), in(5), in(8)), simulation.arrivals("r"));
    assertEquals(
        List.of(
            Outcome.COMPLETED,
            Outcome.SKIPPED,
            Outcome.SKIPPED,
            Outcome.COMPLETED,
            Outcome.SKIPPED,
            Outcome.SKIPPED),
        simulation.outcomes("r").subList(0, 6));
  }

  @Test
  void deliversOverlappingExecutionsWhenTheJobAllowsIt() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(2500));
    Policies allow = new Policies(Misfire.FIRE_LAST, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", SECOND, in(1), allow, Bounds.NONE));
    simulation.advance(Duration.ofSeconds(7));
    assertEquals(7, simulation.arrivals("r").size());
  }

  @Test
  void repeatsACallThatACrashMadeUncertain() {
    simulation.receiver = _ -> null;
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(5));
    simulation.receiver = _ -> status(200);
    simulation.crash();
    simulation.advance(SECOND);
    assertEquals(2, simulation.arrivals("a").size());
    var deliveries = simulation.deliveries();
    assertEquals(deliveries.get(0).executionId(), deliveries.get(1).executionId());
    assertTrue(deliveries.get(1).fence() > deliveries.get(0).fence());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void retriesAnAtMostOnceCallThatWasNotSent() {
    for (ErrorType error : List.of(CONNECTION_ERROR, TIMEOUT, DNS_ERROR, TLS_ERROR, CANCELLED)) {
      String id = error.text();
      Iterator<ErrorType> failures = List.of(error).iterator();
      simulation.connection = () -> failures.hasNext() ? failures.next() : null;
      simulation.apply(JobSamples.atMostOnce(id, simulation.now()));
      simulation.advance(Duration.ofSeconds(10));
      assertEquals(1, simulation.arrivals(id).size(), id);
      assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes(id));
      assertEquals(2, simulation.history(id).getFirst().attempts().size());
    }
  }

  @Test
  void neverRetriesAnAtMostOnceCallThatMayHaveArrived() {
    for (int status : new int[] {0, 500, 503}) {
      simulation.receiver = _ -> status(status);
      simulation.apply(JobSamples.atMostOnce("a" + status, simulation.now()));
      simulation.advance(Duration.ofSeconds(60));
      assertEquals(1, simulation.arrivals("a" + status).size());
    }
  }

  @Test
  void recordsAnUncertainAtMostOnceCallAsUnknown() {
    simulation.receiver = _ -> null;
    simulation.apply(JobSamples.atMostOnce("a", in(5)));
    simulation.apply(JobSamples.atMostOnce("b", in(8)));
    simulation.advance(Duration.ofSeconds(5));
    simulation.receiver = _ -> status(200);
    simulation.crash();
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("a"));
    assertEquals(List.of(in(8)), simulation.arrivals("b"), "not due before the crash, so certain");
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("b"));
  }

  @Test
  void catchesUpAfterAnOutageByThePolicyOfTheJob() {
    for (Misfire misfire : Misfire.values()) {
      Policies policies = new Policies(misfire, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
      simulation.apply(
          JobSamples.every(misfire.name(), Duration.ofSeconds(20), in(1), policies, Bounds.NONE));
    }
    simulation.apply(JobSamples.once("once", in(90)));
    simulation.advance(Duration.ofSeconds(25));
    simulation.sleep(Duration.ofSeconds(104));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(List.of(in(130)), simulation.arrivals("once"));
    assertEquals(7, simulation.arrivals("FIRE_ALL").size());
    assertEquals(7, simulation.history("FIRE_ALL").size());
    assertEquals(List.of(in(21), in(130), in(141)), simulation.arrivals("FIRE_LAST"));
    assertEquals(
        List.of(
            Outcome.COMPLETED,
            Outcome.MISSED,
            Outcome.MISSED,
            Outcome.MISSED,
            Outcome.MISSED,
            Outcome.COMPLETED,
            Outcome.COMPLETED),
        simulation.outcomes("FIRE_LAST"));
    assertEquals(List.of(in(21), in(141)), simulation.arrivals("SKIP"));
    assertEquals(7, simulation.history("SKIP").size());
  }

  @Test
  void cancelsAnExecutionThatHasNotStarted() {
    simulation.apply(JobSamples.once("a", in(5)));
    Reply reply = simulation.apply(new JobCommand.CancelJob(new JobId("a"), "no need", List.of()));
    assertEquals(false, assertInstanceOf(Reply.Cancelled.class, reply).inFlight());
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(List.of(), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("a"));
    assertEquals(JobStatus.CANCELLED, simulation.job("a").status());
  }

  @Test
  void aCancelEndsExecutionsThatBecameDueDuringAnOutage() {
    simulation.apply(JobSamples.every("a", Duration.ofSeconds(60), in(-50)));
    simulation.advance(Duration.ofSeconds(20));
    simulation.sleep(Duration.ofSeconds(200));
    simulation.apply(
        new JobCommand.CancelJob(
            new JobId("a"), "over", List.of(), List.of(in(10), in(130), in(190), in(250))));
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.CANCELLED, Outcome.CANCELLED, Outcome.CANCELLED),
        simulation.outcomes("a"));
    assertEquals(List.of(), simulation.store().reader().slots(0, Long.MAX_VALUE, 10));
  }

  @Test
  void aLateCancelReportsInFlight() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, SECOND);
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofMillis(4500));
    Reply reply = simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    assertEquals(true, assertInstanceOf(Reply.Cancelled.class, reply).inFlight());
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void startsNothingBetweenACancelAndItsReply() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofMillis(3999));
    // The cancel is logged before the instant, and applied after it.
    var reply = simulation.submit(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    simulation.applyLog();
    simulation.sleep(Duration.ofMillis(10));
    simulation.settle();
    assertEquals(false, assertInstanceOf(Reply.Cancelled.class, reply.join()).inFlight());
    assertEquals(List.of(), simulation.arrivals("a"));
  }

  @Test
  void aCancelReportsInFlightIfACrashedNodeMayHaveStarted() {
    simulation.receiver = _ -> null;
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(5));
    simulation.crash();
    Reply reply = simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    assertEquals(true, assertInstanceOf(Reply.Cancelled.class, reply).inFlight());
    simulation.advance(SECOND);
    assertEquals(1, simulation.arrivals("a").size(), "not called again");
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("a"));
    assertEquals(JobStatus.CANCELLED, simulation.job("a").status());
  }

  @Test
  void doesNotRetryAfterACancel() {
    simulation.receiver = _ -> status(500);
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofMillis(4500));
    simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("a"));
  }

  @Test
  void forgetsADeletedJob() {
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofSeconds(3));
    simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    int before = simulation.deliveries().size();
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(before, simulation.deliveries().size());
    assertInstanceOf(
        Reply.Refused.class, simulation.apply(new JobCommand.DeleteJob(new JobId("r"))));
  }

  @Test
  void pausesAndResumes() {
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofMillis(2500));
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(2, simulation.arrivals("r").size());
    simulation.apply(new PauseCommand.ResumeJob(new JobId("r"), in(20)));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(in(20), simulation.arrivals("r").get(2));
    assertEquals(in(21), simulation.arrivals("r").get(3));
  }

  @Test
  void pausesAJobWhoseReceiverIsGone() {
    simulation.receiver = _ -> status(410);
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(1, simulation.arrivals("r").size());
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
  }

  @Test
  void aStopReleasesTheGrantsSoThatNothingIsUncertain() {
    simulation.apply(JobSamples.atMostOnce("a", in(5)));
    simulation.advance(Duration.ofSeconds(2));
    var stopped = simulation.scheduler().stop();
    simulation.settle();
    assertTrue(stopped.isDone());
    simulation.sleep(Duration.ofSeconds(5));
    simulation.crash();
    simulation.advance(SECOND);
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void purgesFinishedJobsWhenTheirRetentionEnds() {
    simulation.apply(JobSamples.once("done", in(5)));
    simulation.apply(JobSamples.once("later", in(5 + 40 * 86_400)));
    simulation.apply(JobSamples.every("r", SECOND, in(1)));
    simulation.advance(Duration.ofMillis(10_500));
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    simulation.sleep(Duration.ofDays(29));
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(JobStatus.COMPLETED, simulation.job("done").status());
    assertEquals(10, simulation.history("r").size());
    simulation.sleep(Duration.ofDays(1));
    simulation.advance(Duration.ofMinutes(2));
    assertNull(simulation.store().reader().job(new JobId("done")));
    assertEquals(JobStatus.PENDING, simulation.job("later").status());
    assertEquals(1, simulation.history("r").size(), "a live job keeps only its latest execution");
  }

  /// A deposed leader may have decided to skip an execution that its successor delivers.
  @Test
  void aSkipCommandAppliesOnlyUnderItsOwnGrant() {
    simulation.apply(JobSamples.once("job", in(20)));
    simulation.advance(Duration.between(simulation.now(), in(19)));
    long fence = simulation.store().reader().grants().getLast().fence();
    simulation.crash();
    simulation.advance(Duration.ofMillis(500));
    SlotEntry entry =
        simulation.store().reader().entries(simulation.job("job").number()).getFirst();
    Command late =
        new ExecutionCommand.SkipExecutions(entry, fence, List.of(), Outcome.MISSED, "late", null);
    assertEquals(new Reply.Stale(), simulation.apply(late));
    simulation.advance(Duration.ofSeconds(3));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
  }
}
