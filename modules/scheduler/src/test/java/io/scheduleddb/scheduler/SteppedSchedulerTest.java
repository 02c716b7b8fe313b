package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.TestClock.Move;
import io.scheduleddb.api.service.TestClock.Moved;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.testclock.SteppedScheduler;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Advancing the test clock.
class SteppedSchedulerTest {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private final List<String> calls = new ArrayList<>();
  private final List<CallSender.Caller> unanswered = new ArrayList<>();
  private Function<CallSender.Delivery, Integer> receiver = _ -> 200;
  private final Semaphore woken = new Semaphore(0);
  private final SteppedScheduler scheduler = scheduler();

  private SteppedScheduler scheduler() {
    var limits =
        new SchedulerFactory.Limits("dev", Duration.ofSeconds(10), 1_000, 1_000, 50_000, 100_000);
    var parts =
        new SteppedScheduler.Parts(
            TestSchedulers.options(limits),
            new MemoryJobStore(new MemoryJobStore.Files()),
            Telemetry.Deliveries.NONE,
            new Receiver(),
            SecretCipher.NONE,
            new Peer("dev", "", "localhost:8080"),
            null);
    return new SteppedScheduler(parts, START, woken::release);
  }

  /// Responds immediately with the status that the test sets; 0 defers the response to the test.
  private final class Receiver implements CallSender {
    @Override
    public Ongoing deliver(Delivery delivery, Caller caller) {
      assertTrue(caller.mayStart());
      calls.add(delivery.job() + " " + Duration.between(START, scheduler.instant()));
      int status = receiver.apply(delivery);
      if (status == 0) {
        unanswered.add(caller);
      } else {
        caller.ended(result(status));
      }
      return () ->
          caller.ended(new Attempt.Result(START, START, 0, null, ErrorType.CANCELLED, null, null));
    }

    @Override
    public void drain(Duration timeout) {}

    @Override
    public void close() {}
  }

  /// Returns a result with arbitrary wall-clock times, which must be ignored.
  private static Attempt.Result result(int status) {
    ErrorType error = status / 100 == 2 ? null : ErrorType.HTTP_ERROR;
    return new Attempt.Result(Instant.EPOCH, Instant.EPOCH, status, null, error, null, null);
  }

  @AfterEach
  void close() {
    scheduler.close();
  }

  private void apply(Command... commands) {
    for (Command command : commands) {
      var reply = scheduler.log().submit(command);
      scheduler.work();
      reply.join();
    }
  }

  private static Move by(Duration duration) {
    return new Move(null, duration, false, 10_000);
  }

  private Moved advance(Duration duration) {
    return move(by(duration));
  }

  private Moved move(Move move) {
    CompletableFuture<Moved> moved = scheduler.move(move);
    scheduler.work();
    assertTrue(moved.isDone(), "the clock stands at " + scheduler.instant());
    try {
      return moved.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  private static JobCommand.CreateJob hourly(String id, Misfire misfire) {
    var policies = new Policies(misfire, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE);
    return JobSamples.every(id, HOUR, START, policies, Bounds.NONE);
  }

  @Test
  void nothingHappensWhileTheClockIsStopped() {
    apply(JobSamples.once("later", START.plusMillis(1)));
    scheduler.work();
    assertEquals(List.of(), calls);
    assertEquals(START, scheduler.instant());
  }

  @Test
  void aJobDueNowIsDeliveredWithoutAdvancing() {
    apply(JobSamples.once("now", START));
    assertEquals(List.of("now PT0S"), calls);
    assertEquals(new Moved(START, 0), advance(Duration.ZERO));
  }

  @Test
  void deliversInDueOrderAtTheExactInstants() {
    apply(
        JobSamples.every("daily", DAY, START),
        JobSamples.every("hourly", HOUR, START),
        JobSamples.once("between", START.plusMillis(5_400_001)));
    assertEquals(new Moved(START.plus(DAY.multipliedBy(30)), 751), advance(Duration.ofDays(30)));
    assertEquals(
        List.of("hourly PT1H", "between PT1H30M0.001S", "hourly PT2H"), calls.subList(0, 3));
    assertEquals(
        "hourly PT720H", calls.stream().filter(it -> it.startsWith("h")).toList().getLast());
  }

  @Test
  void retriesComeAfterTheirBackoff() {
    receiver = delivery -> delivery.attempt() < 3 ? 503 : 200;
    apply(JobSamples.once("fragile", START.plus(HOUR)));
    assertEquals(1, advance(HOUR).calls());
    assertEquals(2, advance(HOUR).calls());
    assertEquals(List.of("fragile PT1H", "fragile PT1H1S", "fragile PT1H3S"), calls);
  }

  @Test
  void theClockWaitsForTheCallThatReplacesASlowOne() {
    scheduler.callsTake("http://receiver.test/slow", Duration.ofSeconds(25));
    var policies =
        new Policies(Misfire.SKIP, Policies.Overlap.REPLACE, Policies.Guarantee.AT_LEAST_ONCE);
    apply(JobSamples.every("slow", Duration.ofSeconds(10), START, policies, Bounds.NONE));
    assertEquals(60, advance(Duration.ofMinutes(10)).calls());
    assertEquals(List.of("slow PT10S", "slow PT20S", "slow PT30S"), calls.subList(0, 3));
  }

  @Test
  void aCallThatTakesLongerThanTheIntervalIsOverlapped() {
    scheduler.callsTake("http://receiver.test/slow", Duration.ofSeconds(25));
    apply(JobSamples.every("slow", Duration.ofSeconds(10), START));
    advance(Duration.ofSeconds(60));
    assertEquals(List.of("slow PT10S", "slow PT40S"), calls);
  }

  @Test
  void aCallThatTakesLongerThanItsTimeoutIsRetried() {
    scheduler.callsTake("http://receiver.test/", Duration.ofMinutes(2));
    apply(JobSamples.once("hangs", START));
    advance(Duration.ofMinutes(1));
    assertEquals(List.of("hangs PT0S", "hangs PT31S"), calls);
  }

  @Test
  void aQueueReleasesCallsAtItsRate() {
    Queue.Rate rate = new Queue.Rate(1, Duration.ofMinutes(1));
    apply(new QueueCommand.PutQueue(new Queue("mail", rate, 0, 1, false, null), false));
    for (int i = 0; i < 5; i++) {
      apply(JobSamples.in(new QueuePlacement("mail", 5, null), JobSamples.once("m" + i, START)));
    }
    assertEquals(1, calls.size());
    assertEquals(2, advance(Duration.ofSeconds(125)).calls());
    assertEquals(2, advance(HOUR).calls());
  }

  @Test
  void aJobWithAKeyIsDeliveredAtItsInstant() {
    for (int i = 0; i < 3; i++) {
      JobCommand.CreateJob job = JobSamples.once("k" + i, START.plus(HOUR));
      apply(JobSamples.in(new QueuePlacement(null, 5, "customer-7"), job));
    }
    assertEquals(new Moved(START.plus(HOUR), 3), advance(HOUR));
    assertEquals(START.plus(HOUR), scheduler.instant());
  }

  @Test
  void aTriggerIsDeliveredImmediately() {
    apply(JobSamples.every("report", DAY, START));
    for (int i = 0; i < 5; i++) {
      apply(
          new ManualRunCommand.TriggerJob(
              new JobId("report"), START, null, null, null, List.of(), null));
    }
    assertEquals(5, calls.size());
    assertEquals(new Moved(START.plus(DAY), 1), advance(DAY));
  }

  @Test
  void aPauseEndsDuringAnAdvanceAndItsPolicyApplies() {
    apply(hourly("all", Misfire.FIRE_ALL), hourly("last", Misfire.FIRE_LAST));
    Pause pause = new Pause(START.plus(Duration.ofMinutes(330)), null);
    apply(
        new PauseCommand.PauseJob(new JobId("all"), null, List.of(), pause),
        new PauseCommand.PauseJob(new JobId("last"), null, List.of(), pause));
    advance(Duration.ofHours(6));
    long all = calls.stream().filter(call -> call.startsWith("all")).count();
    assertEquals(List.of("all PT6H", "last PT6H"), calls.subList(calls.size() - 2, calls.size()));
    assertTrue(all >= 1, "calls " + calls);
  }

  @Test
  void theMisfirePolicyAppliesAfterAnOutage() {
    apply(
        hourly("all", Misfire.FIRE_ALL),
        hourly("last", Misfire.FIRE_LAST),
        hourly("none", Misfire.SKIP));
    Duration down = Duration.ofMinutes(12 * 60 + 30);
    assertEquals(13, move(new Move(null, down, true, 10_000)).calls());
    assertEquals(12, calls.stream().filter("all PT12H30M"::equals).count());
    assertEquals(1, calls.stream().filter("last PT12H30M"::equals).count());
    assertEquals(3, advance(HOUR).calls());
  }

  @Test
  void aJobCreatedByAReceiverRunsDuringTheAdvance() {
    receiver =
        delivery -> {
          if (delivery.job().value().equals("parent")) {
            Instant due = scheduler.instant().plus(HOUR);
            var _ = scheduler.log().submit(JobSamples.once("child-" + calls.size(), due));
          }
          return 200;
        };
    apply(JobSamples.every("parent", DAY, START));
    assertEquals(3, advance(Duration.ofHours(48)).calls());
    assertEquals(List.of("parent PT24H", "child-1 PT25H", "parent PT48H"), calls);
  }

  @Test
  void theClockWaitsForReceiversAndRefusesConcurrentMoves() {
    receiver = _ -> 0;
    apply(JobSamples.every("slow", HOUR, START));
    CompletableFuture<Moved> moved = scheduler.move(by(HOUR.multipliedBy(2)));
    scheduler.work();
    assertFalse(moved.isDone());
    assertEquals(START.plus(HOUR), scheduler.instant());
    Problem refusal =
        assertThrows(ProblemException.class, () -> scheduler.move(by(HOUR))).problem();
    assertEquals(Problem.Kind.CONFLICT, refusal.kind());
    receiver = _ -> 200;
    unanswered.getFirst().ended(result(200));
    scheduler.work();
    assertEquals(new Moved(START.plus(HOUR.multipliedBy(2)), 2), moved.join());
  }

  @Test
  void neverMovesBack() {
    Move back = new Move(START.minusMillis(1), null, false, 10_000);
    Problem refusal = assertThrows(ProblemException.class, () -> scheduler.move(back)).problem();
    assertTrue(refusal.detail().contains("only forward"), refusal.detail());
    Move far = by(Duration.ofDays(4_000_000));
    assertThrows(ProblemException.class, () -> scheduler.move(far));
    assertEquals(0, advance(HOUR).calls());
  }

  @Test
  void stopsAtMaxCallsAndCanContinue() {
    apply(JobSamples.every("often", Duration.ofSeconds(1), START));
    Move years = new Move(null, Duration.ofDays(3650), false, 100);
    Problem refusal = assertThrows(ProblemException.class, () -> move(years)).problem();
    assertEquals(Problem.Kind.CAPACITY, refusal.kind());
    assertEquals(START.plusSeconds(100), scheduler.instant());
    assertEquals(60, advance(Duration.ofMinutes(1)).calls());
  }

  @Test
  void maxCallsAlsoLimitsJobsWithoutAUrl() {
    apply(JobSamples.uncalled(JobSamples.every("quiet", Duration.ofSeconds(1), START)));
    Move years = new Move(null, Duration.ofDays(3650), false, 100);
    assertThrows(ProblemException.class, () -> move(years));
    assertEquals(List.of(), calls);
  }

  /// Calls a blocking service, and applies its commands.
  private <T> T serve(Supplier<T> request) {
    CompletableFuture<T> response = CompletableFuture.supplyAsync(request);
    var _ = response.whenComplete((_, _) -> woken.release());
    while (!response.isDone()) {
      woken.acquireUninterruptibly();
      scheduler.work();
    }
    scheduler.work();
    return response.join();
  }

  private List<GrantedLease> poll() {
    return serve(() ->
        scheduler
            .services()
            .leases()
            .lease(new LeaseRequest("work", List.of("run"), null, 1, null)));
  }

  private void createWorkerJob(String id, Duration delay) {
    apply(
        LeaseFixture.with(
            LeaseFixture.worker("run"), LeaseFixture.WORK, JobSamples.once(id, START.plus(delay))));
  }

  @Test
  void theClockWaitsUntilAPresentWorkerHasReported() {
    scheduler.awaitWorkers(InstantSource.fixed(Instant.EPOCH));
    createWorkerJob("job", HOUR);
    assertEquals(List.of(), poll());
    CompletableFuture<Moved> moved = scheduler.move(by(DAY));
    scheduler.work();
    assertEquals(START.plus(HOUR), scheduler.instant());
    LeaseReport report = new LeaseReport(poll().getFirst().token(), LeaseFixture.COMPLETE);
    assertEquals(START.plus(HOUR), scheduler.instant());
    serve(() -> scheduler.services().leases().report(List.of(report)));
    assertEquals(new Moved(START.plus(DAY), 1), moved.getNow(null));
  }

  @Test
  @Tag("extended")
  void aFiveMinuteWorkerJobRunsForAMonthWithinTheDefaultLimit() {
    scheduler.awaitWorkers(InstantSource.fixed(Instant.EPOCH));
    apply(
        LeaseFixture.with(
            LeaseFixture.worker("run"),
            LeaseFixture.WORK,
            JobSamples.every("job", Duration.ofMinutes(5), START)));
    assertEquals(List.of(), poll());
    CompletableFuture<Moved> moved = scheduler.move(by(DAY.multipliedBy(31)));
    scheduler.work();
    while (!moved.isDone()) {
      LeaseReport report = new LeaseReport(poll().getFirst().token(), LeaseFixture.COMPLETE);
      serve(() -> scheduler.services().leases().report(List.of(report)));
    }
    assertEquals(31 * 24 * 12, moved.join().calls());
  }

  @Test
  void waitingForALeaseToExpireDoesNotUseUpTheLimit() {
    createWorkerJob("job", HOUR);
    advance(HOUR);
    assertEquals(1, poll().size());
    move(new Move(null, DAY, false, 10));
    assertEquals(2, poll().getFirst().attempt());
  }

  @Test
  void theClockStopsWaitingForAWorkerThatHasVanished() {
    AtomicReference<Instant> realTime = new AtomicReference<>(Instant.EPOCH);
    scheduler.awaitWorkers(realTime::get);
    createWorkerJob("job", HOUR);
    advance(HOUR);
    assertEquals(1, poll().size());
    CompletableFuture<Moved> moved = scheduler.move(by(DAY));
    scheduler.work();
    assertFalse(moved.isDone());
    realTime.set(Instant.EPOCH.plusSeconds(10));
    scheduler.work();
    assertTrue(moved.isDone());
    assertEquals(2, poll().getFirst().attempt());
  }
}
