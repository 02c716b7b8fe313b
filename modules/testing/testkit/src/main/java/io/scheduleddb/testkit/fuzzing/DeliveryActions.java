package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;

/// Simulates users who request "retry now" or cancel single executions, and operators who pause all
/// deliveries.
final class DeliveryActions {
  private static final int LONGEST_PAUSE_MS = 30_000;

  private final SimulatedCluster cluster;
  private final RandomUsers users;

  /// Whether this history pauses deliveries. Most don't, because a pause stops the calls that the
  /// other checks need.
  private final boolean pauses;

  DeliveryActions(SimulatedCluster cluster, RandomUsers users) {
    this.cluster = cluster;
    this.users = users;
    this.pauses = cluster.random().nextInt(4) == 0;
  }

  void step() {
    switch (cluster.random().nextInt(16)) {
      case 0, 1, 2 -> retry(users.all().stream().filter(this::isRetrying).toList());
      case 3 -> retry(users.all());
      case 4 -> {
        if (pauses) {
          pause();
        }
      }
      case 5 ->
          cancelExecution(
              due -> !due.entry().due().equals(due.job().nextDue()) || !due.entry().isFirst());
      default -> {}
    }
  }

  /// Resumes deliveries, in case an earlier resume request was lost.
  void end(SimulatedNode leader) {
    var _ = leader.submit(new PauseCommand.ResumeDeliveries());
  }

  private boolean isRetrying(JobHistory history) {
    SimulatedNode leader = cluster.leader();
    Job job = leader == null || !leader.isRunning() ? null : leader.reader().job(history.id());
    return leader != null && job != null && leader.reader().nextRetry(job.number()) != null;
  }

  private void retry(List<JobHistory> candidates) {
    if (!candidates.isEmpty()) {
      JobHistory history = candidates.get(cluster.random().nextInt(candidates.size()));
      SimulatedNode leader = cluster.leader();
      List<Instant> only =
          leader == null || !leader.isRunning()
              ? List.of()
              : selectRetries(leader.reader(), history.id(), cluster.random());
      users.request(services -> retryNow(services, history.id(), only));
    }
  }

  /// Selects one of a job's retries at times, if it has several. An empty list stands for all.
  static List<Instant> selectRetries(JobStore.Reader store, JobId id, Random random) {
    Job job = store.job(id);
    List<SlotEntry> retries =
        job == null
            ? List.of()
            : store.entries(job.number()).stream().filter(entry -> !entry.isFirst()).toList();
    return retries.size() < 2 || random.nextBoolean()
        ? List.of()
        : List.of(retries.get(random.nextInt(retries.size())).due());
  }

  static Object retryNow(Services services, JobId id, List<Instant> only) {
    if (only.isEmpty()) {
      return services.deliveries().retryNow(id, null, Precondition.none());
    }
    services.deliveries().retryExecutions(id, only, Precondition.none());
    return only;
  }

  /// Cancels an execution that is due, although its job hasn't advanced past it.
  void cancelOverdue() {
    cancelExecution(due ->
        due.entry().due().equals(due.job().nextDue()) && due.entry().due().isBefore(cluster.now()));
  }

  private void cancelExecution(Predicate<JobStore.DueJob> isCandidate) {
    SimulatedNode leader = cluster.leader();
    if (leader == null || !leader.isRunning()) {
      return;
    }
    List<JobStore.DueJob> open =
        users.all().stream()
            .map(history -> leader.reader().job(history.id()))
            .filter(Objects::nonNull)
            .flatMap(job ->
                leader.reader().entries(job.number()).stream()
                    .map(entry -> new JobStore.DueJob(entry, job)))
            .filter(isCandidate)
            .toList();
    if (!open.isEmpty()) {
      JobStore.DueJob chosen = open.get(cluster.random().nextInt(open.size()));
      users.request(services -> {
        services
            .executions()
            .cancel(chosen.job().id(), chosen.entry().due(), null, Precondition.none());
        return chosen;
      });
    }
  }

  void pause() {
    users.request(services -> services.deliveries().pause("maintenance"));
    int longest = cluster.random().nextInt(4) == 0 ? 300 : LONGEST_PAUSE_MS;
    Duration length = Duration.ofMillis(cluster.random().nextInt(longest));
    for (int tries = 0; tries < 2; tries++) {
      cluster.after(
          length.plusSeconds(3L * tries),
          () -> users.request(services -> services.deliveries().resume()));
    }
  }
}
