package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How a restored cluster handles the backup's pending entries. The old cluster kept running until
/// [#DISASTER], and the backup has no record of that time.
@Tag("extended")
class RestorationTest {
  private static final Instant BACKUP = in(15);
  private static final Instant DISASTER = in(65);
  private static final Instant NOW = in(120);
  private static final LogPosition FIRST = new LogPosition(9, 1_790_000_000_000_000L);

  @TempDir Path directory;
  private Simulation old;

  @BeforeEach
  void begin() {
    old = new Simulation(directory.resolve("old"), 1);
  }

  private Path backup() {
    return directory.resolve("new").resolve("scheduled.db");
  }

  /// Makes the backup, and then runs the old cluster until it is lost.
  private void backUpAndLose() throws Exception {
    old.advance(Duration.between(old.now(), BACKUP));
    Files.createDirectories(directory.resolve("new"));
    old.store().copyTo(backup());
    old.advance(Duration.between(BACKUP, DISASTER));
    old.close();
  }

  private Simulation restored() {
    return restored(NOW);
  }

  private Simulation restored(Instant now) {
    try (SqliteJobStore store = TestStores.open(backup())) {
      new BackupRestorer(
              Simulation.options(
                  "node-1", new Simulation.Limits(Duration.ofSeconds(10), 1024, 128)),
              store,
              FIRST,
              now)
          .run(null);
      assertTrue(store.applied().index() >= FIRST.index());
      assertEquals(FIRST.term(), store.applied().term());
      return Simulation.resumed(directory.resolve("new"), store.applied(), now.plusSeconds(1));
    }
  }

  private static List<Instant> dues(Simulation simulation, String job) {
    return simulation.deliveries().stream()
        .filter(each -> each.job().value().equals(job))
        .map(Delivery::due)
        .toList();
  }

  @Test
  void aCallMadeAfterTheBackupIsRepeatedWithAHigherFence() throws Exception {
    old.apply(JobSamples.once("before", in(10)));
    old.apply(JobSamples.once("meanwhile", in(30)));
    old.apply(JobSamples.once("unreached", in(100)));
    old.apply(JobSamples.once("later", in(300)));
    backUpAndLose();
    assertEquals(List.of(in(30)), dues(old, "meanwhile"));
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(400));
      assertEquals(List.of(), dues(restored, "before"));
      assertEquals(List.of(in(30)), dues(restored, "meanwhile"));
      assertEquals(List.of(in(100)), dues(restored, "unreached"));
      assertEquals(List.of(in(300)), dues(restored, "later"));
      Delivery again = restored.deliveries().getFirst();
      Delivery first =
          old.deliveries().stream().filter(d -> d.due().equals(in(30))).findFirst().orElseThrow();
      assertEquals(first.executionId(), again.executionId());
      long highest = old.deliveries().stream().mapToLong(Delivery::fence).max().orElseThrow();
      assertTrue(again.fence() > highest, again.fence() + " after " + highest);
      assertTrue(restored.deliveries().stream().allMatch(d -> d.fence() > FIRST.index()));
    }
  }

  @Test
  void anAtMostOnceJobIsNotCalledAgainIfItsPauseHasEndedSinceTheBackup() throws Exception {
    Policies policies =
        new Policies(
            Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_MOST_ONCE);
    old.apply(JobSamples.every("r", Duration.ofSeconds(50), in(0), policies, Bounds.NONE));
    old.apply(JobSamples.atMostOnce("once", in(30)));
    for (String id : List.of("r", "once")) {
      old.apply(new PauseCommand.PauseJob(new JobId(id), null, List.of(), new Pause(in(40), null)));
    }
    backUpAndLose();
    assertEquals(2, old.deliveries().size());
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(35));
      assertEquals(List.of(in(150)), dues(restored, "r"));
      assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes("once"));
    }
  }

  @Test
  void anAtMostOnceJobIsNotReleasedAgain() throws Exception {
    old.apply(JobSamples.once("first", in(30)));
    JobCommand.CreateJob second = JobSamples.atMostOnce("second", in(0));
    old.apply(
        second.with(
            second
                .spec()
                .copy(it ->
                    it.schedule =
                        new Schedule.After(
                            List.of("first"), AfterOutcome.COMPLETED, Duration.ZERO, null))));
    backUpAndLose();
    assertEquals(1, dues(old, "second").size());

    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(60));
      assertEquals(List.of(in(30)), dues(restored, "first"));
      assertEquals(List.of(), dues(restored, "second"));
      assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes("second"));
    }
  }

  @Test
  void atMostOnceIsNotDeliveredAgain() throws Exception {
    old.apply(JobSamples.atMostOnce("granted", in(18)));
    old.apply(JobSamples.atMostOnce("not-granted", in(40)));
    old.apply(JobSamples.atMostOnce("later", in(125)));
    backUpAndLose();
    assertEquals(3, old.deliveries().size() + 1);
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(60));
      assertEquals(1, restored.deliveries().size());
      assertEquals(List.of(in(125)), dues(restored, "later"));
      for (String job : List.of("granted", "not-granted")) {
        assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes(job));
        assertEquals(JobStatus.FAILED, restored.job(job).status());
        assertTrue(String.valueOf(restored.job(job).reason()).contains("backup"));
      }
    }
  }

  /// This includes executions without an entry in the backup, where only the next one is stored.
  @Test
  void aRecurringAtMostOnceJobContinuesAfterTheRestore() throws Exception {
    Policies policies =
        new Policies(
            Policies.Misfire.FIRE_LAST, Policies.Overlap.SKIP, Policies.Guarantee.AT_MOST_ONCE);
    old.apply(
        JobSamples.every("r", Duration.ofSeconds(7), Simulation.START, policies, Bounds.NONE));
    backUpAndLose();
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(20));
      assertEquals(List.of(in(126), in(133), in(140)), dues(restored, "r"));
      List<Outcome> expected =
          IntStream.rangeClosed(1, 20)
              .mapToObj(i -> i <= 2 || i >= 18 ? Outcome.COMPLETED : Outcome.UNKNOWN)
              .toList();
      assertEquals(expected, restored.outcomes("r"));
    }
  }

  /// Makes each call take ten seconds, so that at the time of the backup, one is in flight and the
  /// others are waiting.
  private void slowly() {
    old.receiver = _ -> new Response(200, Duration.ofSeconds(10));
  }

  private static void expectUnknown(Simulation restored, String... jobs) {
    restored.advance(Duration.ofSeconds(300));
    assertEquals(List.of(), restored.deliveries());
    for (String job : jobs) {
      assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes(job), job);
    }
  }

  @Test
  void aQueuedAtMostOnceExecutionIsNotRepeated() throws Exception {
    slowly();
    old.apply(new QueueCommand.PutQueue(new Queue("mail", null, 1, 1, false, null), true));
    Queue.Rate rate = new Queue.Rate(4, Duration.ofMinutes(1));
    old.apply(new QueueCommand.PutQueue(new Queue("sms", rate, 0, 1, false, null), true));
    for (String job : List.of("a", "b", "c")) {
      old.apply(
          JobSamples.in(
              new QueuePlacement("mail", 5, null), JobSamples.atMostOnce("mail-" + job, in(14))));
      old.apply(
          JobSamples.in(
              new QueuePlacement("sms", 5, null), JobSamples.atMostOnce("sms-" + job, in(14))));
      old.apply(
          JobSamples.in(
              new QueuePlacement(null, 5, "key"), JobSamples.atMostOnce("key-" + job, in(14))));
    }
    backUpAndLose();
    assertEquals(9, old.deliveries().size());
    try (Simulation restored = restored()) {
      expectUnknown(
          restored, "mail-a", "mail-b", "mail-c", "sms-a", "sms-b", "sms-c", "key-a", "key-b",
          "key-c");
    }
  }

  /// Backs up a job during a backfill of its three executions, and returns their instants.
  private List<Instant> backUpAmidABackfill(Policies policies) throws Exception {
    Bounds three = new Bounds(null, null, 3);
    old.apply(JobSamples.every("r", Duration.ofSeconds(3), Simulation.START, policies, three));
    old.advance(Duration.ofSeconds(12));
    assertEquals(3, old.deliveries().size());
    slowly();
    List<Instant> dues = List.of(in(3), in(6), in(9));
    old.apply(new ManualRunCommand.BackfillJob(new JobId("r"), dues, null, true, null, false));
    backUpAndLose();
    assertEquals(6, old.deliveries().size());
    return dues;
  }

  @Test
  void aPendingAtMostOnceBackfillIsNotRepeated() throws Exception {
    backUpAmidABackfill(JobSamples.AT_MOST_ONCE);
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(300));
      assertEquals(List.of(), restored.deliveries());
      assertEquals(Collections.nCopies(3, Outcome.UNKNOWN), restored.outcomes("r"));
    }
  }

  /// As with any pending entry, it is unknown whether it was delivered after the backup.
  @Test
  void aPendingBackfillIsRepeatedWithTheSameId() throws Exception {
    List<Instant> dues = backUpAmidABackfill(JobSamples.RECURRING);
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(300));
      assertEquals(dues, dues(restored, "r"));
      assertEquals(
          old.deliveries().subList(0, 3).stream().map(Delivery::executionId).toList(),
          restored.deliveries().stream().map(Delivery::executionId).toList());
    }
  }

  /// There are more instants than fit in one command.
  @Test
  void aLongOutageLeavesNoBacklogForAnAtMostOnceJob() throws Exception {
    Policies policies =
        new Policies(
            Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_MOST_ONCE);
    old.apply(
        JobSamples.every("r", Duration.ofSeconds(1), Simulation.START, policies, Bounds.NONE));
    backUpAndLose();
    try (Simulation restored = restored(in(4_000))) {
      restored.advance(Duration.ofSeconds(5));
      assertEquals(in(4_001), dues(restored, "r").getFirst());
      assertEquals(4_007, restored.job("r").executions(), "each instant counts");
    }
  }

  @Test
  void aRecurringJobFollowsItsMisfirePolicy() throws Exception {
    old.apply(JobSamples.every("r", Duration.ofSeconds(10), in(4)));
    backUpAndLose();
    try (Simulation restored = restored()) {
      restored.advance(Duration.ofSeconds(10));
      assertEquals(List.of(in(114), in(124)), dues(restored, "r"));
      assertEquals(Outcome.COMPLETED, restored.outcomes("r").getFirst());
      assertEquals(9, restored.outcomes("r").stream().filter(Outcome.MISSED::equals).count());
    }
  }

  /// A cancel must not promise that no call is made if the old cluster may have made it.
  @Test
  void cancellingAnUncertainExecutionReportsInFlight() throws Exception {
    old.apply(JobSamples.once("meanwhile", in(30)));
    old.apply(JobSamples.once("later", in(300)));
    backUpAndLose();
    try (Simulation restored = restored()) {
      Reply meanwhile =
          restored.apply(
              new JobCommand.CancelJob(new JobId("meanwhile"), null, List.of(), List.of()));
      Reply later =
          restored.apply(new JobCommand.CancelJob(new JobId("later"), null, List.of(), List.of()));
      assertTrue(meanwhile.toString().contains("inFlight=true"), meanwhile.toString());
      assertTrue(later.toString().contains("inFlight=false"), later.toString());
      restored.advance(Duration.ofSeconds(400));
      assertEquals(List.of(), restored.deliveries());
      assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes("meanwhile"));
    }
  }

  @Test
  void allGrantsOfTheOldClusterAreRevoked() throws Exception {
    old.apply(JobSamples.once("soon", in(16)));
    backUpAndLose();
    try (Simulation restored = restored()) {
      List<Grant> grants = restored.store().reader().grants();
      assertTrue(!grants.isEmpty());
      for (Grant grant : grants) {
        assertEquals(List.of(), grant.owners());
        assertEquals(NOW, Objects.requireNonNull(grant.uncertainUntil()));
      }
      JobStore.Reader reader = restored.store().reader();
      restored.advance(Duration.ofSeconds(30));
      assertTrue(reader.grants().stream().noneMatch(each -> each.owners().isEmpty()));
    }
  }
}
