package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node that runs the product's runtime image as a child process. Tests can inject faults and
/// restart it with the same data. Start and stop it from one thread at a time; any thread can send
/// requests.
public final class ServerProcess implements AutoCloseable {
  /// The system property with the image's directory.
  public static final String IMAGE = "scheduled-db.image";

  private final Path output;
  private final Path data;
  private final NodePlace place;
  private final String url;
  private final ApiClient api;
  private final Map<String, String> environment = new HashMap<>();
  private Path image;
  private volatile @Nullable Process process;

  /// Creates a node without starting it. Its data and output are stored under `directory`.
  ///
  /// @param settings environment variables that add to or override the defaults
  public ServerProcess(Path image, Path directory, NodePlace place, Map<String, String> settings) {
    this.image = image;
    this.output = directory.resolve("node.log");
    this.data = directory.resolve("data");
    this.place = place;
    String authority = settings.get("TLS_CA_FILE");
    this.url = authority == null ? place.url() : place.url().replace("http:", "https:");
    this.api =
        new ApiClient(
            url,
            ApiClient.DEFAULT_TIMEOUT,
            adminKey(settings.get("ADMIN_KEY_FILE")),
            authority == null ? null : TestAuthority.trusting(Path.of(authority)));
    environment.put("NODE_ID", place.node());
    environment.put("HTTP_HOST", place.host());
    environment.put("HTTP_PORT", Integer.toString(place.httpPort()));
    environment.put("RAFT_HOST", place.host());
    environment.put("RAFT_ADVERTISE_HOST", place.host());
    environment.put("RAFT_PORT", Integer.toString(place.raftPort()));
    environment.put("DATA_DIR", data.toString());
    environment.putAll(settings);
  }

  private static @Nullable String adminKey(@Nullable String file) {
    try {
      return file == null ? null : Files.readString(Path.of(file)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts a node on the loopback address. Its default name is `n1`.
  public static ServerProcess started(Path image, Path directory, Map<String, String> settings) {
    NodePlace place = NodePlace.onLoopback(settings.getOrDefault("NODE_ID", "n1"));
    return new ServerProcess(image, directory, place, settings).start();
  }

  /// Returns the node's name.
  public String node() {
    return place.node();
  }

  public NodePlace place() {
    return place;
  }

  /// Returns the base URL of the API.
  public String url() {
    return url;
  }

  /// Returns an API client, which is closed together with the node.
  public ApiClient api() {
    return api;
  }

  public Path data() {
    return data;
  }

  public long pid() {
    return process().pid();
  }

  /// Changes a setting for subsequent starts.
  public ServerProcess set(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /// Changes the image for subsequent starts.
  public ServerProcess use(Path image) {
    this.image = image;
    return this;
  }

  /// Starts or restarts the node.
  public ServerProcess start() {
    if (isRunning()) {
      throw new IllegalStateException("the node " + node() + " is still running with pid " + pid());
    }
    process = launch(builder());
    return this;
  }

  /// Runs a command of the image with this node's settings and returns its exit code.
  public int run(Duration timeout, String... arguments) throws InterruptedException {
    return awaitEnd(launch(builder(arguments)), timeout, arguments);
  }

  /// Like [#run], but doesn't wait. The caller must end the process.
  public Process spawn(Path log, String... arguments) {
    return launch(
        builder(arguments).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
  }

  /// Like [#run], with `in` as standard input and `out` as standard output.
  public int pipe(Duration timeout, Path in, Path out, String... arguments)
      throws InterruptedException {
    ProcessBuilder builder = builder(arguments).redirectErrorStream(false);
    builder.redirectInput(in.toFile()).redirectOutput(out.toFile());
    builder.redirectError(ProcessBuilder.Redirect.appendTo(output.toFile()));
    return awaitEnd(launch(builder), timeout, arguments);
  }

  private static int awaitEnd(Process command, Duration timeout, String... arguments)
      throws InterruptedException {
    if (!command.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      command.destroyForcibly().waitFor();
      throw new WaitTimeoutException(timeout, "the command " + List.of(arguments) + " exits");
    }
    return command.exitValue();
  }

  public boolean isRunning() {
    Process process = this.process;
    return process != null && process.isAlive();
  }

  /// Waits until `GET /health` returns 200. A failure includes the end of the output.
  public ServerProcess awaitHealthy(Duration timeout) throws InterruptedException {
    Await.within(timeout)
        .until("the node is healthy", () -> !isRunning() || responses("/health"), this::describe);
    if (!isRunning()) {
      throw new IllegalStateException("the node exited before it was healthy: " + describe());
    }
    return this;
  }

  /// Returns whether a GET of `path` returns 200.
  public boolean responses(String path) throws InterruptedException {
    return responses(path, 200);
  }

  /// Returns whether the node reports that it isn't ready. Returns false if it is down.
  public boolean isUnready() throws InterruptedException {
    return responses("/health/ready", 503);
  }

  private boolean responses(String path, int status) throws InterruptedException {
    try {
      return api.get(path).status() == status;
    } catch (IOException e) {
      return false;
    }
  }

  /// Kills the process with SIGKILL and waits for it to exit.
  public void kill() throws InterruptedException {
    process().destroyForcibly().waitFor();
  }

  /// Suspends the process with SIGSTOP.
  public void pause() {
    signal("STOP");
  }

  /// Resumes the process with SIGCONT.
  public void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    CommandLine.run("sh", "-c", "kill -" + name + " " + pid());
  }

  /// Sends SIGTERM and returns the exit code. Throws after `timeout`.
  public int terminate(Duration timeout) throws InterruptedException {
    process().destroy();
    return awaitEnd(timeout);
  }

  /// Waits for the process and returns its exit code. Throws [TimeoutException] after `timeout`.
  public int awaitEnd(Duration timeout) throws InterruptedException {
    if (!process().waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new WaitTimeoutException(timeout, "the node exits; state: " + describe());
    }
    return exitCode();
  }

  private int exitCode() {
    return process().exitValue();
  }

  /// Deletes the data of a stopped node, to simulate the loss of its disk.
  public void wipe() {
    if (isRunning()) {
      throw new IllegalStateException("the node " + node() + " is still running with pid " + pid());
    }
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the output of all of the node's runs.
  public String output() {
    try {
      return Files.exists(output) ? Files.readString(output) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the end of the output.
  public String lastOutput() {
    String all = output();
    return all.substring(Math.max(0, all.length() - 4000));
  }

  private String describe() {
    String state = isRunning() ? "runs" : process == null ? "never ran" : "ended " + exitCode();
    return "node " + node() + " " + state + ":\n" + lastOutput();
  }

  private Process process() {
    Process process = this.process;
    if (process == null) {
      throw new IllegalStateException("the node " + node() + " was never started");
    }
    return process;
  }

  private ProcessBuilder builder(String... arguments) {
    List<String> command = new ArrayList<>(place.prefix());
    command.add(image.resolve("bin/scheduled-db").toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    return builder;
  }

  private Process launch(ProcessBuilder builder) {
    try {
      Files.createDirectories(output.toAbsolutePath().getParent());
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    Process process = this.process;
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
    api.close();
  }
}
