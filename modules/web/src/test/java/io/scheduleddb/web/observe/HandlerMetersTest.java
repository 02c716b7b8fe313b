package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.web.RunningServer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The number of handler metrics is limited.
final class HandlerMetersTest {
  @Test
  void furtherHandlersShareOneSeriesUntilAnotherIsIdle() {
    try (RunningServer server = RunningServer.serving()) {
      IntStream.range(0, 150).forEach(i -> count(server, "h" + i, 0));
      count(server, "h0", 3_000);
      count(server, "new", 4_000);
      List<String> lines =
          server
              .get("/metrics")
              .body()
              .lines()
              .filter(line -> line.startsWith("scheduled_db_handler_duration_seconds_count"))
              .toList();
      assertEquals(101, lines.size());
      Map<String, Double> counts =
          lines.stream()
              .collect(
                  Collectors.toMap(
                      line -> line.split("\"", -1)[1],
                      line -> Double.valueOf(line.substring(line.lastIndexOf(' ')))));
      assertEquals(
          Arrays.asList(50.0, 2.0, null, 1.0),
          Stream.of("*", "h0", "h1", "new").map(counts::get).toList());
    }
  }

  @Test
  void namespacesShareTheLimitEqually() {
    try (RunningServer server = RunningServer.serving()) {
      for (String queue : List.of("a/q", "b/q")) {
        IntStream.range(0, 150).forEach(i -> count(server, new HandlerKey(queue, "h" + i), 0));
      }
      assertEquals(
          50,
          server
              .get("/metrics")
              .body()
              .lines()
              .filter(line ->
                  line.startsWith("scheduled_db_handler_duration_seconds_count")
                      && line.contains("b/q"))
              .count());
    }
  }

  private static void count(RunningServer server, String handler, int second) {
    count(server, new HandlerKey("q", handler), second);
  }

  private static void count(RunningServer server, HandlerKey key, int second) {
    Instant at = Instant.ofEpochSecond(second);
    Attempt attempt =
        new Attempt(
            1, "n1", 1, Duration.ZERO, new Attempt.Result(at, at, 0, null, null, null, null));
    server.rest.telemetry().deliveries().handled(key, attempt);
  }
}
