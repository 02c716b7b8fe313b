package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.step.ResumableHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Jobs that alternate between a large step and a sleep, and a worker with two slots that repeats
/// refused steps, as the SDKs do.
final class StepBacklog {
  private static final int SLOTS = 2;
  private static final int STEPS = 4;
  private static final int MAX_SECONDS = 900;
  private static final String VALUE = '"' + "x".repeat(50_000) + '"';

  private final LeaseFixture workers;
  private final int jobs;
  private final Map<JobId, Integer> storedSteps = new HashMap<>();
  private final List<GrantedLease> repeating = new ArrayList<>();
  private int completed;
  private int lostSteps;

  StepBacklog(ParentFixture parents, int jobs) {
    this.workers = parents.workers();
    this.jobs = jobs;
    for (int i = 0; i < jobs; i++) {
      parents.create("job" + i, ParentFixture.job(null));
    }
  }

  /// Asserts that all jobs complete, and that few steps run in vain.
  void drain(Runnable eachSecond) {
    for (int second = 0; second < MAX_SECONDS && completed < jobs; second++) {
      eachSecond.run();
      workers.advance(1);
      List<GrantedLease> leases = new ArrayList<>(repeating);
      repeating.clear();
      if (leases.size() < SLOTS) {
        List<String> handlers = ResumableHandlers.offered(List.of("run"));
        leases.addAll(
            workers.poll(new LeaseRequest("work", handlers, "w1", SLOTS - leases.size(), null)));
      }
      leases.forEach(this::run);
    }
    assertEquals(jobs, completed, storedSteps::toString);
    assertTrue(lostSteps > 0 && lostSteps <= 2 * jobs, "lost steps: " + lostSteps);
  }

  /// Runs an execution until it sleeps, completes or is refused.
  void run(GrantedLease lease) {
    int step = storedSteps.getOrDefault(lease.job(), 0);
    if (step == STEPS) {
      workers.report(lease, LeaseFixture.COMPLETE);
      completed++;
    } else if (!(workers.report(lease, new LeaseReport.SaveStep("s" + step, VALUE, false))
        instanceof ReportResult.Rejected(Problem problem))) {
      storedSteps.put(lease.job(), step + 1);
      workers.report(lease, new LeaseReport.Sleep("z" + step, Duration.ofSeconds(10), null));
    } else if (problem.kind() == Problem.Kind.LEASE_ENDED) {
      lostSteps++;
    } else {
      workers.report(lease, LeaseFixture.HEARTBEAT);
      repeating.add(lease);
    }
  }
}
