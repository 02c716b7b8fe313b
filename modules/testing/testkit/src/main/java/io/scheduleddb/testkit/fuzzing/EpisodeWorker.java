package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.testkit.model.PlannedSchedule;
import io.scheduleddb.testkit.model.PlannedSchedule.Episode;
import io.scheduleddb.testkit.promises.StoppedSchedulesAreReported;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.List;

/// The worker of one [PlannedSchedule]. It has one slot, and repeats a request until it succeeds.
final class EpisodeWorker {

  static final int QUICK_ATTEMPTS = 5;
  static final Duration HEARTBEAT = Duration.ofMinutes(10);

  private static final Duration POLL = Duration.ofSeconds(45);
  private static final Duration SNOOZE = Duration.ofMinutes(7);
  private static final String SLEEP = "sleep";

  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final PlannedSchedule plan;
  private final StoppedSchedulesAreReported promise;
  private int polls;
  private int failures;

  EpisodeWorker(
      SimulatedCluster cluster, PlannedSchedule plan, StoppedSchedulesAreReported promise) {
    this.cluster = cluster;
    this.client = new ResumableClient(cluster);
    this.plan = plan;
    this.promise = promise;
  }

  /// Polls from now on.
  void poll() {
    Episode episode = plan.episodeAt(cluster.now());
    if (isAbsent(episode)) {
      cluster.after(POLL, this::poll);
      return;
    }
    String handler = episode == Episode.RENAMED_HANDLER ? "renamed" : SchedulePlanner.HANDLER;
    LeaseRequest request =
        new LeaseRequest(
            plan.id().value(),
            ResumableHandlers.offered(List.of(handler)),
            plan.id().name(),
            1,
            "r" + polls++);
    client.insist(
        services -> services.leases().lease(request),
        leases -> {
          if (leases.isEmpty()) {
            cluster.after(POLL, this::poll);
          } else {
            work(leases.getFirst());
          }
        });
  }

  private boolean isAbsent(Episode episode) {
    return switch (episode) {
      case NO_WORKER, DEPLOYMENT, PAUSED_JOB -> true;
      case ABANDONED_QUICK_RETRY -> failures > 0;
      case ABANDONED_RETRY -> failures >= QUICK_ATTEMPTS;
      default -> false;
    };
  }

  private void work(GrantedLease lease) {
    LeaseReport.Action action = action();
    failures += action instanceof LeaseReport.Fail ? 1 : 0;
    if (action instanceof LeaseReport.Complete && lease.job().equals(plan.id())) {
      promise.succeeded(cluster.now());
    }
    client.insist(
        services -> services.leases().report(List.of(new LeaseReport(lease.token(), action))),
        _ -> {
          if (action instanceof LeaseReport.Heartbeat) {
            cluster.after(HEARTBEAT, () -> work(lease));
          } else {
            poll();
          }
        });
  }

  private LeaseReport.Action action() {
    return switch (plan.episodeAt(cluster.now())) {
      case SNOOZING -> new LeaseReport.Snooze(SNOOZE, null);
      case ENDLESS_RETRIES, DEFAULT_RETRIES, ABANDONED_QUICK_RETRY, ABANDONED_RETRY ->
          new LeaseReport.Fail("failed", false, null, null, null);
      case PERMANENT_FAILURES -> new LeaseReport.Fail("failed", true, null, null, null);
      case SLOW, BUSY_WORKER -> new LeaseReport.Heartbeat(null, null, null);
      case SLEEPING -> new LeaseReport.Sleep(SLEEP, Duration.ZERO, plan.until().plusSeconds(1));
      case NO_WORKER, RENAMED_HANDLER, PAUSED_QUEUE, DEPLOYMENT, PAUSED_JOB, UNEVENTFUL ->
          new LeaseReport.Complete(null);
    };
  }
}
