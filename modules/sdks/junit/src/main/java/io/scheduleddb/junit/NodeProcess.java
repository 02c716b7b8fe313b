package io.scheduleddb.junit;

import io.scheduleddb.client.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code scheduled-db dev} as a child process. The child exits when its standard input closes,
 * so it never outlives this process.
 */
final class NodeProcess {
  private static final int START_SECONDS = 60;
  private static final int STOP_SECONDS = 10;

  private final Process process;
  private final String url;

  private NodeProcess(Process process, String url) {
    this.process = process;
    this.url = url;
  }

  /** Starts a node and waits until it accepts requests. */
  static NodeProcess start(Path program, @Nullable Instant now, List<String> flags) {
    List<String> command = new ArrayList<>(devCommand(program));
    command.addAll(List.of("--port", "0"));
    command.addAll(flags);
    if (now != null) {
      command.addAll(List.of("--now", now.toString()));
    }
    Process process;
    try {
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException e) {
      throw new UncheckedIOException(program + " can't be run", e);
    }
    try {
      return new NodeProcess(process, url(program, process));
    } catch (RuntimeException e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private static List<String> devCommand(Path program) {
    if (!ProgramFinder.isJar(program)) {
      return List.of(program.toString(), "dev");
    }
    // The JVM's warnings would precede the URL on standard output.
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xlog:disable",
        "-XX:TieredStopAtLevel=1",
        "-jar",
        program.toString(),
        "dev",
        "--watch-stdin");
  }

  private static String url(Path program, Process process) {
    CompletableFuture<@Nullable String> line =
        CompletableFuture.supplyAsync(
            () -> firstLine(process),
            Thread.ofPlatform().name("scheduled-db-start").daemon()::start);
    String printed;
    try {
      printed = line.get(START_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException(
          program + " dev didn't start within " + START_SECONDS + " seconds", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + program + " dev started", e);
    }
    try {
      return JsonObject.parse(printed == null ? "" : printed).string("url").orElseThrow();
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          program
              + " dev didn't start; see its standard error output, and check that its release"
              + " has the dev command.",
          e);
    }
  }

  private static @Nullable String firstLine(Process process) {
    try {
      return new BufferedReader(
              new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
          .readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String url() {
    return url;
  }

  /** Stops the node and waits until it has deleted its data. */
  void close() {
    try {
      if (process.supportsNormalTermination()) {
        process.destroy();
      } else {
        // On Windows, destroy() would kill the node before it can delete its data.
        process.getOutputStream().close();
      }
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      process.destroyForcibly();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
