package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Installs the Debian package on a machine with systemd, as an administrator would.
class DebianPackageIT {
  private static final Path TOP = Path.of("../../..").toAbsolutePath().normalize();
  private static final String SETTINGS = "/etc/scheduled-db/scheduled-db.env";
  private static final String UNIT = "scheduled-db.service";
  private static final String BACKUP_UNIT = "scheduled-db-backup.service";
  private static final String ARCHIVE = "/var/lib/scheduled-db-backup";

  /// Lines whose syntax systemd and the `scheduled-db` command must interpret identically.
  private static final String UNUSUAL_LINES =
      """
        CATCH_UP_RATE = 400 \r
      ; X_COMMENT=it's ignored
      not an assignment
      X_DOUBLE="a \\"b\\" \\$c \\d $(e)"
      X_SINGLE= 'two
      lines \\' rest "of it"
      X_ESCAPED=a\\\\b\\
        it's # no comment\\ \s
      X_EMPTY=
      """;

  /// The override that `docs/getting-started/packages.md` gives for ports below 1024.
  private static final String LOW_PORTS =
      """
      [Service]
      CapabilityBoundingSet=CAP_NET_BIND_SERVICE
      AmbientCapabilities=CAP_NET_BIND_SERVICE
      """;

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
      awaitReady(machine, 8080);
      for (String socket : machine.run("ss", "-Hltn").lines().toList()) {
        assertTrue(socket.contains("127.0.0."), "reachable from outside: " + socket);
      }
      machine.run(
          "scheduled-db", "jobs", "create", "kept", "--cron=@yearly", "--url=http://127.0.0.1:9/");
      machine.run("systemctl", "enable", "--now", BACKUP_UNIT);
      append(machine, SETTINGS, UNUSUAL_LINES);
      String before = machine.run("systemctl", "show", "--property=MainPID", UNIT);

      machine.run("dpkg", "--install", packaged("0.0.2", packages));
      assertFalse(machine.run("systemctl", "show", "--property=MainPID", UNIT).equals(before));
      hasJobAndSetting(machine, 8080);
      theCommandReadsTheSettingsAsSystemdDoes(machine);
      theArchiveHasTheJob(machine);

      machine.run("dpkg", "--remove", "scheduled-db");
      assertEquals("inactive", state(machine));
      append(machine, "/etc/systemd/system/" + UNIT + ".d/override.conf", LOW_PORTS);
      append(machine, SETTINGS, "  HTTP_PORT = 443\n");
      machine.run("dpkg", "--install", "/mnt/0.0.2.deb");
      hasJobAndSetting(machine, 443);
      assertTrue(machine.run("scheduled-db", "health").contains("is ready"));

      // The package can be removed even if systemctl fails.
      machine.run("systemctl", "stop", UNIT, BACKUP_UNIT);
      machine.run("mount", "--bind", "/bin/false", "/usr/bin/systemctl");
      machine.run("dpkg", "--purge", "scheduled-db");
      machine.run("umount", "/usr/bin/systemctl");
      machine.run("test", "-s", "/var/lib/scheduled-db/node.properties");
    }
  }

  private static void theArchiveHasTheJob(ThrowAwayMachine machine) throws Exception {
    Await.LONG.until(
        "the archive has a base",
        () -> !machine.run("find", ARCHIVE, "-name", "base-*.db").isEmpty());
    String report = machine.run("scheduled-db", "restore", ARCHIVE, "--check");
    assertTrue(report.contains("jobs: 1"), report);
  }

  private static void append(ThrowAwayMachine machine, String file, String text) throws Exception {
    machine.run("sh", "-c", "mkdir -p \"${1%/*}\" && printf %s \"$2\" >>\"$1\"", "sh", file, text);
  }

  private static void hasJobAndSetting(ThrowAwayMachine machine, int port) throws Exception {
    awaitReady(machine, port);
    assertEquals(
        "kept\n",
        machine.run("scheduled-db", "jobs", "list", "--output=name", "--server=localhost:" + port));
    String environment = serviceEnvironment(machine);
    assertTrue(List.of(environment.split("\0")).contains("CATCH_UP_RATE=400"), environment);
  }

  private static void theCommandReadsTheSettingsAsSystemdDoes(ThrowAwayMachine machine)
      throws Exception {
    String script = "eval \"$(awk -f /usr/share/scheduled-db/settings.awk $0)\" && env -0";
    List<String> expected = unusualVariables(serviceEnvironment(machine));
    assertEquals(5, expected.size(), expected::toString);
    assertEquals(expected, unusualVariables(machine.run("sh", "-c", script, SETTINGS)));
  }

  private static List<String> unusualVariables(String environment) {
    return Stream.of(environment.split("\0"))
        .filter(each -> each.startsWith("X_") || each.startsWith("CATCH_UP_RATE"))
        .sorted()
        .toList();
  }

  private static String serviceEnvironment(ThrowAwayMachine machine) throws Exception {
    String pid = machine.run("systemctl", "show", "--property=MainPID", "--value", UNIT).strip();
    return machine.run("cat", "/proc/" + pid + "/environ");
  }

  private static String state(ThrowAwayMachine machine) throws Exception {
    return machine.run("systemctl", "show", "--property=ActiveState", "--value", UNIT).strip();
  }

  private static void awaitReady(ThrowAwayMachine machine, int port) throws Exception {
    String ask =
        "curl --silent --output /dev/null --write-out %{http_code} localhost:"
            + port
            + "/health/ready || true";
    Await.within(NodeUnderTest.WAIT_TIMEOUT)
        .untilValue(
            "the service is ready", () -> machine.run("sh", "-c", ask), it -> it.equals("200"));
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
