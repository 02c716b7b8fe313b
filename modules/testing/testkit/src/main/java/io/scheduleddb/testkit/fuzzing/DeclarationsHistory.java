package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.EndedDeclarationsStay;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

/// A random history of declarations that are repeated while they end and are purged, next to
/// ordinary jobs. [EndedDeclarationsStay] must hold.
final class DeclarationsHistory {
  private static final int JOBS = 6;
  private static final int STEPS = 20;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;

  DeclarationsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.startWithoutOperator(3, true, false, Duration.ofSeconds(10));
    client = new ResumableClient(cluster);
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    cluster.diskPressure = random.nextBoolean();
    List<JobDraft> file =
        IntStream.range(0, JOBS)
            .mapToObj(i -> draft("declared" + i, i % 2 == 0).asDeclaration())
            .toList();
    List<JobId> ids = file.stream().map(draft -> Objects.requireNonNull(draft.id())).toList();
    put(draft("ordinary", false));
    for (int i = 0; i < STEPS; i++) {
      put(file.get(random.nextInt(JOBS)));
      JobId id = ids.get(random.nextInt(JOBS));
      switch (random.nextInt(4)) {
        case 0 -> faults.step();
        case 1 -> client.ask(it -> it.jobs().cancel(id, null, Precondition.none()));
        default -> {
          var _ = cluster.someNode().submit(purge());
        }
      }
      cluster.advance(Duration.ofSeconds(random.nextInt(20)));
    }
    cluster.randomFaults().end();
    cluster.nodes().forEach(SimulatedNode::heal);
    file.forEach(this::put);
    cluster.advance(Duration.ofMinutes(4));
    LeaseUsers.insist(cluster, purge());
    new EndedDeclarationsStay(cluster, ids, setup.trace).checkAllPurged();
  }

  private void put(JobDraft draft) {
    client.insist(it -> it.jobs().replace(draft, Precondition.none()), _ -> {});
  }

  private Command purge() {
    Instant before = cluster.now().minusSeconds(60);
    return new HistoryCommand.PurgeHistory(before, before, 1_000, null);
  }

  private JobDraft draft(String id, boolean isRecurring) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.CRON_EXPRESSION, isRecurring ? "* * * * *" : null)
            .set(
                isRecurring ? JobSchema.LAST_DATE : JobSchema.TIMESTAMP,
                cluster.now().plusSeconds(random.nextInt(130)));
    return new JobDraft(job, id, null, NamespaceName.DEFAULT);
  }
}
