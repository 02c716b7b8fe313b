package io.scheduleddb.server.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.cli.CommandLineClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// An empty test node and its command line. The clock starts on Tuesday, March 12, 2030, at noon.
final class ApplyFixture implements AutoCloseable {
  private final DevNode node;

  ApplyFixture(Path directory) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "1f".repeat(32));
    DevSettings settings =
        DevSettings.read(List.of("--now=2030-03-12T12:00:00Z", "--http-port=0"), directory, key);
    node =
        new DevNode(
            settings,
            directory,
            "test",
            (what, cause) -> {
              throw new AssertionError(what, cause);
            });
  }

  String url() {
    return node.url();
  }

  /// Runs a command whose arguments are separated by spaces, and returns both of its outputs.
  String run(int expectedStatus, String command, String input) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status =
        new CommandLineClient()
            .run(
                List.of(command.strip().split(" ")),
                Map.of("SCHEDULED_DB_URL", node.url()),
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                output,
                output);
    assertEquals(expectedStatus, status, () -> output.toString(UTF_8));
    return output.toString(UTF_8);
  }

  String run(String command) {
    return run(0, command, "");
  }

  String apply(String options, String file) {
    return run(0, "apply -f - " + options, file);
  }

  void advance(Duration duration) {
    node.move(new TestClock.Move(null, duration, false, 100_000));
  }

  @Override
  public void close() {
    node.close();
  }
}
