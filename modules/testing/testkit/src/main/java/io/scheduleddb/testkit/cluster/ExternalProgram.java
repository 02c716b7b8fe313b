package io.scheduleddb.testkit.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An optional program that some tests need. `scripts/lib/tools.txt` lists the same programs with
/// their packages, so that `scripts/test` can report them and CI can install them.
public enum ExternalProgram {
  CADDY,
  CHROMEDRIVER,
  CHROMIUM,
  CURL,
  DPKG_DEB,
  GIT,
  GO,
  HELM,
  IP,
  KUBECTL,
  MAKE,
  NFT,
  NGINX,
  NODE,
  NPM,
  OPENSSL,
  PROMETHEUS,
  PROMETHEUS_ALERTMANAGER,
  PROMTOOL,
  PSQL,
  PYTHON3,
  RCLONE,
  STRACE,
  SYSTEMD_NSPAWN,
  WEED;

  /// The exit status and the combined output of a finished program.
  public record Result(int status, String output) {}

  /// Returns the name of the executable.
  public String command() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the executable, if it is on the path.
  public Optional<Path> find() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> Path.of(folder, command()))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /// Returns the reason to skip a test that needs these programs, or null if all are installed.
  ///
  /// @throws IllegalStateException if one is missing and the variable `CI` is set
  public static @Nullable String missing(ExternalProgram... programs) {
    List<String> missing =
        Stream.of(programs)
            .filter(program -> program.find().isEmpty())
            .map(ExternalProgram::command)
            .toList();
    if (missing.isEmpty()) {
      return null;
    }
    String reason = "not installed: " + String.join(", ", missing);
    if (!System.getenv().getOrDefault("CI", "").isEmpty()) {
      throw new IllegalStateException(reason + "; no test may be skipped for that in CI");
    }
    return reason;
  }

  /// Runs the program in `folder` and waits for it to exit.
  public Result run(Path folder, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(command()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
