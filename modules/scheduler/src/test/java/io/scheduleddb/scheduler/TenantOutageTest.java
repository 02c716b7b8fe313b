package io.scheduleddb.scheduler;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// 200 tenants share a queue while their service is down for ten minutes and the leader crashes.
/// One tenant is large, and has its own limits. The jobs have no `retry`, and the three nodes have
/// SQLite stores and the server's default limits.
///
/// A successful call is slow and a failed one is quick, so the concurrency limits are reached
/// before the outage, and the rate limits during it.
@Tag("extended")
class TenantOutageTest {
  private static final String LARGE = "acme";
  private static final int SMALL_TENANTS = 199;
  private static final int LARGE_BACKLOG = 1_500;
  private static final int QUEUE_CONCURRENCY = 30;
  private static final KeyOverrides.Limits SMALL_LIMITS = limits(2, 5);
  private static final KeyOverrides.Limits LARGE_LIMITS = limits(20, 50);

  private static final Instant OUTAGE = Simulation.in(60);
  private static final Instant RECOVERY = OUTAGE.plus(Duration.ofMinutes(10));
  private static final Instant FAILOVER = Simulation.in(90);

  /// The wait behind a tenant's own two calls, plus a round of the queue, or an election.
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  private record Work(String id, String tenant, Instant due) {}

  private record Call(Work work, Instant start, Instant end) {}

  private final Map<String, Work> jobs = new LinkedHashMap<>();
  private final List<Call> calls = new ArrayList<>();
  private SimulatedCluster cluster;

  private static KeyOverrides.Limits limits(int concurrency, int perSecond) {
    return new KeyOverrides.Limits(concurrency, new Queue.Rate(perSecond, Duration.ofSeconds(1)));
  }

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster =
        new SimulatedCluster(
            new SimulationSettings(
                new Random(1),
                Simulation.START,
                Duration.ofSeconds(10),
                List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO),
                node -> TestStores.open(directory.resolve(node + ".db")),
                (limits, store, clock, random) ->
                    new TestSchedulers()
                        .create(
                            new SchedulerFactory.Limits(
                                limits.node(), limits.slotGap(), 1_024, 128, 50_000, 500),
                            store,
                            clock,
                            random),
                true));
    cluster.randomFaults().end();
    cluster.receiver = (_, delivery) -> receive(delivery.job().value());
    cluster.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private SimulatedCallSender.Response receive(String job) {
    Instant now = cluster.now();
    boolean isDown = !now.isBefore(OUTAGE) && now.isBefore(RECOVERY);
    Duration took = Duration.ofMillis(isDown ? 100 : 1_000);
    calls.add(new Call(Objects.requireNonNull(jobs.get(job)), now, now.plus(took)));
    return new SimulatedCallSender.Response(isDown ? 503 : 200, took);
  }

  @Test
  void everyLimitHoldsNoJobFailsAndNoTenantWaitsForAnother() {
    run();

    assertEquals(Map.of(JobStatus.COMPLETED, (long) jobs.size()), statuses());
    assertEquals(QUEUE_CONCURRENCY, peakConcurrency(calls));
    calls.stream()
        .collect(groupingBy(call -> call.work.tenant))
        .forEach((tenant, own) -> {
          KeyOverrides.Limits limits = tenant.equals(LARGE) ? LARGE_LIMITS : SMALL_LIMITS;
          assertEquals(limits.concurrency(), peakConcurrency(own), tenant);
          int limit = Objects.requireNonNull(limits.rate()).starts();
          int peak = peakPerSecond(own);
          assertTrue(
              peak <= limit && peak > limit / 2, tenant + " started " + peak + " in a second");
        });
    Duration largeWait = longestWait(true);
    assertTrue(largeWait.toSeconds() > 45, "the large tenant had no backlog: " + largeWait);
    Duration smallWait = longestWait(false);
    assertTrue(smallWait.compareTo(MAX_WAIT) <= 0, "a small tenant waited " + smallWait);
  }

  private void run() {
    SimulatedNode first = cluster.nodes().getFirst();
    var _ = first.submit(new QueueCommand.PutQueue(queue(), false));
    cluster.advance(Duration.ofMillis(100));
    plan(LARGE, Simulation.in(5), LARGE_BACKLOG);
    for (int i = 0; i < SMALL_TENANTS; i++) {
      // Before the outage, around the failover, and while all tenants have jobs in a backoff.
      plan("tenant-" + i, Simulation.in(10).plusMillis(i * 240L), 3);
      plan("tenant-" + i, Simulation.in(70).plusMillis(i * 240L), 3);
      plan("tenant-" + i, RECOVERY.minusSeconds(30).plusMillis(i * 240L), 1);
    }
    for (List<JobDraft> batch :
        jobs.values().stream()
            .map(TenantOutageTest::draft)
            .gather(Gatherers.windowFixed(500))
            .toList()) {
      assertNotNull(first.await(services -> services.jobs().createAll(batch, null)));
    }

    cluster.advance(Duration.between(cluster.now(), FAILOVER));
    assertTrue(calls.stream().anyMatch(call -> call.end.isAfter(FAILOVER)), "no call is in flight");
    first.crash();
    cluster.expectElection();
    cluster.advance(Duration.ofHours(1));
  }

  private static Queue queue() {
    return new Queue(
        "crm",
        null,
        QUEUE_CONCURRENCY,
        SMALL_LIMITS.concurrency(),
        false,
        null,
        null,
        JobNotifications.NONE,
        null,
        new Queue.Order(true, false),
        SMALL_LIMITS.rate(),
        null,
        Queue.KeyBackoff.BY_LIMIT,
        new KeyOverrides(Map.of(LARGE, LARGE_LIMITS)));
  }

  private void plan(String tenant, Instant due, int count) {
    for (int i = 0; i < count; i++) {
      String id = "job-" + jobs.size();
      jobs.put(id, new Work(id, tenant, due));
    }
  }

  private static JobDraft draft(Work work) {
    JobValues values =
        new JobValues()
            .set(JobSchema.ID, work.id)
            .set(JobSchema.TIMESTAMP, work.due)
            .set(JobSchema.QUEUE, "crm")
            .set(JobSchema.CONCURRENCY_KEY, work.tenant)
            .set(JobSchema.WEBHOOK_URL, "http://crm.test/sync");
    return new JobDraft(values, null, null, NamespaceName.DEFAULT);
  }

  private Map<JobStatus, Long> statuses() {
    SimulatedNode leader = Objects.requireNonNull(cluster.leader());
    return jobs.keySet().stream()
        .map(id -> Objects.requireNonNull(leader.reader().job(new JobId(id))).status())
        .collect(groupingBy(status -> status, counting()));
  }

  /// Returns the longest time until a first attempt, of the large tenant or of the others.
  private Duration longestWait(boolean ofLarge) {
    Map<Work, Duration> waits = new HashMap<>();
    calls.stream()
        .filter(call -> call.work.tenant.equals(LARGE) == ofLarge)
        .forEach(call -> waits.putIfAbsent(call.work, Duration.between(call.work.due, call.start)));
    return waits.values().stream().max(Duration::compareTo).orElseThrow();
  }

  private static int peakConcurrency(List<Call> calls) {
    return peak(calls, Call::end);
  }

  private static int peakPerSecond(List<Call> calls) {
    return peak(calls, call -> call.start.plusSeconds(1));
  }

  /// Returns the most calls that overlap, if each counts from its start until `end`.
  private static int peak(List<Call> calls, Function<Call, Instant> end) {
    PriorityQueue<Instant> open = new PriorityQueue<>();
    int peak = 0;
    for (Call call : calls) {
      while (!open.isEmpty() && !open.element().isAfter(call.start)) {
        open.remove();
      }
      open.add(end.apply(call));
      peak = Math.max(peak, open.size());
    }
    return peak;
  }
}
