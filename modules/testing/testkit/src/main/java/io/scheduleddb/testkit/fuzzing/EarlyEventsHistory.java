package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.testkit.promises.EventsFollowTheirJob;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A random history of one-time jobs that receive events, and are postponed, triggered, paused and
/// given a predecessor before any worker runs. [EventsFollowTheirJob] must hold.
final class EarlyEventsHistory {
  private static final String QUEUE = "work";
  private static final Precondition ANY = Precondition.none();
  private static final int STEPS = 40;
  private static final int JOBS = 3;
  private static final JobId PREDECESSOR = new JobId("first");

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final boolean calm;
  private final Set<JobId> jobs = new HashSet<>();

  EarlyEventsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    calm = random.nextBoolean();
    cluster = setup.start(calm ? 1 : 3, !calm, false);
    client = new ResumableClient(cluster);
    if (calm) {
      cluster.randomFaults().end();
    }
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    JobDraft first = draft(PREDECESSOR, null);
    client.insist(services -> services.jobs().replace(first, ANY), _ -> {});
    for (int i = 0; i < STEPS; i++) {
      act(new JobId("job-" + random.nextInt(JOBS)), "event-" + i);
      if (!calm && random.nextInt(4) == 0) {
        faults.step();
      }
      cluster.advance(millis(2_000));
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(40));
    EventsFollowTheirJob promise = new EventsFollowTheirJob(cluster, setup.trace);
    LeaseRequest request =
        new LeaseRequest(QUEUE, ResumableHandlers.offered(List.of("run")), "w", 1, null);
    var _ =
        new SimulatedWorker(
            cluster,
            request,
            false,
            lease -> {
              promise.received(lease);
              client.report(lease, new LeaseReport.Complete(null));
            });
    setup.awaitExecutions();
    promise.checkAll();
  }

  private void act(JobId id, String event) {
    Instant until = cluster.now().plus(millis(8_000)).plusSeconds(1);
    switch (jobs.add(id) ? 0 : random.nextInt(8)) {
      case 0, 1 -> put(id, random.nextInt(3) == 0 ? List.of(PREDECESSOR.value()) : null);
      case 2 -> client.ask(services -> services.jobs().trigger(id, null, null, null, ANY));
      case 3 -> client.ask(services -> services.pauses().pause(id, until, null, null, ANY));
      default ->
          client.ask(services -> services.steps().sendEvent(id, null, event, "1", null, ANY));
    }
  }

  /// Creates or postpones a job.
  private void put(JobId id, @Nullable List<String> predecessors) {
    JobDraft draft = draft(id, predecessors);
    client.ask(services -> services.jobs().replace(draft, ANY));
  }

  private JobDraft draft(JobId id, @Nullable List<String> predecessors) {
    return ResumableClient.draft(
        new JobValues()
            .set(JobSchema.ID, id.value())
            .set(JobSchema.DELAY, millis(5_000))
            .set(JobSchema.AFTER, predecessors)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5)));
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1 + random.nextInt(below));
  }
}
