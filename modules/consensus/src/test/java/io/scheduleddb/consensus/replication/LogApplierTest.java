package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.consensus.CountingStateMachine;
import io.scheduleddb.consensus.DirectLink;
import io.scheduleddb.consensus.TestNodes;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.consensus.logfile.LogExtent;
import io.scheduleddb.consensus.ratis.SnapshotInstaller;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogApplierTest {
  @TempDir Path directory;
  private final CountingStateMachine machine = new CountingStateMachine();
  private final FatalErrors failure = new FatalErrors(TestNodes.NO_FAILURE);
  private final LogApplier applier =
      new LogApplier(
          machine,
          Telemetry.Log.NONE,
          failure,
          new Checkpoints(
              ConsensusOptions.Limits.DEFAULT,
              8 << 20,
              machine,
              LogExtent.EMPTY,
              Capacity.UNLIMITED,
              (_, _) -> {}),
          new PendingRequests(Duration.ofSeconds(1), Tracing.NONE),
          new ReplicaCheck(failure, new CopyMark(Path.of("unused")), Telemetry.Log.NONE));

  @AfterEach
  void close() {
    applier.close();
  }

  private void apply(long index, boolean moves) {
    applier.add(
        new LogApplier.Step.Entry(
            new LogEntry(new LogPosition(1, index), Instant.EPOCH, List.of()),
            List.of(),
            null,
            10,
            new CompletableFuture<>(),
            moves));
    applier.drained().join();
  }

  @Test
  void discardsReadersThatStoppedWaiting() {
    WeakReference<CompletableFuture<Long>> gone = givenUp(applier.reached(Long.MAX_VALUE));
    apply(0, false);
    Await.SHORT.until(
        "the object is garbage collected",
        () -> {
          System.gc();
          return gone.refersTo(null);
        });
  }

  private static WeakReference<CompletableFuture<Long>> givenUp(CompletableFuture<Long> future) {
    assertTrue(future.cancel(false));
    return new WeakReference<>(future);
  }

  @Test
  void theSnapshotPositionIncludesALastEntryWithoutCommands() throws IOException {
    apply(0, true);
    apply(1, false);
    assertEquals(0, machine.applied().index());
    ConsensusOptions options = TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT);
    Files.createDirectories(options.raftDirectory());
    try (SnapshotInstaller installer =
        new SnapshotInstaller(
            options,
            machine,
            new DirectLink(),
            applier,
            _ -> {},
            new FatalErrors((what, cause) -> {
              throw new AssertionError(what, cause);
            }))) {
      assertEquals(TermIndex.valueOf(1, 1), installer.install("nobody", 2).join());
    }
  }
}
