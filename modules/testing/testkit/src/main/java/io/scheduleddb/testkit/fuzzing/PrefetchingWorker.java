package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.testkit.promises.LeasingAheadHarmsNothing;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// A worker with one slot that leases ahead as the SDKs do. It runs the leases of one response in
/// turn, and reports them together. Its process can be frozen or killed at any time, and a job
/// whose ID begins with [#CRASHING] kills it.
final class PrefetchingWorker {
  static final String CRASHING = "crashing";

  private static final Duration MAX_HOLD = Duration.ofMillis(100);
  private static final Duration MAX_SINCE_POLL = Duration.ofMillis(750);

  private final SimulatedCluster cluster;
  private final Random random;
  private final LeaseRequest template;
  private final LeasingAheadHarmsNothing promise;
  private int process;
  private int polls;
  private Instant frozenUntil = Instant.MIN;

  /// @param lastStart the time after which the held leases are released
  private record Round(List<GrantedLease> leases, Instant lastStart, List<LeaseReport> reports) {}

  /// Starts a worker whose polls differ from `template` only in their ID.
  PrefetchingWorker(
      SimulatedCluster cluster, LeaseRequest template, LeasingAheadHarmsNothing promise) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.template = template;
    this.promise = promise;
    within(500, this::poll);
  }

  /// Loses the leases and the unsent reports, and restarts the process.
  void kill() {
    process++;
    within(2_000, this::poll);
  }

  void freeze(Duration span) {
    frozenUntil = cluster.now().plus(span);
  }

  private void poll() {
    String id = "r" + polls++;
    poll(
        new LeaseRequest(
            template.queue(), template.handlers(), template.worker(), 1, id, template.prefetch()),
        cluster.now());
  }

  private void poll(LeaseRequest request, Instant firstSent) {
    int polling = process;
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    if (polling != process) {
      return;
    }
    if (leases == null || (!leases.isEmpty() && random.nextInt(10) == 0)) {
      within(1_000, () -> poll(request, firstSent));
    } else if (leases.isEmpty()) {
      within(1_500, this::poll);
    } else {
      within(random.nextInt(4) == 0 ? 1_200 : 20, () -> receive(leases, firstSent));
    }
  }

  private void receive(List<GrantedLease> leases, Instant firstSent) {
    Instant held = cluster.now().plus(MAX_HOLD);
    Instant sent = firstSent.plus(MAX_SINCE_POLL);
    run(new Round(leases, held.isBefore(sent) ? held : sent, new ArrayList<>()));
  }

  private void run(Round round) {
    int next = round.reports.size();
    if (next == round.leases.size() || (next > 0 && cluster.now().isAfter(round.lastStart))) {
      for (GrantedLease lease : round.leases.subList(next, round.leases.size())) {
        round.reports.add(
            new LeaseReport(lease.token(), new LeaseReport.Release(Duration.ZERO, null)));
      }
      report(round.reports);
      return;
    }
    GrantedLease lease = round.leases.get(next);
    promise.started(lease, next > 0, cluster.now());
    if (lease.job().value().startsWith(CRASHING)) {
      kill();
    } else {
      round.reports.add(new LeaseReport(lease.token(), new LeaseReport.Complete(null)));
      within(30, () -> run(round));
    }
  }

  private void report(List<LeaseReport> reports) {
    int reporting = process;
    boolean isAnswered =
        cluster.someNode().await(services -> services.leases().report(reports)) != null;
    if (reporting == process) {
      within(isAnswered ? 200 : 1_000, isAnswered ? this::poll : () -> report(reports));
    }
  }

  /// Runs an action once the process is thawed, unless it is killed first.
  private void within(int millis, Runnable action) {
    int scheduling = process;
    cluster.after(
        Duration.ofMillis(1 + random.nextInt(millis)),
        () -> {
          if (scheduling == process && cluster.now().isBefore(frozenUntil)) {
            within(200, action);
          } else if (scheduling == process) {
            action.run();
          }
        });
  }
}
