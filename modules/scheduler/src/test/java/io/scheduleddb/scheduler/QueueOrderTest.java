package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Fair queues, strict priorities, key rates, reported rate limits and turns under a quota. A job
/// named `a-7` has the key `a`, and one named `none-7` has no key.
@Tag("extended")
class QueueOrderTest {
  private static final Queue.Order FAIR = new Queue.Order(true, false);
  private static final Queue.Order STRICT = new Queue.Order(false, true);
  private static final LeaseReport.Fail RATE_LIMITED =
      new LeaseReport.Fail("429", false, Duration.ofSeconds(30), null, null, false, true, false);

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private int jobs;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private void set(Queue.Order order, int keyConcurrency, Queue.@Nullable Rate keyRate) {
    simulation.apply(
        new QueueCommand.PutQueue(
            Queue.unlimited("work")
                .copy(it -> {
                  it.order = order;
                  it.keyConcurrency = keyConcurrency;
                  it.keyRate = keyRate;
                }),
            false));
  }

  private JobCommand.CreateJob job(String key, int priority) {
    return LeaseFixture.with(
        LeaseFixture.worker("run"),
        new QueuePlacement("work", priority, key.equals("none") ? null : key),
        JobSamples.once(key + "-" + jobs++, simulation.now()));
  }

  private void create(String key, int priority, int count) {
    simulation.apply(
        new JobCommand.CreateJobs(
            Stream.generate(() -> job(key, priority)).limit(count).toList(), null));
    simulation.advance(Duration.ofMillis(50));
  }

  private String keys(int max) {
    return workers.poll(max).stream()
        .map(lease -> lease.job().value().split("-", -1)[0])
        .collect(Collectors.joining(" "));
  }

  private String explain(String id) {
    Instant due = simulation.store().reader().entries(simulation.job(id).number()).getFirst().due();
    return simulation
        .askServices(services -> services.insight().explain(new JobId(id), due, Consistency.LOCAL))
        .summary();
  }

  @Test
  void aNewKeyIsAmongTheNextStartsEvenAfterAFailover() {
    set(FAIR, 0, null);
    Stream.of("a", "b", "c", "none").forEach(key -> create(key, 5, 20));
    assertEquals("a b c none a b", keys(6));
    create("new", 5, 1);
    simulation.crash();
    workers.advance(5);
    assertEquals("c none a b new c", keys(6));
    assertTrue(
        explain("a-19")
            .contains(
                "share one turn in the fair queue \"work\"; the first of them needs a worker for the handler \"run\""));
  }

  @Test
  void oneKeyUsesAllCapacityUpToItsLimit() {
    set(FAIR, 3, null);
    create("a", 5, 8);
    assertEquals("a a a", keys(10));
    set(FAIR, 0, null);
    assertEquals("a a a a a", keys(10));
  }

  @Test
  void theRetriesOfAKeyShareItsTurn() {
    set(FAIR, 0, null);
    create("a", 5, 4);
    workers.poll(4).forEach(lease -> workers.report(lease, LeaseFixture.FAIL));
    workers.advance(11);
    create("b", 5, 2);
    assertEquals("a b a b a a", keys(10));
  }

  @Test
  void aHigherPriorityJoinsTheRoundFirstButGetsNoMoreTurns() {
    set(FAIR, 0, null);
    create("a", 5, 3);
    create("low", 0, 3);
    create("high", 9, 3);
    assertEquals("high a low high a low", keys(6));
  }

  @Test
  void aNewKeyLimitAppliesToRetries() {
    set(FAIR, 0, null);
    create("a", 5, 4);
    workers.poll(4).forEach(lease -> workers.report(lease, LeaseFixture.FAIL));
    set(FAIR, 2, null);
    create("a", 5, 1);
    assertEquals("a", keys(10));
    workers.advance(11);
    assertEquals("a", keys(10));
  }

  @Test
  void aHandlerWithoutAWorkerBlocksNoOtherJobWithoutAKey() {
    set(FAIR, 0, null);
    simulation.apply(
        LeaseFixture.with(
            LeaseFixture.worker("typo"),
            LeaseFixture.WORK,
            JobSamples.once("typo", simulation.now())));
    create("none", 5, 2);
    assertEquals("none none", keys(10));
  }

  @Test
  void aNewKeyRateStartsAfreshButKeepsHolds() {
    set(FAIR, 0, new Queue.Rate(1, Duration.ofHours(1)));
    create("a", 5, 2);
    create("b", 5, 2);
    workers.report(workers.poll(2).getFirst(), RATE_LIMITED);
    set(FAIR, 0, new Queue.Rate(1, Duration.ofSeconds(5)));
    assertEquals("b", keys(10));
    workers.advance(31);
    assertEquals("a", keys(10));
  }

  @Test
  void aNewOrderReachesTheWholeBacklog() {
    create("none", 5, 600);
    workers.advance(60);
    create("urgent", 9, 1);
    create("new", 5, 1);
    set(STRICT, 1, null);
    simulation.crash();
    workers.advance(5);
    assertEquals("urgent none", keys(2));
    set(FAIR, 0, null);
    workers.advance(1);
    assertTrue(keys(2).contains("new"));
    simulation.apply(new QueueCommand.DeleteQueue("work"));
    workers.advance(1);
    assertEquals(598, IntStream.range(0, 7).map(_ -> workers.poll(100).size()).sum());
    assertEquals(List.of(), simulation.store().reader().queues().waiting());
  }

  @ParameterizedTest
  @CsvSource({"false, 1, a", "false, 1, none", "true, 0, a", "true, 1, a", "true, 0, none"})
  void aStrictPriorityOvertakesTheBacklogOfItsOwnKey(boolean fair, int keyConcurrency, String key) {
    set(new Queue.Order(fair, true), keyConcurrency, null);
    Instant began = simulation.now();
    create("other", 5, 1);
    create(key, 4, 3);
    workers.advance(120);
    create(key, 6, 1);
    assertFalse(
        simulation.store().reader().queues().load("work").oldest().isAfter(began.plusMillis(1)));
    assertEquals(key + "-4", workers.take().job().value());
    assertEquals("other", keys(1));
  }

  /// The earlier job is due, but the dispatcher hasn't queued it yet, as after a failover.
  @ParameterizedTest
  @CsvSource({
    "true, 4, 1, READY",
    "true, 6, 1, KEY",
    "true, 7, 1, KEY",
    "false, 4, 1, KEY",
    "true, 4, 40, KEY"
  })
  void aStrictPriorityWaitsForNoLowerOneThatIsNotQueuedYet(
      boolean isStrict, int earlierPriority, int earlierJobs, QueueTicket.Stage stage) {
    set(new Queue.Order(true, isStrict), 0, null);
    QueuePlacement placement = new QueuePlacement("work", earlierPriority, "a");
    for (int i = 0; i < earlierJobs; i++) {
      simulation.apply(
          LeaseFixture.with(
              LeaseFixture.worker("run"),
              placement,
              JobSamples.once("earlier-" + i, simulation.now().plusSeconds(1))));
    }
    simulation.sleep(Duration.ofSeconds(2));
    simulation.apply(job("a", 6));

    assertNotNull(simulation.store().reader().queues().first("work", "a", stage));
    workers.advance(1);
    assertEquals(earlierJobs + 1, workers.poll(50).size());
  }

  @Test
  void aThrottledKeyBlocksNoOtherKey() {
    set(Queue.Order.OLDEST, 10, new Queue.Rate(1, Duration.ofSeconds(10), 2));
    create("a", 5, 5);
    create("b", 5, 1);
    create("none", 5, 3);
    assertEquals("a a b none none none", keys(10));
    assertTrue(explain("a-4").contains("has reached the key_rate of 1 per 10 seconds"));
    simulation.crash();
    workers.advance(9);
    assertEquals("", keys(10));
    workers.advance(2);
    assertEquals("a", keys(10));
    set(Queue.Order.OLDEST, 10, null);
    assertEquals("a a", keys(10));
  }

  @Test
  void theLimitOfAKeyCountsAsUsageUntilItExpires() {
    set(FAIR, 0, new Queue.Rate(1, Duration.ofSeconds(10)));
    create("a", 5, 1);
    workers.take();
    assertEquals(50, historyBytes());
    workers.advance(11);
    assertEquals(0, historyBytes());
  }

  private long historyBytes() {
    return simulation
        .store()
        .reader()
        .namespaces()
        .usage(NamespaceName.DEFAULT)
        .bytes(Usage.Kind.HISTORY);
  }

  @Test
  void aReportedRateLimitHoldsTheQueueAndUsesNoAttempt() {
    create("none", 5, 1);
    for (int i = 0; i < 5; i++) {
      workers.report(workers.take(), RATE_LIMITED);
      workers.advance(31);
    }
    workers.report(workers.take(), RATE_LIMITED);
    create("b", 5, 1);
    workers.advance(29);
    assertEquals("", keys(1));
    workers.advance(2);
    assertEquals(2, workers.poll(5).size());
  }

  @ParameterizedTest
  @CsvSource({"none, false, 1", "none, true, 0", "a, false, 1", "a, false, 2", "a, true, 0"})
  void aRateLimitedJobKeepsItsPlace(String key, boolean isFair, int keyConcurrency) {
    set(new Queue.Order(isFair, false), keyConcurrency, null);
    for (int i = 0; i < 3; i++) {
      create(key, 5, 1);
    }
    for (int i = 0; i < 3; i++) {
      GrantedLease lease = workers.poll(1).getFirst();
      assertEquals(key + "-0", lease.job().value());
      assertEquals(
          new ReportResult.Accepted(true, null, simulation.now().plusSeconds(30)),
          workers.report(lease, RATE_LIMITED));
      simulation.advance(Duration.ofMillis(29_900));
      assertEquals("", keys(1));
      simulation.advance(Duration.ofMillis(200));
    }
  }

  @Test
  void resumingTheQueueEndsTheWaitOfARateLimitedJob() {
    create("none", 5, 1);
    workers.report(workers.take(), RATE_LIMITED);
    simulation.apply(new QueueCommand.PauseQueue("work", false, null));
    workers.advance(1);
    assertEquals("none", keys(1));
  }

  @Test
  void aRateLimitThatOutlastsTheHoldStillDelaysItsJob() {
    create("none", 5, 1);
    workers.report(
        workers.take(),
        new LeaseReport.Fail("429", false, Duration.ofMinutes(61), null, null, false, true, false));
    create("b", 5, 1);
    workers.advance(3601);
    assertEquals("b", keys(5));
    workers.advance(60);
    assertEquals("none", keys(5));
  }

  @Test
  void withAKeyRateItHoldsOnlyTheKeyUntilAResume() {
    set(FAIR, 0, new Queue.Rate(100, Duration.ofSeconds(1), 100));
    create("a", 5, 2);
    GrantedLease lease = workers.take();
    create("b", 5, 1);
    workers.report(lease, RATE_LIMITED);
    assertEquals("b", keys(1));
    assertEquals("", keys(1));
    assertTrue(explain("a-1").contains("a receiver or handler has throttled"));
    simulation.apply(new QueueCommand.PauseQueue("work", false, null));
    workers.advance(1);
    assertEquals("a a", keys(5));
  }

  @Test
  void aRetryAfterHoldsOnlyTheKeyOfItsCall() {
    set(FAIR, 1, new Queue.Rate(100, Duration.ofSeconds(1)));
    simulation.receiver =
        call ->
            call.job().value().equals("a")
                ? new Response(429, Duration.ofMillis(5), Duration.ofSeconds(30))
                : new Response(200, Duration.ofMillis(5));
    for (String key : List.of("a", "b")) {
      simulation.apply(
          JobSamples.in(
              new QueuePlacement("work", 5, key), JobSamples.once(key, simulation.now())));
      workers.advance(2);
    }
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("b"));
    assertTrue(
        simulation
            .store()
            .reader()
            .queues()
            .standing(new QueuePlacement("work", 5, "a"), 0, Instant.EPOCH)
            .isKeyHeld(simulation.now()));
  }

  @ParameterizedTest
  @CsvSource({"0, 14", "1, 100", "2, 14"})
  void onlyAnExclusiveKeyHasMoreFrequentRetries(int keyConcurrency, int attempts) {
    set(FAIR, keyConcurrency, null);
    JobValues values =
        new JobValues()
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, "work")
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.CONCURRENCY_KEY, "a");
    Job job =
        simulation
            .askServices(services ->
                services.jobs().create(new JobDraft(values, null, null, NamespaceName.DEFAULT)))
            .job();
    assertEquals(attempts, job.spec().retry().maxAttempts());
  }

  private void fillQueuesUnder(Quota quota) {
    simulation.apply(new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
    for (int i = 0; i < 24; i++) {
      workers.create(
          new QueuePlacement("q" + i % 3, 5, null), JobSamples.once("job-" + i, simulation.now()));
    }
    workers.advance(1);
  }

  private List<GrantedLease> poll(int queue) {
    return workers.poll(new LeaseRequest("q" + queue, List.of("run"), "w", 10, null));
  }

  /// Polls all queues in order of name for each of six leases, and returns the queues that got
  /// them.
  private String servedQueues() {
    StringBuilder served = new StringBuilder();
    for (int round = 0; round < 6; round++) {
      List<GrantedLease> leases = new ArrayList<>();
      for (int queue = 0; queue < 3; queue++) {
        if (leases.addAll(poll(queue))) {
          served.append(queue);
        }
      }
      workers.advance(1);
      leases.forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
    }
    return served.toString();
  }

  @Test
  void queuesTakeTurnsOnlyAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_1;
    fillQueuesUnder(new Quota(0, null, null, 1));
    GrantedLease lease = poll(0).getFirst();
    assertEquals(List.of(), poll(1));
    Set<String> signaled = new TreeSet<>();
    simulation.scheduler().services().leases().onWork(signaled::add);
    workers.report(lease, LeaseFixture.COMPLETE);
    assertEquals(Set.of("q0", "q1", "q2"), signaled);
    simulation.format = LogFormat.NEWEST;
    assertEquals("012012", servedQueues());
  }

  @Test
  void queuesTakeTurnsUnderARateQuota() {
    fillQueuesUnder(new Quota(0, null, new Queue.Rate(1, Duration.ofSeconds(1)), 0));
    assertEquals("012012", servedQueues());
  }

  @Test
  void explainNamesTheQuota() {
    fillQueuesUnder(new Quota(0, null, null, 1));
    poll(0);
    assertTrue(explain("job-1").contains("is at its concurrency quota"));
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "10, 0"})
  void callsKeepTheirOrderUnderAQuota(int rate, int concurrency) {
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT,
            new Quota(
                0,
                null,
                rate == 0 ? null : new Queue.Rate(rate, Duration.ofSeconds(1)),
                concurrency)));
    set(STRICT, 1, null);
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(200));
    for (int i = 0; i < 60; i++) {
      simulation.apply(
          JobSamples.in(LeaseFixture.WORK, JobSamples.once("job-" + i, simulation.now())));
    }
    workers.advance(1);
    simulation.apply(
        JobSamples.in(
            new QueuePlacement("work", 9, null), JobSamples.once("urgent", simulation.now())));
    workers.advance(1);
    assertEquals(1, simulation.arrivals("urgent").size());
  }

  @Test
  void aQueueWhoseWorkerHasGoneLosesItsTurn() {
    fillQueuesUnder(new Quota(0, null, null, 1));
    GrantedLease lease = poll(0).getFirst();
    assertEquals(List.of(), poll(1));
    workers.report(lease, LeaseFixture.COMPLETE);
    assertEquals(List.of(), poll(0));
    simulation.advance(Duration.ofMillis(600));
    assertEquals(1, poll(0).size());
  }

  @Test
  void aRaisedKeyLimitReachesAllKeysAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_1;
    simulation.apply(
        new JobCommand.CreateJobs(
            IntStream.range(0, 1_000).mapToObj(i -> job("k" + i, 5)).toList(), null));
    create("z", 9, 3);
    workers.advance(1);
    set(Queue.Order.OLDEST, 2, null);
    workers.advance(1);
    assertEquals("z k0", keys(2));
    simulation.format = LogFormat.NEWEST;
    set(Queue.Order.OLDEST, 3, null);
    workers.advance(1);
    assertEquals("z z", keys(2));
  }

  private void createFor(String key, String... handlers) {
    for (String handler : handlers) {
      workers.request(
          key + "-" + jobs++,
          new JobValues().set(JobSchema.CONCURRENCY_KEY, key).set(JobSchema.HANDLER, handler));
      workers.advance(1);
    }
  }

  @Test
  void anUnknownHandlerBlocksItsKeyOnlyUnderALimit() {
    set(FAIR, 0, null);
    createFor("a", "removed", "removed", "run", "run", "run");
    createFor("b", "run");
    assertEquals("a b a", keys(3));
    set(FAIR, 1, null);
    assertEquals("", keys(3));
    set(FAIR, 0, new Queue.Rate(1, Duration.ofSeconds(1)));
    assertEquals("a", keys(3));
  }

  @Test
  void theHandlersOfAKeyShareItsTurnAndKeepTheirOrder() {
    set(FAIR, 0, null);
    createFor("a", "z", "z", "y", "x");
    createFor("b", "x", "x");
    createFor("c", "x", "x");
    LeaseRequest request = new LeaseRequest("work", List.of("x", "y", "z"), "w", 4, null);
    assertEquals(
        "a-0 b-4 c-6 a-1 b-5 c-7 a-2 a-3",
        Stream.of(workers.poll(request), workers.poll(request))
            .flatMap(List::stream)
            .map(lease -> lease.job().value())
            .collect(Collectors.joining(" ")));
  }

  @Test
  void anUnknownHandlerBlocksItsKeyDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    set(FAIR, 0, null);
    createFor("a", "removed", "run");
    assertEquals("", keys(3));
    simulation.format = LogFormat.NEWEST;
    createFor("a", "run");
    assertEquals("a a", keys(3));
  }
}
