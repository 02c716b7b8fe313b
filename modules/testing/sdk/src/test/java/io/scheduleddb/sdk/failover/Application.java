package io.scheduleddb.sdk.failover;

import io.scheduleddb.sdk.ChildProgram;
import io.scheduleddb.sdk.TypeScriptSdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A process that enqueues four jobs per second and runs them, with an SDK's default settings. It
/// prints a line with the time in milliseconds and `enqueued ID`, `threw ERROR` or `ran ID`.
final class Application implements AutoCloseable {
  private static final Path SOURCES = Path.of("src/test/failover").toAbsolutePath();

  final String language;

  private final Path output;
  private final Process process;

  record Event(Instant at, String detail) {}

  Application(String language, Path parent, String url) throws Exception {
    this.language = language;
    Path folder = Files.createDirectory(parent.resolve(language));
    output = folder.resolve("output");
    var builder =
        new ProcessBuilder(command(folder))
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("SCHEDULED_DB_URL", url);
    builder.environment().put("PYTHONPATH", Path.of("../../sdks/python/src").toAbsolutePath() + "");
    process = builder.start();
  }

  private List<String> command(Path folder) throws Exception {
    return switch (language) {
      case "java" ->
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-XX:TieredStopAtLevel=1",
              "-cp",
              ChildProgram.TEST_CLASS_PATH,
              JavaApplication.class.getName());
      case "typescript" ->
          List.of("node", SOURCES + "/application.mjs", TypeScriptSdk.compile(folder));
      case "python" -> List.of("python3", SOURCES + "/application.py");
      default -> throw new IllegalArgumentException(language);
    };
  }

  List<Event> events(String name) throws IOException {
    return Files.readAllLines(output).stream()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && words[1].equals(name))
        .map(words -> new Event(Instant.ofEpochMilli(Long.parseLong(words[0])), words[2]))
        .toList();
  }

  /// Returns the longest time from `start` until now in which the worker ran no job.
  Duration longestIdleSince(Instant start) throws IOException {
    Stream<Instant> runs = events("ran").stream().map(Event::at).filter(start::isBefore);
    List<Instant> times = Stream.concat(runs, Stream.of(start, Instant.now())).sorted().toList();
    Duration longest = Duration.ZERO;
    for (int i = 1; i < times.size(); i++) {
      Duration gap = Duration.between(times.get(i - 1), times.get(i));
      longest = gap.compareTo(longest) > 0 ? gap : longest;
    }
    return longest;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
