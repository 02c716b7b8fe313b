package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Installs the Debian package on a machine with systemd, as an administrator would.
class DebianPackageIT {
  private static final Path TOP = Path.of("../..").toAbsolutePath().normalize();
  private static final String SETTINGS = "/etc/scheduled-db/scheduled-db.env";
  private static final String UNIT = "scheduled-db.service";

  @TempDir private Path folder;

  @Test
  @Timeout(300)
  void keepsJobsAndSettingsWhenItIsUpgradedRemovedAndInstalledAgain() throws Exception {
    Path packages = Files.createDirectory(folder.resolve("packages"));
    Path place = Files.createDirectory(folder.resolve("machine"));
    try (ThrowAwayMachine machine = new ThrowAwayMachine(place, packages)) {
      machine.run("dpkg", "--install", packaged("0.0.1", packages));
      assertEquals("inactive", state(machine), "it waits for its settings");
      machine.run("systemctl", "enable", "--now", UNIT);
      awaitReady(machine);
      for (String socket : machine.run("ss", "-Hltn").lines().toList()) {
        assertTrue(socket.contains("127.0.0."), "reachable from outside: " + socket);
      }
      machine.run(
          "scheduled-db", "jobs", "create", "kept", "--cron=@yearly", "--url=http://127.0.0.1:9/");
      machine.run("sh", "-c", "echo CATCH_UP_RATE=400 >>" + SETTINGS);
      String before = machine.run("systemctl", "show", "--property=MainPID", UNIT);

      machine.run("dpkg", "--install", packaged("0.0.2", packages));
      assertFalse(machine.run("systemctl", "show", "--property=MainPID", UNIT).equals(before));
      hasJobAndSetting(machine);

      machine.run("dpkg", "--remove", "scheduled-db");
      assertEquals("inactive", state(machine));
      machine.run("dpkg", "--install", "/mnt/0.0.2.deb");
      hasJobAndSetting(machine);

      machine.run("dpkg", "--purge", "scheduled-db");
      machine.run("test", "-s", "/var/lib/scheduled-db/node.properties");
    }
  }

  private static void hasJobAndSetting(ThrowAwayMachine machine) throws Exception {
    awaitReady(machine);
    assertEquals("kept\n", machine.run("scheduled-db", "jobs", "list", "--output=name"));
    String pid = machine.run("systemctl", "show", "--property=MainPID", "--value", UNIT).strip();
    String environment = machine.run("cat", "/proc/" + pid + "/environ");
    assertTrue(List.of(environment.split("\0")).contains("CATCH_UP_RATE=400"), environment);
  }

  private static String state(ThrowAwayMachine machine) throws Exception {
    return machine.run("systemctl", "show", "--property=ActiveState", "--value", UNIT).strip();
  }

  private static void awaitReady(ThrowAwayMachine machine) throws Exception {
    String ask =
        "curl --silent --output /dev/null --write-out %{http_code} localhost:8080/health/ready || true";
    Await.until(
        NodeUnderTest.PATIENCE,
        () -> machine.run("sh", "-c", ask).equals("200"),
        () -> "not ready");
  }

  /// Packages the image with this version and returns the package's path inside the machine.
  private static String packaged(String version, Path folder) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("scripts/package", "--version", version, "deb")
            .directory(TOP.toFile())
            .redirectErrorStream(true);
    builder.environment().put("DPKG_DEB_COMPRESSOR_TYPE", "none");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    String name = output.lines().toList().getLast().split(" +")[1];
    Files.move(TOP.resolve("target/packages").resolve(name), folder.resolve(version + ".deb"));
    return "/mnt/" + version + ".deb";
  }
}
