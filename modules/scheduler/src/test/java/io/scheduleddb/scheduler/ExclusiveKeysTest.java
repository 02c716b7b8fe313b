package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A key with a limit of one is held until the outcome. Any other limit counts only running work.
class ExclusiveKeysTest {
  private static final String KEY = "account";
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final LeaseReport.Action SLEEP = new LeaseReport.Sleep("nap", MINUTE, null);
  private static final LeaseReport.Action FAIL =
      new LeaseReport.Fail("down", false, MINUTE, null, null);

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture jobs;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    jobs = new ParentFixture(simulation);
    workers = jobs.workers();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private void set(Consumer<Queue.Changes> change) {
    simulation.apply(new QueueCommand.PutQueue(Queue.unlimited("work").copy(change), false));
  }

  private static KeyOverrides limit(int concurrency) {
    return new KeyOverrides(Map.of(KEY, new KeyOverrides.Limits(concurrency, null)));
  }

  /// Delays the job `first`, and creates `second` and `third` with its key.
  private void delayFirst(JobValues first, LeaseReport.Action delay) {
    jobs.create("first", first);
    workers.report(jobs.take(), delay);
    jobs.create("second", ParentFixture.job(KEY));
    jobs.create("third", ParentFixture.job(KEY));
  }

  private List<String> polled() {
    return jobs.polledIds().stream().map(JobId::value).toList();
  }

  static Stream<LeaseReport.Action> delays() {
    return Stream.of(SLEEP, FAIL, new LeaseReport.Snooze(MINUTE, null));
  }

  static LongStream seeds() {
    long first = Long.getLong("keys.firstSeed", 1);
    return LongStream.range(first, first + Long.getLong("keys.seeds", 10));
  }

  /// The oracle uses only the leases: one key's jobs must appear in unbroken runs, in order.
  @ParameterizedTest
  @MethodSource("seeds")
  void jobsKeepTheirOrderAndExclusionThroughOutagesSleepsAndFailovers(long seed) {
    Random random = new Random(seed);
    List<String> ids = IntStream.range(0, 4).mapToObj(i -> "job" + i).toList();
    ids.forEach(id -> jobs.create(id, ParentFixture.job(KEY)));
    int outageStart = random.nextInt(6);
    List<String> runs = new ArrayList<>();
    List<String> completed = new ArrayList<>();

    for (int minute = 0; minute < 300 && completed.size() < ids.size(); minute++) {
      for (GrantedLease lease : jobs.poll()) {
        String id = lease.job().value();
        if (runs.isEmpty() || !runs.getLast().equals(id)) {
          runs.add(id);
        }
        assertEquals(runs.subList(0, runs.size() - 1), completed);
        if (minute >= outageStart && minute < outageStart + 30) {
          workers.report(lease, LeaseFixture.FAIL);
        } else if (random.nextBoolean()) {
          workers.report(lease, new LeaseReport.Sleep("nap" + minute, MINUTE, null));
        } else {
          workers.report(lease, LeaseFixture.COMPLETE);
          completed.add(id);
        }
      }
      switch (random.nextInt(20)) {
        case 0 -> simulation.crash();
        case 1 -> simulation.depose();
        default -> {}
      }
      simulation.advance(MINUTE);
    }

    assertEquals(ids, runs);
    assertEquals(ids, completed);
  }

  @ParameterizedTest
  @MethodSource("delays")
  void aKeyWithALimitOfOneIsHeld(LeaseReport.Action delay) {
    delayFirst(ParentFixture.job(KEY), delay);

    assertEquals(List.of(), polled());
    workers.advance(61);
    assertEquals(List.of("first"), polled());
  }

  @ParameterizedTest
  @MethodSource("delays")
  void aHigherLimitCountsOnlyRunningWork(LeaseReport.Action delay) {
    set(it -> it.keyConcurrency = 2);
    delayFirst(ParentFixture.job(KEY), delay);

    assertEquals(List.of("second", "third"), polled());
    workers.advance(55);
    assertEquals(List.of(), polled());
  }

  @ParameterizedTest
  @MethodSource("delays")
  void anOverrideDecidesForItsKey(LeaseReport.Action delay) {
    set(it -> {
      it.keyConcurrency = 2;
      it.keyOverrides = limit(1);
    });
    delayFirst(ParentFixture.job(KEY), delay);
    assertEquals(List.of(), polled());

    set(it -> {
      it.keyConcurrency = 2;
      it.keyOverrides = limit(2);
    });

    assertEquals(List.of("second", "third"), polled());
  }

  @Test
  void keyBackoffHoldKeepsAShareOfAHigherLimit() {
    set(it -> {
      it.keyConcurrency = 2;
      it.keyBackoff = Queue.KeyBackoff.HOLD;
    });
    delayFirst(ParentFixture.job(KEY), FAIL);

    assertEquals(List.of("second"), polled());
  }

  @Test
  void holdKeyFalseReleasesTheKeyInASleep() {
    delayFirst(ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, false), SLEEP);

    assertEquals(List.of("second"), polled());
  }

  @Test
  void holdKeyFalseKeepsTheKeyInABackoff() {
    delayFirst(ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, false), FAIL);

    assertEquals(List.of(), polled());
  }

  @Test
  void holdKeyFalseReachesAJobThatIsAsleep() {
    JobValues first =
        ParentFixture.job(KEY)
            .set(JobSchema.DELAY, null)
            .set(JobSchema.TIMESTAMP, Simulation.START);
    delayFirst(first, SLEEP);

    JobDraft changed =
        new JobDraft(
            first.copy().set(JobSchema.HOLD_KEY, false), null, null, NamespaceName.DEFAULT);
    simulation.ask(it -> it.replace(changed, null, Precondition.none()));

    assertEquals(List.of("second"), polled());
  }

  @Test
  void aParentLendsItsKeyOnlyToItsChild() {
    jobs.create("parent", ParentFixture.job(KEY));
    GrantedLease parent = jobs.take();
    jobs.create("other", ParentFixture.job(KEY));
    JobId child = jobs.createChild(parent, "parts", "a", ParentFixture.job(KEY));
    workers.report(parent, new LeaseReport.AwaitChildren("parts", null));

    GrantedLease lease = jobs.take();
    assertEquals(child, lease.job());
    workers.report(lease, LeaseFixture.COMPLETE);
    workers.advance(1);
    assertEquals(List.of("parent"), polled());
  }

  @Test
  void aSleepReleasesItsKeyDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    delayFirst(ParentFixture.job(KEY), SLEEP);

    assertEquals(List.of("second"), polled());
  }

  @Test
  void keyBackoffHoldIsAcceptedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    Queue queue =
        Queue.unlimited("work")
            .copy(it -> {
              it.keyConcurrency = 2;
              it.keyBackoff = Queue.KeyBackoff.HOLD;
            });
    simulation.askServices(it -> it.queues().put(queue, null));
    delayFirst(ParentFixture.job(KEY), FAIL);

    assertEquals(List.of("second"), polled());
  }

  @Test
  void aBackoffKeepsItsShareDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    set(it -> it.keyConcurrency = 2);
    delayFirst(ParentFixture.job(KEY), FAIL);

    assertEquals(List.of("second"), polled());
  }
}
