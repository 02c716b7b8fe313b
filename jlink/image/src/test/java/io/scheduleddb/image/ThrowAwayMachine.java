package io.scheduleddb.image;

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

/// This machine's files, booted once more by systemd in namespaces of their own. What is changed
/// there is kept in memory, and forgotten at the end; its network is its loopback device.
final class ThrowAwayMachine implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// Control groups of its own keep it apart from others, where no systemd runs that would do so. A
  /// container's habit, `policy-rc.d`, would keep packages from starting services.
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

  /// Boots it, or skips the test where that can't be done.
  ///
  /// @param folder an empty one, for its files
  /// @param shown what it sees as `/mnt`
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
    Await.until(PATIENCE, () -> !process.isAlive() || isBooted(), this::log);
    Assumptions.assumeTrue(process.isAlive(), () -> "no machine can be booted here: " + log());
  }

  private boolean isBooted() throws Exception {
    return init().isPresent()
        && start("systemctl", "is-active", "--quiet", "basic.target").waitFor() == 0;
  }

  /// Runs a command there as root; what it printed.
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

  /// Its first process. Before it begins, the shell has short-lived children of its own, which see
  /// the machine that the test runs on.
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
    process.onExit().completeOnTimeout(process, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    String groups = "*/scheduled-db-" + process.pid() + "*";
    new ProcessBuilder("find", "/sys/fs/cgroup", "-depth", "-type", "d", "-path", groups, "-delete")
        .start()
        .onExit()
        .join();
  }
}
