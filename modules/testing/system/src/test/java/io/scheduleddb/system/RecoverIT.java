package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests recovery after the permanent loss of a majority.
@Timeout(600)
class RecoverIT {
  private static final int JOBS = 50;

  @TempDir private Path folder;

  @Test
  void recoversFromOneSurvivorAndAdmitsNewMembers() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess survivor = cluster.form(WAIT_TIMEOUT);
      for (int i = 0; i < JOBS; i++) {
        Clusters.create(survivor, "j" + i);
      }
      for (ServerProcess lost : cluster.others(survivor)) {
        lost.kill();
        lost.wipe();
      }
      assertTrue(survivor.isRunning(), survivor::lastOutput);
      assertEquals(69, survivor.run(WAIT_TIMEOUT, "backup", "--output", folder.toString()));
      assertTrue(survivor.lastOutput().contains("consistency=local"), survivor::lastOutput);
      survivor.terminate(WAIT_TIMEOUT);
      assertEquals(0, survivor.run(WAIT_TIMEOUT, "recover"), survivor::lastOutput);
      survivor.start();
      cluster.awaitMembers(WAIT_TIMEOUT, List.of(survivor));
      for (int i = 0; i < JOBS; i++) {
        assertEquals(200, survivor.api().get("/jobs/j" + i).status(), "j" + i);
      }
      ServerProcess fresh = cluster.add(Map.of()).start();
      cluster.awaitMembers(WAIT_TIMEOUT, List.of(survivor, fresh));
      Clusters.create(fresh, "after");
      assertEquals(200, survivor.api().get("/jobs/after").status());
    }
  }

  @Test
  void refusesToRecoverARunningOrEmptyNode() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 1)) {
      ServerProcess node = cluster.node(1);
      assertRefused(node, "there is nothing to recover");
      cluster.form(WAIT_TIMEOUT);
      assertRefused(node, "in use by another process");
      Clusters.create(node, "unharmed");
    }
  }

  private static void assertRefused(ServerProcess node, String why) throws Exception {
    assertEquals(64, node.run(WAIT_TIMEOUT, "recover"), node::lastOutput);
    assertTrue(node.lastOutput().contains(why), node::lastOutput);
  }
}
