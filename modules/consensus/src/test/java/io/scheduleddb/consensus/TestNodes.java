package io.scheduleddb.consensus;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.FreePorts;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;

/// Starts real single-node clusters on free ports.
public final class TestNodes {
  private TestNodes() {}

  public static final FailStop NO_FAILURE =
      (what, cause) -> {
        throw new AssertionError(what, cause);
      };

  public static ConsensusOptions options(Path directory, ConsensusOptions.Limits limits) {
    int port = freePort();
    Peer self = new Peer("n1", "127.0.0.1:" + port, "127.0.0.1:8080");
    UUID cluster = ConsensusOptions.clusterNamed("test");
    return options(self, cluster, true, port, directory.resolve("raft"), limits);
  }

  static ConsensusOptions options(
      Peer self,
      UUID cluster,
      boolean founder,
      int port,
      Path raft,
      ConsensusOptions.Limits limits) {
    return new ConsensusOptions(
        self,
        cluster,
        founder,
        "127.0.0.1",
        port,
        raft,
        limits,
        ConsensusOptions.Timing.DEFAULT,
        ConsensusOptions.Pace.DEFAULT,
        new ClusterClock(InstantSource.system(), System::nanoTime),
        null);
  }

  static ConsensusOptions withClock(ConsensusOptions options, ClusterClock clock) {
    return new ConsensusOptions(
        options.self(),
        options.cluster(),
        options.founder(),
        options.bindHost(),
        options.port(),
        options.raftDirectory(),
        options.limits(),
        options.timing(),
        options.pace(),
        clock,
        null);
  }

  public static RatisReplicator start(Path directory, StateMachine stateMachine) {
    return start(options(directory, ConsensusOptions.Limits.DEFAULT), stateMachine);
  }

  static RatisReplicator start(ConsensusOptions options, StateMachine stateMachine) {
    return start(options, stateMachine, NO_FAILURE);
  }

  static RatisReplicator start(
      ConsensusOptions options, StateMachine stateMachine, FailStop failStop) {
    return new RatisReplicatorBuilder(options, stateMachine, new DirectLink(), failStop).start();
  }

  public static RatisReplicator startLeading(Path directory, CountingStateMachine stateMachine)
      throws InterruptedException {
    RatisReplicator replicator = start(directory, stateMachine);
    stateMachine.terms.take();
    return replicator;
  }

  /// Returns a command that its number identifies.
  public static Command numbered(long number) {
    return new SlotCommand.CloseSlot(number, 1);
  }

  static int freePort() {
    return FreePorts.next();
  }
}
