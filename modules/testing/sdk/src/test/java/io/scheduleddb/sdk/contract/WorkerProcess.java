package io.scheduleddb.sdk.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.sdk.ChildProgram;
import io.scheduleddb.sdk.TypeScriptSdk;
import io.scheduleddb.testkit.cluster.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A worker in its own process, behind its own proxy. Its queue is named after its kind, and its
/// handlers record what they do in the file `events`.
final class WorkerProcess implements AutoCloseable {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath();
  private static final Path SOURCES = Path.of("src/test/contract").toAbsolutePath();
  private static final String PROGRAM = System.getProperty("scheduled-db.program");

  final String queue;
  final Path folder;
  final TimeoutProxy proxy;
  final Process process;
  volatile boolean isOutputBlocked;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  WorkerProcess(String kind, Path parent, String node) throws Exception {
    queue = kind;
    folder = Files.createDirectory(parent.resolve(kind));
    Files.createFile(folder.resolve("events"));
    var builder =
        new ProcessBuilder(command()).directory(folder.toFile()).redirectErrorStream(true);
    proxy = new TimeoutProxy(node);
    builder.environment().putAll(Map.of("SCHEDULED_DB_URL", proxy.url(), "PROGRAM", PROGRAM));
    builder
        .environment()
        .put("PYTHONPATH", SOURCES + ":" + ROOT.resolve("modules/sdks/python/src"));
    process = builder.start();
    Thread.ofPlatform().daemon().start(this::readOutput);
  }

  private List<String> command() throws Exception {
    return switch (queue) {
      case "java" -> java(ContractHandlers.class);
      case "spring" -> java(ContractApplication.class);
      case "typescript" ->
          List.of("node", SOURCES.resolve("worker.mjs").toString(), TypeScriptSdk.compile(folder));
      case "python" ->
          List.of(
              "python3",
              "-m",
              "scheduled_db",
              "worker",
              "worker:app",
              "--processes=4",
              "--preload",
              "--shutdown-timeout=0s",
              "--stop-timeout=5m");
      case "python-embedded" -> List.of("python3", "-m", "worker");
      case "shell" -> {
        Files.copy(SOURCES.resolve("commands.yaml"), folder.resolve("commands.yaml"));
        // The tests themselves may run under nohup.
        yield List.of(
            "env",
            "--default-signal=HUP",
            PROGRAM,
            "work",
            "--queue=shell",
            "--config=commands.yaml",
            "--concurrency=4",
            "--shutdown-timeout=0s");
      }
      default -> throw new IllegalArgumentException(queue);
    };
  }

  private static List<String> java(Class<?> main) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return List.of(
        java,
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        ChildProgram.TEST_CLASS_PATH,
        main.getName());
  }

  private void readOutput() {
    byte[] chunk = new byte[1024];
    try {
      for (int count; !isOutputBlocked && (count = process.getInputStream().read(chunk)) >= 0; ) {
        output.write(chunk, 0, count);
      }
    } catch (IOException e) {
      // The process was killed.
    }
  }

  boolean isShell() {
    return queue.equals("shell");
  }

  /// Returns whether a handler that ignores its stop signal is killed instead of abandoned.
  boolean killsHandlers() {
    return isShell() || queue.equals("python");
  }

  String id(String name) {
    return queue + "-" + name;
  }

  NewJob job(String name, String handler) {
    return NewJob.in(Duration.ZERO).id(id(name)).queue(queue).handler(handler);
  }

  /// Returns lines such as `hung 1 started`, for the jobs whose name has this prefix.
  List<String> events(String prefix) throws IOException {
    return Files.readAllLines(folder.resolve("events")).stream()
        .filter(line -> line.startsWith(id(prefix)))
        .map(line -> line.substring(id("").length()))
        .toList();
  }

  void awaitEvent(String event) throws IOException {
    Await.LONG.until(id(event), () -> !events(event).isEmpty());
  }

  String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  void awaitOutput(String text) {
    Await.LONG.until(queue + " prints " + text, () -> output().contains(text));
  }

  void signal(String name) throws Exception {
    assertEquals(
        0,
        new ProcessBuilder("sh", "-c", "kill -s " + name + " " + process.pid()).start().waitFor());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    proxy.close();
  }
}
