package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.store.Front;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests an execution that is suspended during the upgrade from release 1.2.
@Tag("extended")
class UpgradedWaitsTest {
  private static final LeaseRequest POLL =
      new LeaseRequest("work", ResumableHandlers.offered(List.of("run")), "w1", 1, null);

  @TempDir Path directory;

  @Test
  void aSleepOfRelease12ContinuesWithOrdersAndEvents() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_2;
      LeaseFixture workers = new LeaseFixture(simulation);
      workers.enqueue("a");
      GrantedLease first = workers.poll(POLL).getFirst();
      workers.report(first, new LeaseReport.SaveStep("charge", "1"));
      workers.report(first, new LeaseReport.Sleep("trial", Duration.ofSeconds(10), null));

      simulation.format = LogFormat.NEWEST;
      simulation.apply(
          new ManualRunCommand.SendEvent(first.job(), first.due(), "paid", "true", null));
      workers.advance(9);
      assertEquals(List.of(), workers.poll(POLL));
      workers.advance(2);

      StepList list = Objects.requireNonNull(workers.poll(POLL).getFirst().steps());
      assertEquals(
          List.of("charge 1", "trial 4", "paid 3"),
          list.steps().stream().map(step -> step.name() + " " + step.order()).toList());
      assertEquals(4, list.lastOrder());
    }
  }

  @Test
  void theWaitsOfRelease12StoreNoDeadlineOfTheirOwn() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_2;
      LeaseFixture workers = new LeaseFixture(simulation);
      workers.enqueue("a");
      Duration delay = Duration.ofSeconds(2);
      for (LeaseReport.Action wait :
          List.<LeaseReport.Action>of(
              new LeaseReport.Sleep("s", delay, null),
              new LeaseReport.Sleep("over", Duration.ZERO, null),
              new LeaseReport.AwaitChildren("none", delay),
              new LeaseReport.Snooze(delay, null))) {
        workers.report(workers.poll(POLL).getFirst(), wait);
        for (int second = 0; second <= 3; second++) {
          assertEquals(List.of(), simulation.store().reader().leases().waitDeadlines(Front.of(1)));
          workers.advance(1);
        }
      }
      assertEquals(1, workers.poll(POLL).size());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGroupOfRelease12EndsAfterADayOnlyIfItsHandlerSetsThatTimeout(boolean isExplicit) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_2;
      ParentFixture parents = new ParentFixture(simulation);
      parents.create("parent", ParentFixture.job(null));
      GrantedLease first = parents.take();
      JobId child = parents.createChild(first, "parts", "k", ParentFixture.job(null));
      var wait = new LeaseReport.AwaitChildren("parts", isExplicit ? Duration.ofDays(1) : null);
      parents.workers().report(first, wait);
      parents.workers().report(parents.take(), new LeaseReport.Snooze(Duration.ofDays(3), null));

      simulation.format = LogFormat.NEWEST;
      simulation.sleep(Duration.ofDays(1));
      parents.workers().report(parents.take(), wait);
      assertEquals(isExplicit ? 1 : 0, parents.poll().size());
      assertEquals(isExplicit, simulation.job(child.value()).status() == JobStatus.CANCELLED);

      simulation.sleep(Duration.ofDays(1));
      parents.workers().advance(400);
      assertEquals(isExplicit, simulation.job(child.value()).status() == JobStatus.CANCELLED);
    }
  }

  @Test
  void aSnoozeOfRelease12KeepsItsEndThroughAPause() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_2;
      LeaseFixture workers = new LeaseFixture(simulation);
      workers.enqueue("a");
      GrantedLease first = workers.poll(POLL).getFirst();
      workers.report(first, new LeaseReport.Snooze(Duration.ofSeconds(10), null));

      simulation.format = LogFormat.NEWEST;
      simulation.apply(new PauseCommand.PauseJob(first.job(), null, List.of()));
      simulation.apply(new PauseCommand.EndPause(first.job(), null, null, null));
      workers.advance(9);
      assertEquals(List.of(), workers.poll(POLL));
      workers.advance(2);
      assertEquals(1, workers.poll(POLL).size());
    }
  }
}
