package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks how `scripts/cluster` keeps track of its nodes. Scripts replace the launcher and `curl`,
/// so that the test starts no node and opens no port.
class ClusterScriptIT {
  @TempDir private Path project;

  @BeforeEach
  void createProject() throws Exception {
    for (String file : List.of("scripts/cluster", "scripts/lib/project.sh")) {
      script(file, Files.readString(Path.of("../../..", file)));
    }
    script("target/scheduled-db/bin/scheduled-db", "#!/bin/bash\nexec -a scheduled-db sleep 120\n");
    // Every port is free, and every node is ready.
    script("bin/curl", "#!/bin/sh\ncase $* in */health/ready) exit 0 ;; *) exit 7 ;; esac\n");
  }

  @AfterEach
  void stop() throws Exception {
    run(0, "scripts/cluster stop --nodes 7");
  }

  @Test
  void laterCommandsRememberThePorts() throws Exception {
    run(0, "HTTP_PORT=9100 RAFT_PORT=9200 scripts/cluster start --nodes 2");
    assertContains("http://127.0.0.1:9101", run(0, "scripts/cluster status"));
    run(0, "scripts/cluster kill 2");
    assertContains("http://127.0.0.1:9101", run(0, "scripts/cluster start"));
    assertContains("running on other ports", run(1, "HTTP_PORT=9300 scripts/cluster start"));
  }

  @Test
  void runningNodesAreNotForgottenWhenFewerAreRequested() throws Exception {
    run(0, "scripts/cluster start");
    assertContains("n2 is running", run(1, "scripts/cluster start --nodes 1"));
    assertEquals("stopped: n1 n2 n3\n", run(0, "scripts/cluster stop"));
  }

  @Test
  void tlsIsRejectedBeforeANodeStarts() throws Exception {
    assertContains("supports only HTTP", run(1, "TLS_CERT_FILE=tls.crt scripts/cluster start"));
    assertContains("no nodes were running", run(0, "scripts/cluster stop"));
  }

  private void script(String name, String text) throws Exception {
    Path file = project.resolve(name);
    Files.createDirectories(project.resolve(name.substring(0, name.lastIndexOf('/'))));
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private String run(int exitCode, String command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(project.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", project.resolve("bin") + ":" + System.getenv("PATH"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  private static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }
}
