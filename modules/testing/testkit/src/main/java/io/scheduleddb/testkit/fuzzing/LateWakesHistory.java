package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.testkit.promises.WakesKeepTheirWaits;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/// A random history of workers that ask for another pass after they have suspended an execution.
/// [WakesKeepTheirWaits] must hold.
final class LateWakesHistory {
  private static final String QUEUE = "work";
  private static final int JOBS = 12;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final Instant sleepEnd;
  private final List<LeaseReport.Wait> sleep;
  private final WakesKeepTheirWaits promise;
  private boolean asksForWakes = true;

  LateWakesHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.start(3, true, false);
    client = new ResumableClient(cluster);
    sleepEnd = cluster.now().plus(Duration.ofMinutes(10));
    sleep = List.of(new LeaseReport.Sleep("s", Duration.ZERO, sleepEnd));
    promise = new WakesKeepTheirWaits();
  }

  void play() {
    LeaseRequest request =
        new LeaseRequest(QUEUE, ResumableHandlers.offered(List.of("run")), "w", 1, null);
    var _ = new SimulatedWorker(cluster, request, false, this::handle);
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < JOBS; i++) {
      JobValues job =
          new JobValues()
              .set(JobSchema.DELAY, Duration.ZERO)
              .set(JobSchema.QUEUE, QUEUE)
              .set(JobSchema.HANDLER, "run")
              .set(JobSchema.MAX_ATTEMPTS, 100L)
              .set(JobSchema.MAX_BACKOFF, Duration.ofSeconds(1))
              .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5));
      client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
      if (random.nextInt(3) == 0) {
        faults.step();
      }
      cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
    }
    asksForWakes = false;
    setup.operator().endFaults();
    cluster.advance(Duration.ofMinutes(2));
    promise.checkBeforeDeadline();
    cluster.advance(Duration.between(cluster.now(), sleepEnd));
  }

  private void handle(GrantedLease lease) {
    boolean hasSlept = ResumableClient.done(lease, "s") != null;
    promise.received(lease, hasSlept);
    // These can overtake the suspension, repeat each other, and arrive after the next lease.
    for (int i = asksForWakes ? random.nextInt(3) : 0; i > 0; i--) {
      cluster.after(Duration.ofMillis(random.nextInt(3_000)), () -> wake(lease));
    }
    client.report(
        lease, hasSlept ? new LeaseReport.Complete(null) : new LeaseReport.AwaitAny(sleep, null));
  }

  private void wake(GrantedLease lease) {
    var action = new LeaseReport.AwaitAny(sleep, new LeaseReport.Snooze(Duration.ZERO, null));
    List<ReportResult> results =
        cluster
            .someNode()
            .await(services ->
                services.leases().report(List.of(new LeaseReport(lease.token(), action))));
    if (results != null && results.getFirst() instanceof ReportResult.Accepted) {
      promise.woken(lease);
    }
  }
}
