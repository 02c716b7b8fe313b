package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Commands that run beside a node leave its headroom alone.
@Timeout(300)
class ToolSpaceIT {
  private static final int NO_SPACE = 74;

  @TempDir private Path folder;

  @Test
  void aCommandStopsBeforeItBringsANodeNearItsLimit() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("data"), 160);
        NodeUnderTest test = new NodeUnderTest(folder)) {
      ServerProcess node = test.node;
      Path backup = folder.resolve("backup.db");
      Path report = folder.resolve("report");
      Path beside = Files.createDirectory(disk.path().resolve("tmp"));
      assertEquals(
          0, node.run(WAIT_TIMEOUT, "backup", "--output", backup.toString()), node::lastOutput);
      assertTrue(
          test.api
              .get("/metrics")
              .body()
              .matches("(?s).*\\nscheduled_db_backup_age_seconds\\S* \\d\\d?\\.0\\n.*"));
      node.set("TMPDIR", beside.toString());
      assertEquals(
          0, node.pipe(WAIT_TIMEOUT, backup, report, "restore", "--check", "-"), node::lastOutput);

      disk.fill(55 << 20);
      assertEquals(NO_SPACE, node.pipe(WAIT_TIMEOUT, backup, report, "restore", "--check", "-"));
      assertTrue(node.lastOutput().contains("in a pod without a node"), node::lastOutput);
      assertEquals(NO_SPACE, node.run(WAIT_TIMEOUT, "backup", "--output", beside.toString()));
      assertTrue(node.lastOutput().contains("--output on another disk"), node::lastOutput);
      assertEquals(0, node.run(WAIT_TIMEOUT, "restore", "--check", backup.toString()));
      assertTrue(node.lastOutput().contains("warning: the file is intact"), node::lastOutput);
      String side = disk.path().resolve("side").toString();
      assertEquals(
          NO_SPACE, node.run(WAIT_TIMEOUT, "restore", backup.toString(), "--data-dir", side));
      assertEquals(List.of(), List.of(beside.toFile().list()));
    }
  }
}
