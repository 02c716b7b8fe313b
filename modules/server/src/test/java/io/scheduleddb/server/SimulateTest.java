package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.JobSimulation.End;
import io.scheduleddb.api.service.JobSimulation.Outage;
import io.scheduleddb.api.service.JobSimulation.Receiver;
import io.scheduleddb.api.service.JobSimulation.Script;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.simulation.JobSimulator;
import io.scheduleddb.server.data.TemporarySqliteStores;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedLog;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests simulating a job without storing it.
class SimulateTest {
  private static final Instant FROM = Instant.parse("2026-06-01T00:00:00Z");

  /// A fixed clock, so that the time limit is never reached.
  static final InstantSource FROZEN_CLOCK = InstantSource.fixed(FROM);

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Receiver WELL = new Receiver(Duration.ofMillis(100), 200, 0);

  private static final SchedulerOptions OPTIONS =
      new SchedulerOptions(
          "node-1",
          Duration.ofSeconds(10),
          100,
          100,
          1 << 20,
          50_000,
          500,
          1_000_000,
          Duration.ofHours(720),
          Duration.ofHours(720),
          SimulationSettings.FENCE,
          new SchedulerOptions.Defaults(
              null, Duration.ofSeconds(30), null, SchedulerOptions.Notifications.NONE),
          EarlyPurge.AUTO,
          AuditSummaries.AUTO,
          "");

  @TempDir Path directory;

  /// Returns the services of a node whose log rejects all commands and whose call sender makes no
  /// calls.
  static Services services(Path scratch, InstantSource clock) {
    return services(scratch, clock, new MemoryJobStore(new MemoryJobStore.Files()));
  }

  private static Services services(Path scratch, InstantSource clock, JobStore store) {
    var scheduler =
        new Scheduler(
            OPTIONS,
            store,
            Telemetry.Deliveries.NONE,
            clock,
            new Random(1),
            new JobSimulator(OPTIONS, new TemporarySqliteStores(scratch), store.reader(), clock));
    var log =
        new SimulatedLog(
            command -> {
              throw never(command);
            },
            _ -> 0,
            () -> false);
    var callSender =
        new SimulatedCallSender(
            new SimulatedCallSender.World(
                clock,
                clock,
                () -> Duration.ZERO,
                request -> {
                  throw never(request);
                }));
    return scheduler.connect(log, callSender, () -> null, Tracing.NONE).services();
  }

  private static JobDraft draft(Duration interval) {
    return new JobDraft(
        new JobValues()
            .set(JobSchema.ID, "job")
            .set(JobSchema.INTERVAL, new JobInterval.Exact(interval))
            .set(JobSchema.ANCHOR, FROM)
            .set(JobSchema.MISFIRE_POLICY, Misfire.FIRE_ALL)
            .set(JobSchema.WEBHOOK_URL, "http://receiver.test/new"),
        null,
        null,
        NamespaceName.DEFAULT);
  }

  private static AssertionError never(Object what) {
    return new AssertionError("a simulation stays by itself: " + what);
  }

  private JobSimulation play(Duration interval, Script script) {
    return services(directory.resolve("scratch"), FROZEN_CLOCK)
        .insight()
        .simulate(draft(interval), script);
  }

  @Test
  void knowsTheCalendarsOfTheCluster() {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    Exclusions hour = Exclusions.parse("zone UTC\nexact 2026-06-01T00:01:00Z/2026-06-01T00:03:00Z");
    store.write(writer -> {
      writer.calendars().put(new Calendar("closed", hour, null, 1, FROM, FROM));
      return true;
    });
    JobDraft draft = draft(MINUTE).with(JobSchema.EXCLUDE_CALENDARS, List.of("closed"));
    JobSimulation played =
        services(directory.resolve("scratch"), FROZEN_CLOCK, store)
            .insight()
            .simulate(draft, script(MINUTE.multipliedBy(5), WELL));
    assertEquals(
        List.of(FROM.plusSeconds(180), FROM.plusSeconds(240)),
        played.executions().stream().map(each -> each.execution().due()).toList());
  }

  @Test
  void simulatesAJobThatIsDueImmediately() {
    JobDraft draft =
        new JobDraft(
            new JobValues()
                .set(JobSchema.DELAY, Duration.ZERO)
                .set(JobSchema.WEBHOOK_URL, "http://receiver.test/new"),
            null,
            null,
            NamespaceName.DEFAULT);
    Script script = new Script(FROM.plusNanos(123_456), FROM.plus(MINUTE), List.of(), WELL, null);
    JobSimulation played =
        services(directory.resolve("scratch"), FROZEN_CLOCK).insight().simulate(draft, script);
    assertEquals(1, played.executions().getFirst().calls().size());
  }

  @Test
  void endsAtItsTimeLimitInTheMiddleOfASearch() {
    // After its first run, the job must skip 900 days and test 200 rules on each of them.
    String rules = "\nrule FREQ=DAILY 2001-01-01T03:00 PT1S - - -".repeat(199);
    String closed = "\nrule FREQ=DAILY 2026-06-03T00:00 PT24H - 2028-11-19T00:00 -";
    Exclusions costly = Exclusions.parse("zone UTC" + rules + closed);
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    store.write(writer -> {
      writer.calendars().put(new Calendar("costly", costly, null, 1, FROM, FROM));
      return true;
    });
    // Time passes with the work done: the limit of five seconds is 1,000,000 steps.
    long[] steps = {0};
    WorkMeter meter = more -> steps[0] += more;
    InsightService insight =
        services(directory.resolve("scratch"), () -> FROM.plusMillis(steps[0] / 200), store)
            .insight();
    JobDraft draft = draft(Duration.ofDays(1)).with(JobSchema.EXCLUDE_CALENDARS, List.of("costly"));
    JobSimulation played =
        meter.measure(() -> insight.simulate(draft, script(Duration.ofDays(2), WELL)));
    assertEquals(End.TIME, played.end());
    assertTrue(steps[0] < 1_100_000, steps[0] + " steps");
  }

  @Test
  @Tag("extended")
  void appliesQueueLimitsAndSkipsTheTimeSpentWaiting() {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    Queue.Rate weekly = new Queue.Rate(1, Duration.ofDays(7));
    store.write(writer -> {
      writer.queues().settings().put(new Queue("mail", weekly, 0, 1, false, null));
      return true;
    });
    JobSimulation played =
        services(directory.resolve("scratch"), FROZEN_CLOCK, store)
            .insight()
            .simulate(
                draft(Duration.ofDays(1)).with(JobSchema.QUEUE, "mail"),
                script(Duration.ofDays(365), WELL));
    assertEquals(End.COMPLETE, played.end());
    List<Instant> calls =
        played.executions().stream().flatMap(each -> each.calls().stream()).toList();
    assertEquals(52, calls.size());
    // The calls are slightly more than a week apart, so the receiver never sees two in one week.
    Duration late = Duration.between(FROM.plus(Duration.ofDays(1 + 7 * 51)), calls.getLast());
    assertTrue(late.isPositive() && late.compareTo(Duration.ofSeconds(5)) < 0, "late by " + late);
  }

  @Test
  void appliesTheLimitsOfTheJobsOwnKey() {
    KeyOverrides.Limits weekly = new KeyOverrides.Limits(0, new Queue.Rate(1, Duration.ofDays(7)));
    Queue queue =
        Queue.unlimited("mail")
            .copy(it -> {
              it.keyRate = new Queue.Rate(1, Duration.ofSeconds(1));
              it.keyOverrides = new KeyOverrides(Map.of("acme", weekly));
            });
    JobSimulation played =
        services(
                directory.resolve("scratch"),
                FROZEN_CLOCK,
                new MemoryJobStore(new MemoryJobStore.Files()))
            .insight()
            .simulate(
                draft(Duration.ofDays(1))
                    .with(JobSchema.QUEUE, "mail")
                    .with(JobSchema.CONCURRENCY_KEY, "acme"),
                new Script(
                    FROM.plusSeconds(1), FROM.plus(Duration.ofDays(20)), List.of(), WELL, queue));
    assertEquals(3, played.executions().stream().mapToInt(each -> each.calls().size()).sum());
  }

  private static Script script(Duration span, Receiver receiver, Outage... outages) {
    return new Script(FROM.plusSeconds(1), FROM.plus(span), List.of(outages), receiver, null);
  }

  @Test
  void skipsYearsInWhichNothingIsDue() {
    JobSimulation played = play(Duration.ofDays(200), script(Duration.ofDays(3_650), WELL));
    assertEquals(End.COMPLETE, played.end());
    assertEquals(18, played.executions().size());
    played
        .executions()
        .forEach(each -> {
          assertEquals(Outcome.COMPLETED, each.execution().outcome());
          assertEquals(List.of(each.execution().due()), each.calls());
        });
  }

  @Test
  @Tag("extended")
  void endsAtItsLimits() {
    JobSimulation many = play(Duration.ofSeconds(1), script(Duration.ofDays(1), WELL));
    assertEquals(End.MOST_EXECUTIONS, many.end());
    assertEquals(FROM.plusSeconds(1_001), many.until());
    AtomicInteger looks = new AtomicInteger();
    InstantSource hasty = () -> FROM.plusSeconds(looks.incrementAndGet());
    JobSimulation late =
        services(directory.resolve("scratch"), hasty)
            .insight()
            .simulate(draft(MINUTE), script(Duration.ofDays(1), WELL));
    assertEquals(End.TIME, late.end());
  }

  @Test
  void reportsACallThatWasNeverRecorded() {
    Outage amidst = new Outage(FROM.plusSeconds(65), FROM.plusSeconds(70));
    Receiver slow = new Receiver(Duration.ofSeconds(10), 200, 0);
    var first = play(MINUTE, script(Duration.ofSeconds(100), slow, amidst)).executions().getFirst();
    assertEquals(List.of(FROM.plusSeconds(60), FROM.plusSeconds(70)), first.calls());
    assertEquals(Outcome.COMPLETED, first.execution().outcome());
  }

  @Test
  void rejectsAnInvalidJob() {
    Bounds over = new Bounds(null, FROM.minusSeconds(5), 0);
    InsightService insight = services(directory.resolve("scratch"), FROZEN_CLOCK).insight();
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () ->
                insight.simulate(
                    draft(MINUTE).with(JobSchema.LAST_DATE, over.last()), script(MINUTE, WELL)));
    assertEquals("/last_date", refusal.problem().errors().getFirst().pointer());
  }

  @Test
  void providesOneTemporaryStoreAtATimeAndDeletesIt() throws Exception {
    Path folder = directory.resolve("scratch");
    Files.createDirectories(folder.resolve("left"));
    TemporarySqliteStores scratch = new TemporarySqliteStores(folder, Duration.ZERO);
    assertFalse(Files.exists(folder));
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    var first =
        CompletableFuture.supplyAsync(() ->
            scratch.withStore(store -> {
              begun.countDown();
              await(end);
              return store.applied().index();
            }));
    begun.await();
    ProblemException busy =
        assertThrows(ProblemException.class, () -> scratch.withStore(store -> store));
    assertEquals(Problem.Kind.UNAVAILABLE, busy.problem().kind());
    end.countDown();
    assertEquals(-1L, first.get().longValue());
    assertFalse(Files.exists(folder));
    assertThrows(IllegalStateException.class, () -> scratch.withStore(SimulateTest::broken));
    assertEquals(-1L, scratch.withStore(store -> store.applied().index()).longValue());
  }

  private static Object broken(Object store) {
    throw new IllegalStateException("of the work alone");
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
