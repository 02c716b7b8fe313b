package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Checks how `scripts/cluster` keeps track of its nodes. Scripts replace the launcher and `curl`,
/// so that the test starts no node and opens no port.
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
@Tag("extended")
class ClusterScriptTest {
  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws Exception {
    project = new ScriptProject(directory);
    project.write(
        "target/scheduled-db/bin/scheduled-db", "#!/bin/bash\nexec -a scheduled-db sleep 120\n");
    // Every port is free, and every node is ready.
    project.write(
        "bin/curl", "#!/bin/sh\ncase $* in */health/ready) exit 0 ;; *) exit 7 ;; esac\n");
  }

  @AfterEach
  void stop() throws Exception {
    project.run(0, "scripts/cluster stop --nodes 7");
  }

  @Test
  void laterCommandsRememberThePorts() throws Exception {
    project.run(0, "HTTP_PORT=9100 RAFT_PORT=9200 scripts/cluster start --nodes 2");
    assertContains("http://127.0.0.1:9101", project.run(0, "scripts/cluster status"));
    project.run(0, "scripts/cluster kill 2");
    assertContains("http://127.0.0.1:9101", project.run(0, "scripts/cluster start"));
    assertContains(
        "running on other ports", project.run(1, "HTTP_PORT=9300 scripts/cluster start"));
  }

  @Test
  void runningNodesAreNotForgottenWhenFewerAreRequested() throws Exception {
    project.run(0, "scripts/cluster start");
    assertContains("n2 is running", project.run(1, "scripts/cluster start --nodes 1"));
    assertEquals("stopped: n1 n2 n3\n", project.run(0, "scripts/cluster stop"));
  }

  @Test
  void takenRaftPortsAreAvoidedUnlessTheyWereChosen() throws Exception {
    project.script("bin/curl", "case $* in */health/ready | *:7001/) ;; *) exit 7 ;; esac");
    assertContains("RAFT_PORT=7101 ", project.run(1, "RAFT_PORT=7000 scripts/cluster start"));
    project.run(0, "scripts/cluster start");
    assertEquals("7010\n", Files.readString(project.path("target/cluster/raft-port")));
  }

  @Test
  void tlsIsRejectedBeforeANodeStarts() throws Exception {
    assertContains(
        "supports only HTTP", project.run(1, "TLS_CERT_FILE=tls.crt scripts/cluster start"));
    assertContains("no nodes were running", project.run(0, "scripts/cluster stop"));
  }
}
