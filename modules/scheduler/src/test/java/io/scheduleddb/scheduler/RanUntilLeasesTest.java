package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.Outcome.CANCELLED;
import static io.scheduleddb.api.job.Outcome.UNKNOWN;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a restore does with leases, waits and children if it knows until when the old cluster ran.
@Tag("extended")
class RanUntilLeasesTest extends RanUntilFixture {
  private static final int TWO_DAYS = 2 * 86_400;

  private ParentFixture parents() {
    return new ParentFixture(cluster);
  }

  private GrantedLease lease(String id) {
    parents().create(id, ParentFixture.job(null));
    return parents().take();
  }

  private void report(GrantedLease lease, LeaseReport.Action action) {
    assertTrue(!(parents().workers().report(lease, action) instanceof ReportResult.Rejected));
  }

  private static LeaseReport.Sleep sleep(int seconds) {
    return new LeaseReport.Sleep("nap", Duration.ofSeconds(seconds), null);
  }

  private JobId awaitChild(GrantedLease parent) {
    JobId child = parents().createChild(parent, "g", "a", ParentFixture.job(null));
    report(parent, new LeaseReport.AwaitChildren("g", null));
    return child;
  }

  @Test
  void onlyTheWaitsThatEndLaterContinue() {
    for (int seconds : List.of(50, 150)) {
      Duration length = Duration.ofSeconds(seconds);
      report(lease("sleep" + seconds), sleep(seconds));
      report(lease("snooze" + seconds), new LeaseReport.Snooze(length, null));
      report(
          lease("event" + seconds),
          new LeaseReport.AwaitAny(List.of(new LeaseReport.AwaitEvent("e", length)), null));
    }
    lease("leased");
    lease("cancelled");
    cluster.ask(jobs -> jobs.cancel(new JobId("cancelled"), null, Precondition.none()));
    parents().create("queued", ParentFixture.job(null));
    assertEquals(0, restore(100, 110).group(Kind.OPEN).count());

    List.of("sleep50", "snooze50", "event50", "leased", "queued")
        .forEach(id -> expect(id, UNKNOWN));
    expect("cancelled", CANCELLED);
    advance(60);
    assertEquals(
        List.of("sleep150", "snooze150", "event150"),
        parents().polledIds().stream().map(JobId::value).toList());
  }

  @Test
  void aFanOutContinuesWithItsStepsAfterARedelivery() {
    GrantedLease first = lease("parent");
    report(first, new LeaseReport.SaveStep("paid", "1"));
    JobId child = awaitChild(first);
    JobId grandchild = awaitChild(parents().take());
    assertEquals(3, restore(100, 110).group(Kind.UNKNOWN).count());
    assertEquals(List.of(), parents().polledIds());

    redeliver();
    for (GrantedLease lease : parents().poll()) {
      report(
          lease,
          lease.job().equals(grandchild)
              ? LeaseFixture.COMPLETE
              : new LeaseReport.AwaitChildren("g", null));
    }
    GrantedLease middle = parents().take();
    assertEquals(child, middle.job());
    report(middle, LeaseFixture.COMPLETE);
    List<StoredStep> steps = Objects.requireNonNull(parents().take().steps()).steps();
    assertEquals(
        List.of("paid", "g"),
        steps.stream().filter(StoredStep::isDone).map(StoredStep::name).toList());
    assertTrue(steps.getLast().group().counts().isComplete());
  }

  @Test
  void aParentKeepsWaitingForASleepingChild() {
    awaitChild(lease("parent"));
    report(parents().take(), sleep(2 * TWO_DAYS));
    assertEquals(0, restore(TWO_DAYS, TWO_DAYS).group(Kind.UNKNOWN).count());
    expect("parent");
  }

  @Test
  void aPausedParentWaitsForTheRedeliveryOfItsChild() {
    JobId child = awaitChild(lease("parent"));
    parents().take();
    cluster.apply(new PauseCommand.PauseJob(new JobId("parent"), null, List.of()));
    assertEquals(List.of(child), restore(100, 110).group(Kind.UNKNOWN).examples());
    redeliver();
    cluster.resume("parent");
    report(parents().take(), LeaseFixture.COMPLETE);
    assertEquals(List.of(new JobId("parent")), parents().polledIds());
  }

  @Test
  void theTimesThatASleepingExecutionBlocksAreNotUnknown() {
    parents().workers().create(JobSamples.every("r", Duration.ofSeconds(10), in(0)));
    advance(10);
    report(parents().take(), sleep(500));
    assertEquals(0, restore(100, 110).group(Kind.UNKNOWN).count());
  }
}
