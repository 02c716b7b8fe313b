package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Boots this machine's file system with systemd in separate namespaces. Changes are kept in memory
/// and discarded at the end. Its only network device is loopback.
final class ThrowAwayMachine implements AutoCloseable {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  /// Separate cgroups isolate it on hosts that have no systemd to do so. The `policy-rc.d` that
  /// containers usually have would keep packages from starting services.
  private static final String BOOT =
      """
      for all in /sys/fs/cgroup /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
        if [ -e $all/cgroup.procs ]; then
          mkdir $all/scheduled-db-$$
          echo $$ >$all/scheduled-db-$$/cgroup.procs
        fi
      done
      mount -t tmpfs none .
      cd "$PWD"
      mkdir changes work root
      mount -t overlay -o lowerdir=/,upperdir=changes,workdir=work overlay root
      rm -f root/usr/sbin/policy-rc.d root/var/lib/man-db/auto-update
      exec systemd-nspawn --directory=root --machine=scheduled-db-$$ --boot --register=no \
        --keep-unit --private-network --link-journal=no --console=pipe --bind-ro="$1:/mnt" \
        systemd.unit=basic.target
      """;

  private final Path log;
  private final Process process;

  /// Boots the machine, or skips the test if that isn't possible.
  ///
  /// @param folder an empty directory for its files
  /// @param shown the directory to mount at `/mnt`
  ThrowAwayMachine(Path folder, Path shown) throws Exception {
    Prerequisites.require(
        ExternalProgram.CURL,
        ExternalProgram.DPKG_DEB,
        ExternalProgram.IP,
        ExternalProgram.SYSTEMD_NSPAWN);
    Assumptions.assumeTrue(
        System.getProperty("user.name").equals("root"), "booting a machine needs root");
    log = folder.resolveSibling(folder.getFileName() + ".log");
    process =
        new ProcessBuilder("unshare", "--mount", "sh", "-ec", BOOT, "boot", shown.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Await.within(WAIT_TIMEOUT)
        .until("the machine has booted", () -> !process.isAlive() || isBooted(), this::log);
    Assumptions.assumeTrue(process.isAlive(), () -> "no machine can be booted here: " + log());
  }

  private boolean isBooted() throws Exception {
    return init().isPresent()
        && start("systemctl", "is-active", "--quiet", "basic.target").waitFor() == 0;
  }

  /// Runs a command as root in the machine and returns its output.
  String run(String... command) throws Exception {
    Process running = start(command);
    String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (running.waitFor() != 0) {
      throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
    }
    return output;
  }

  private Process start(String... command) throws IOException {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("nsenter", "--target=" + init().orElseThrow().pid()));
    words.addAll(List.of("--mount", "--uts", "--ipc", "--net", "--pid", "--cgroup"));
    words.addAll(List.of("env", "--ignore-environment", "LANG=C.UTF-8"));
    words.add("PATH=/usr/sbin:/usr/bin:/sbin:/bin");
    words.addAll(List.of(command));
    return new ProcessBuilder(words).redirectErrorStream(true).start();
  }

  /// Returns the machine's init process. Before it starts, the shell has short-lived children that
  /// still run on the host.
  private Optional<ProcessHandle> init() {
    return process.children().filter(ThrowAwayMachine::isFirstOfItsNamespace).findAny();
  }

  private static boolean isFirstOfItsNamespace(ProcessHandle child) {
    try (Stream<String> status = Files.lines(Path.of("/proc", child.pid() + "", "status"))) {
      return status.anyMatch(line -> line.startsWith("NSpid:") && line.endsWith("\t1"));
    } catch (IOException | UncheckedIOException ended) {
      return false;
    }
  }

  private String log() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void close() throws IOException {
    start("systemctl", "poweroff").onExit().join();
    process.onExit().completeOnTimeout(process, WAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    String groups = "*/scheduled-db-" + process.pid() + "*";
    new ProcessBuilder("find", "/sys/fs/cgroup", "-depth", "-type", "d", "-path", groups, "-delete")
        .start()
        .onExit()
        .join();
  }
}
