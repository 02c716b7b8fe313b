package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.receiver.Received;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses `strace` to make system calls on one file fail. The node must log the error, exit with an
/// error code, and still have every acknowledged write after a restart.
@Timeout(300)
class DiskFaultIT {
  private static final int FAILED = 70;

  @TempDir private Path folder;
  private String payload = "";

  @Test
  void exitsWhenTheLogCannotBeSynced() throws Exception {
    try (NodeUnderTest test = nodeWithAJob()) {
      endsAndLosesNothing(test, openSegment(), "fdatasync", "EIO", "cannot write the log");
    }
  }

  @Test
  void exitsWhenTheDiskOfTheLogIsFull() throws Exception {
    try (NodeUnderTest test = nodeWithAJob()) {
      endsAndLosesNothing(test, openSegment(), "write", "ENOSPC", "cannot write the log");
    }
  }

  @Test
  void exitsWhenTheDiskOfTheDatabaseIsFull() throws Exception {
    try (NodeUnderTest test = nodeWithAJob()) {
      Path log = folder.resolve("data/state/scheduled.db-wal");
      endsAndLosesNothing(test, log, "pwrite64", "ENOSPC", "SQLITE_FULL");
    }
  }

  /// SQLite continues after a failed WAL checkpoint, but the store must not.
  @Test
  void exitsWhenAWalCheckpointFails() throws Exception {
    try (NodeUnderTest test = nodeWithAJob()) {
      payload = ",\"payload\":\"" + "x".repeat(200_000) + '"';
      Path database = folder.resolve("data/state/scheduled.db");
      endsAndLosesNothing(test, database, "pwrite64", "EIO", "SQLITE_IOERR_WRITE");
    }
  }

  /// A node is healthy before its first log write, so create a job to force one.
  private NodeUnderTest nodeWithAJob() throws Exception {
    NodeUnderTest test = new NodeUnderTest(folder);
    test.create("before", "\"delay\":\"5s\"", "/hook");
    return test;
  }

  private void endsAndLosesNothing(
      NodeUnderTest test, Path file, String call, String error, String why) throws Exception {
    List<String> acknowledged = new ArrayList<>(List.of("before"));
    Process strace = inject(test.node.pid(), file, call, error);
    try {
      // The first request may still succeed, because the database is written after the log.
      for (int i = 0; i < 100; i++) {
        test.create("j" + i, "\"delay\":\"5s\"" + payload, "/hook");
        acknowledged.add("j" + i);
      }
    } catch (IOException e) {
      // The node exited without responding.
    } finally {
      assertEquals(FAILED, test.node.awaitEnd(WAIT_TIMEOUT));
      strace.waitFor();
    }
    String fatal =
        test.node
            .output()
            .lines()
            .filter(line -> line.startsWith("FATAL"))
            .collect(Collectors.joining("\n"));
    assertTrue(fatal.contains(why) && !fatal.contains("\n"), test.node.output());

    test.restart();
    Await.LONG.untilValue(
        "all acknowledged jobs are delivered",
        () -> test.receiver.received().stream().map(Received::job).collect(Collectors.toSet()),
        it -> it.containsAll(acknowledged));
  }

  /// Makes `call` fail on `file`, and returns once the fault is active.
  private static Process inject(long pid, Path file, String call, String error) throws IOException {
    List<String> command =
        List.of(
            "strace",
            "-f",
            "-o",
            "/dev/null",
            "-P",
            file.toString(),
            "-e",
            "trace=" + call,
            "-e",
            "inject=" + call + ":error=" + error + ":when=1+",
            "-p",
            Long.toString(pid));
    Prerequisites.require(ExternalProgram.STRACE);
    Process strace = new ProcessBuilder(command).redirectErrorStream(true).start();
    BufferedReader says = strace.inputReader();
    String line = String.valueOf(says.readLine());
    while (line.contains("Requested path")) {
      line = String.valueOf(says.readLine());
    }
    assumeTrue(line.contains("attached"), "strace may not attach here: " + line);
    Thread.ofVirtual().start(() -> says.lines().forEach(ignored -> {}));
    return strace;
  }

  private Path openSegment() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("data/raft"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
          .findFirst()
          .orElseThrow();
    }
  }
}
