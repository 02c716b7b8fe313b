package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.RoomIsMadeOnDemand;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// A random history of a namespace whose `max_jobs` is filled by completed jobs, with bursts of
/// creates and long breaks. [RoomIsMadeOnDemand] must hold.
final class JobLimitHistory {
  private static final String QUEUE = "work";
  private static final int STEPS = 25;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final int maxJobs;

  JobLimitHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.startWithoutOperator(3, true, false, Duration.ofSeconds(10));
    client = new ResumableClient(cluster);
    maxJobs = 4 + random.nextInt(12);
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    var _ =
        new SimulatedWorker(
            cluster,
            new LeaseRequest(QUEUE, List.of("run"), "w", 1, null),
            false,
            lease -> client.report(lease, new LeaseReport.Complete(null)));
    limit();
    for (int i = 0; i < STEPS; i++) {
      for (int burst = random.nextInt(3); burst > 0; burst--) {
        int jobs = 1 + random.nextInt(2);
        client.ask(services -> create(services, jobs));
      }
      if (random.nextInt(5) == 0) {
        faults.step();
      }
      cluster.advance(Duration.ofSeconds(random.nextInt(random.nextInt(6) == 0 ? 200 : 10)));
    }
    cluster.randomFaults().end();
    cluster.nodes().forEach(SimulatedNode::heal);
    cluster.advance(Duration.ofMinutes(3));
    RoomIsMadeOnDemand promise = new RoomIsMadeOnDemand(cluster, maxJobs, setup.trace);
    promise.checkAllReplaceable(jobs -> cluster.someNode().await(it -> create(it, jobs)) != null);
  }

  private void limit() {
    Command put =
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT, new Quota(maxJobs, null, null, 0, 0));
    while (cluster.committed().stream().noneMatch(entry -> entry.commands().contains(put))) {
      SimulatedNode leader = cluster.leader();
      if (leader != null && leader.isRunning() && !leader.isFrozen()) {
        var _ = leader.submit(put);
      }
      cluster.advance(Duration.ofSeconds(1));
    }
  }

  private static Object create(Services services, int jobs) {
    List<JobDraft> drafts = Stream.generate(JobLimitHistory::draft).limit(jobs).toList();
    return jobs == 1
        ? services.jobs().create(drafts.getFirst())
        : services.jobs().createAll(drafts, null);
  }

  private static JobDraft draft() {
    return ResumableClient.draft(
        new JobValues()
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5)));
  }
}
