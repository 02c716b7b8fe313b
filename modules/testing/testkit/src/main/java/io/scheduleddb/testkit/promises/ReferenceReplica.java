package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;

/// A replica outside the cluster that never fails. It applies the committed entries one at a time,
/// so that a checker can read the store after each of them.
public final class ReferenceReplica {
  private final SimulatedCluster cluster;
  private final JobStore store = new MemoryJobStore(new MemoryJobStore.Files());
  private final StateMachine stateMachine;
  private final NewWorkReachesAllNodes newWork = new NewWorkReachesAllNodes();
  private int applied;

  public ReferenceReplica(SimulatedCluster cluster) {
    this.cluster = cluster;
    SchedulerFactory.Limits limits =
        new SchedulerFactory.Limits("reference", Duration.ofSeconds(10), 1, 1, 1, 1);
    stateMachine =
        cluster.schedulers().create(limits, store, cluster::now, new Random(0)).stateMachine();
  }

  /// Applies the new entries, and passes each to `listener` with the replies to its commands.
  public void catchUp(BiConsumer<LogEntry, List<Reply>> listener) {
    while (applied < cluster.committed().size()) {
      LogEntry entry = cluster.committed().get(applied++);
      List<Reply> replies = stateMachine.apply(List.of(entry)).getFirst();
      newWork.afterEntry(entry, stateMachine.hasUrgentEffects(), reader());
      listener.accept(entry, replies);
    }
  }

  public JobStore.Reader reader() {
    return store.reader();
  }
}
