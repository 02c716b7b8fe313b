package io.scheduleddb.consensus.logfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.DamagedReplicaException;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.CountingStateMachine;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.consensus.TestNodes;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
@Tag("extended")
class LogVerifierTest {
  @TempDir Path directory;
  private final CountingStateMachine machine = new CountingStateMachine();

  @Test
  void startsWithATornTailAndKeepsEverythingAcknowledged() throws Exception {
    write(50);
    List<?> acknowledged = machine.applications();
    Path segment = openSegment();
    // A power failure can leave a partially written record.
    byte[] log = Files.readAllBytes(segment);
    int end = endOf(log);
    byte[] bytes = Arrays.copyOf(log, end + 20);
    System.arraycopy(log, SegmentScan.HEADER, bytes, end, 20);
    Files.write(segment, bytes);
    CountingStateMachine behind = new CountingStateMachine();
    TestNodes.startLeading(directory, behind).close();
    assertEquals(acknowledged, behind.applications());
  }

  @Test
  void refusesALogThatEndsBeforeTheStore() throws Exception {
    write(50);
    Path segment = openSegment();
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, endOf(bytes) / 2, bytes.length, (byte) 0);
    Files.write(segment, bytes);
    String message = refusal(machine);
    assertTrue(message.contains("applied " + machine.applied().index()), message);
    assertTrue(message.contains(directory.toString()), message);
  }

  @Test
  void rejectsDamagedCommittedEntriesEvenIfTheStoreIsBehind() throws Exception {
    write(50);
    damageTheMiddleOf(openSegment());
    assertTrue(refusal(new CountingStateMachine()).contains("committed"));
    assertTrue(refusal(machine).contains("committed"));
  }

  @Test
  void refusesDamageOfAClosedSegment() throws Exception {
    write(20);
    write(20);
    Path closed =
        segments()
            .filter(file -> !file.getFileName().toString().contains("inprogress"))
            .findFirst()
            .orElseThrow();
    Path segments = closed.getParent();
    LogVerifier.checkEverySegment(segments);
    byte[] intact = Files.readAllBytes(closed);
    for (int position : new int[] {0, SegmentScan.HEADER, endOf(intact) - 1}) {
      byte[] flipped = intact.clone();
      flipped[position] ^= 1;
      Files.write(closed, flipped);
      assertThrows(DamagedReplicaException.class, () -> LogVerifier.checkEverySegment(segments));
    }
    Files.write(closed, intact);
    damageTheMiddleOf(closed);
    assertThrows(RuntimeException.class, () -> TestNodes.start(directory, machine));
  }

  @Test
  void rejectsAnEmptyLogIfTheStoreHasData() {
    machine.forgetBack(new LogPosition(3, 17));
    assertTrue(refusal(machine).contains("applied 17"));
  }

  @Test
  void dropsALogThatAnInstalledSnapshotSupersedes() throws Exception {
    write(20);
    ConsensusOptions options = TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT);
    LogPosition installed = new LogPosition(1, 1_000);
    machine.forgetBack(installed);
    assertTrue(refusal(machine).contains("applied 1000"));
    new InstallMark(options.raftDirectory()).write(installed);
    try (RatisReplicator replicator = TestNodes.startLeading(directory, machine)) {
      replicator.submit(TestNodes.numbered(99)).join();
      assertTrue(machine.applied().index() > 1_000, machine.applied().toString());
    }
    TestNodes.startLeading(directory, machine).close();
  }

  @Test
  void keepsTheLogIfAnInstallationStoppedBeforeReplacingTheStore() throws Exception {
    write(20);
    ConsensusOptions options = TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT);
    new InstallMark(options.raftDirectory()).write(new LogPosition(1, 1_000));
    CountingStateMachine behind = new CountingStateMachine();
    TestNodes.startLeading(directory, behind).close();
    assertEquals(machine.applications(), behind.applications());
  }

  @Test
  void removesAGapThatAnInstallationLeft() throws Exception {
    write(20);
    write(20);
    LogPosition applied = machine.applied();
    Path first = segments().findFirst().orElseThrow();
    Path old = first.resolveSibling("log_0-3");

    Files.move(first, old);
    assertTrue(refusal(machine).contains("missing"));
    ConsensusOptions options = TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT);
    long end = Long.parseLong(first.getFileName().toString().replaceAll(".*-", ""));
    new InstallMark(options.raftDirectory()).write(new LogPosition(applied.term(), end));
    TestNodes.startLeading(directory, machine).close();
  }

  private void write(int commands) throws InterruptedException {
    try (RatisReplicator replicator = TestNodes.startLeading(directory, machine)) {
      LongStream.range(0, commands).forEach(i -> replicator.submit(TestNodes.numbered(i)).join());
    }
  }

  private String refusal(CountingStateMachine stateMachine) {
    return String.valueOf(
        assertThrows(
                DamagedReplicaException.class,
                () -> TestNodes.start(directory, stateMachine).close())
            .getMessage());
  }

  private static void damageTheMiddleOf(Path segment) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    bytes[endOf(bytes) / 2] ^= 0x55;
    Files.write(segment, bytes);
  }

  private static int endOf(byte[] bytes) {
    int end = bytes.length;
    while (bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }

  private Path openSegment() {
    return segments()
        .filter(file -> file.getFileName().toString().contains("inprogress"))
        .findFirst()
        .orElseThrow();
  }

  private Stream<Path> segments() {
    Path segments = TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT).segments();
    try (Stream<Path> files = Files.list(segments)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_"))
          .sorted()
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
