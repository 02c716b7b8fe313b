package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.promises.RefusedStepsDrain;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// A random history of jobs that alternate between a large step and a sleep, under a `max_bytes` or
/// on a disk that holds only a fraction of their steps. As in the SDKs, a worker's slot repeats a
/// refused step. See [RefusedStepsDrain].
final class StepBacklogHistory {
  private static final int JOBS = 10;
  private static final int STEPS = 4;
  private static final int SLOTS = 2;
  private static final int FAULTY_SECONDS = 60;
  private static final int MAX_SECONDS = 3_600;
  private static final String VALUE = '"' + "x".repeat(50_000) + '"';
  private static final long MAX_BYTES = 100_000;

  /// The quota, its overdraft, twice an execution's steps, and one more step.
  private static final long ALLOWED_BYTES = 900_000;

  private static final long HEADROOM_BYTES = 16 << 20;
  private static final LeaseRequest POLL =
      new LeaseRequest("q", ResumableHandlers.offered(List.of("h")), "w", 1, null);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final boolean fillsDisk;

  /// Whether the operator leaves the quota and the headroom alone.
  private final boolean ownsLimits;

  private final RefusedStepsDrain promise;
  private final Map<JobId, Integer> storedSteps = new HashMap<>();
  private long unfinished = JOBS;

  StepBacklogHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    fillsDisk = random.nextBoolean();
    ownsLimits =
        !setup.conditions.has(Conditions.Condition.QUOTAS)
            && !setup.conditions.has(Conditions.Condition.HEADROOM);
    promise = new RefusedStepsDrain(ownsLimits && !fillsDisk);
    cluster = setup.start(false);
    cluster.observer = promise;
  }

  void play() {
    for (int i = 0; i < JOBS; i++) {
      create(new JobId("job-" + i));
    }
    if (ownsLimits && !fillsDisk) {
      Quota quota = new Quota(0, null, null, 0, MAX_BYTES);
      LeaseUsers.insist(cluster, new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
    }
    for (int i = 0; i < SLOTS; i++) {
      soon(this::poll);
    }
    NodeFaults faults = new NodeFaults(cluster);
    for (int second = 0; second < MAX_SECONDS && unfinished > 0; second++) {
      if (second < FAULTY_SECONDS && second % 5 == 0) {
        faults.step();
      } else if (second == FAULTY_SECONDS) {
        setup.operator().endFaults();
      }
      SimulatedNode leader = cluster.leader();
      if (leader != null && leader.isRunning()) {
        measure(leader.reader());
      }
      cluster.advance(Duration.ofSeconds(1));
    }
    setup.operator().endFaults();
    promise.ended(unfinished);
  }

  private void create(JobId id) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id.value())
            .set(JobSchema.QUEUE, POLL.queue())
            .set(JobSchema.HANDLER, "h")
            .set(JobSchema.DELAY, Duration.ZERO);
    JobDraft draft = new JobDraft(job, null, null, NamespaceName.DEFAULT);
    for (SimulatedNode node = cluster.someNode(); ; node = cluster.someNode()) {
      if (node.isRunning() && !node.isFrozen()) {
        if (node.reader().job(id) != null) {
          return;
        }
        var _ = node.ask(services -> services.jobs().create(draft));
      }
      cluster.advance(Duration.ofMillis(200));
    }
  }

  private void measure(JobStore.Reader store) {
    unfinished =
        store.counts().entrySet().stream()
            .filter(count -> count.getKey() != JobStatus.COMPLETED)
            .mapToLong(Map.Entry::getValue)
            .sum();
    long used = store.namespaces().usage(NamespaceName.DEFAULT).total();
    if (ownsLimits && !fillsDisk) {
      promise.used(used, ALLOWED_BYTES);
    } else if (ownsLimits && storedSteps.size() == JOBS) {
      // Half of the headroom is kept, so large steps have no room without their credit.
      cluster.headroom = new Headroom(HEADROOM_BYTES, HEADROOM_BYTES / 2 + MAX_BYTES - used);
    }
  }

  private void poll() {
    List<GrantedLease> leases = cluster.someNode().await(it -> it.leases().lease(POLL));
    soon(leases == null || leases.isEmpty() ? this::poll : () -> run(leases.getFirst()));
  }

  private void run(GrantedLease lease) {
    int step = storedSteps.getOrDefault(lease.job(), 0);
    ReportResult result =
        report(
            lease,
            step == STEPS
                ? new LeaseReport.Complete(null)
                : new LeaseReport.SaveStep("s" + step, VALUE, false));
    setup.trace.note(cluster.now(), "step " + step, lease.job(), String.valueOf(result));
    if (result instanceof ReportResult.StepSaved) {
      storedSteps.put(lease.job(), step + 1);
      sleep(lease, "z" + step);
    } else if (result == null
        || (result instanceof ReportResult.Rejected(Problem problem)
            && problem.kind() != Problem.Kind.LEASE_ENDED)) {
      var _ = report(lease, new LeaseReport.Heartbeat(null, null, null));
      soon(() -> run(lease));
    } else {
      soon(this::poll);
    }
  }

  private void sleep(GrantedLease lease, String name) {
    ReportResult result = report(lease, new LeaseReport.Sleep(name, Duration.ofSeconds(10), null));
    soon(result == null ? () -> sleep(lease, name) : this::poll);
  }

  private @Nullable ReportResult report(GrantedLease lease, LeaseReport.Action action) {
    List<LeaseReport> reports = List.of(new LeaseReport(lease.token(), action));
    return cluster.someNode().await(it -> it.leases().report(reports).getFirst());
  }

  private void soon(Runnable action) {
    if (unfinished > 0) {
      cluster.after(Duration.ofMillis(1 + random.nextInt(1_500)), action);
    }
  }
}
