package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs commands with the environment that `kubectl exec` gives them.
class PodCommandsIT {
  private static final Path IMAGE =
      Path.of(System.getProperty(ServerProcess.IMAGE)).toAbsolutePath();
  private static final String COMMAND = IMAGE.resolve("bin/scheduled-db").toString();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder;

  /// As on Kubernetes, the certificate is valid only for the name that the node advertises.
  @Test
  void commandsWorkWithNodeCertificatesAndApiKeys() throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.OPENSSL);
    Assumptions.assumeTrue(missing == null, missing);
    NodePlace place = NodePlace.onLoopback("n1");
    Map<String, String> pod = pod(Renderings.of("hardened"), place);
    try (ServerProcess node = new ServerProcess(IMAGE, folder, place, pod).start()) {
      Await.within(TIMEOUT)
          .until(
              "the health command succeeds",
              () -> node.run(TIMEOUT, "health") == 0,
              node::lastOutput);
      assertEquals(0, node.run(TIMEOUT, "cluster", "status"), node::lastOutput);
      String backup = folder.resolve("backup.db").toString();
      assertEquals(0, node.run(TIMEOUT, "backup", "--output", backup), node::lastOutput);
    }
  }

  @Test
  void probesCommandsAndBackupsPresentTheRequiredCertificate() throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.OPENSSL);
    Assumptions.assumeTrue(missing == null, missing);
    Rendering rendering = Renderings.of("hardened+client-certificates");
    NodePlace place = NodePlace.onLoopback("n1");
    Map<String, String> pod = pod(rendering, place);
    try (ServerProcess node = new ServerProcess(IMAGE, folder, place, pod).start()) {
      Await.within(TIMEOUT)
          .until("the node is ready", () -> node.run(TIMEOUT, "health") == 0, node::lastOutput);
      for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        String[] command =
            rendering.database().pod().texts("containers.*." + probe + ".exec.command.*").stream()
                .map(each -> each.replace(":8080", ":" + place.httpPort()))
                .toArray(String[]::new);
        assertEquals("HTTP/1.1 200 OK", Shell.run(folder, pod, command).strip());
        command[command.length - 1] = "/jobs";
        assertThrows(IllegalStateException.class, () -> Shell.run(folder, pod, command));
      }

      Manifest backups = rendering.get("Deployment", "prod-scheduled-db-backup");
      Map<String, String> backupPod = new HashMap<>(pod);
      backupPod.keySet().retainAll(backups.texts("spec.template.spec.containers.*.env.*.name"));
      Shell.run(folder, backupPod, COMMAND, "backup", "--output", "backup.db");
      assertTrue(Files.size(folder.resolve("backup.db")) > 0);
      assertEquals(0, node.run(TIMEOUT, "cluster", "status"), node::lastOutput);
    }
  }

  /// Returns the pod's variables for credentials, with local files and a local address.
  private Map<String, String> pod(Rendering rendering, NodePlace place) throws Exception {
    Map<String, String> files =
        new TestAuthority(folder.resolve("ca")).certify("n1", "subjectAltName=DNS:localhost");
    Path mounts = Files.createDirectories(folder.resolve("mounts/certificates")).getParent();
    Files.copy(Path.of(files.get("TLS_CERT_FILE")), mounts.resolve("certificates/tls.crt"));
    Files.copy(Path.of(files.get("TLS_KEY_FILE")), mounts.resolve("certificates/tls.key"));
    Files.copy(Path.of(files.get("TLS_CA_FILE")), mounts.resolve("certificates/ca.crt"));
    Files.writeString(
        Files.createDirectory(mounts.resolve("keys")).resolve("admin.key"), "k".repeat(32));
    Map<String, String> pod =
        PodEnvironment.of(rendering, 0, Map.of("CLUSTER_TOKEN", "t".repeat(32)));
    String address = pod.get("RAFT_ADVERTISE_HOST") + ":8080";
    pod.keySet().removeIf(name -> !name.matches("(TLS|SCHEDULED_DB|ADMIN_KEY)_.*|CLUSTER_TOKEN"));
    pod.replaceAll((name, value) ->
        value
            .replace("/etc/scheduled-db", mounts.toString())
            .replace(address, "localhost:" + place.httpPort()));
    pod.put("RAFT_ADVERTISE_HOST", "localhost");
    return pod;
  }

  /// A stand-in for the JVM reports whether the launcher has made it hold the lock.
  @Test
  void commandsInTheDevelopmentPodTakeTurns() throws Exception {
    Path bin = Files.createDirectories(folder.resolve("image/bin"));
    String launcher = Files.copy(Path.of(COMMAND), bin.resolve("scheduled-db")).toString();
    Path java = bin.resolve("java");
    Files.writeString(java, "#!/bin/sh\nflock -n \"$DATA_DIR\" echo free || echo locked\n");
    assertTrue(java.toFile().setExecutable(true));
    Map<String, String> pod = new HashMap<>(PodEnvironment.of(Renderings.of("dev"), 0, Map.of()));
    pod.keySet().retainAll(Set.of("SERIAL_COMMANDS"));
    pod.put("DATA_DIR", folder.toString());
    assertEquals("locked\n", Shell.run(folder, pod, "sh", launcher, "jobs", "list"));
    assertEquals(
        "free\n", Shell.run(folder, pod, "sh", launcher), "the node must not hold the lock");
  }
}
