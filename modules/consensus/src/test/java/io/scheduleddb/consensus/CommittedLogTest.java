package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class CommittedLogTest {
  @TempDir Path directory;

  @Test
  void aReaderGetsBoundedChunksWithoutAGap() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a");
      Replicator log = cluster.leader().replicator();
      LogPosition start = log.committedAfter(null).last();
      cluster.fill(3);

      LogChunk first = log.committedAfter(start);
      LogChunk rest = log.committedAfter(first.last());
      assertTrue(first.isFull());
      assertFalse(rest.entries().isEmpty());
      assertEquals(log.committedAfter(null).last(), first.plus(rest).last());
      assertEquals(ArchivedEntries.decode(0, first.entries().getLast()).time(), first.time());
      assertConflict(log, new LogPosition(first.last().term() + 1, first.last().index()));
      assertConflict(log, new LogPosition(1, LogPosition.START.index()));
      assertTrue(log.committedAfter(LogPosition.START).isFull());
      assertConflict(log, new LogPosition(start.term(), rest.last().index() + 100));
    }
  }

  @Test
  void aReaderDoesNotHoldBackCompaction() {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a");
      Replicator log = cluster.leader().replicator();
      LogPosition start = log.committedAfter(null).last();
      cluster.fill(15);
      cluster.write(0, 60);

      assertConflict(log, start);
    }
  }

  private static void assertConflict(Replicator log, LogPosition after) {
    assertEquals(
        Problem.Kind.CONFLICT,
        assertThrows(ProblemException.class, () -> log.committedAfter(after)).problem().kind());
  }
}
