package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.checker.OpenApiValidator;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.web.RestServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The examples of simulations in `request-cases.md`, as a client sends them.
@Tag("extended")
class SimulationTableTest {
  @TempDir Path directory;

  @Test
  void jobsDoWhatTheTableSays() throws Exception {
    List<String[]> rows =
        Files.readString(Path.of("src/test/resources/request-cases.md"))
            .split("\\| Executions \\|\n\\|---\\|---\\|---\\|\n", -1)[1]
            .lines()
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> line.split(" *\\| *", -1))
            .toList();
    assertEquals(12, rows.size());
    try (RestServer rest = LoglessServer.start(directory, InstantSource.system());
        HttpClient client = HttpClient.newHttpClient()) {
      URI file = URI.create("http://127.0.0.1:" + rest.port() + "/openapi.yaml");
      var contract =
          new OpenApiValidator(
              client.send(HttpRequest.newBuilder(file).build(), BodyHandlers.ofString()).body());
      for (String[] row : rows) {
        var request =
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rest.port() + "/simulate"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body(row[2].replace("`", ""))))
                .build();
        var response = client.send(request, BodyHandlers.ofString());
        assertEquals(List.of(), contract.violations(request, response));
        assertEquals(row[3], describeResult(response.body()), row[1]);
      }
    }
  }

  private static String body(String more) {
    String schedule =
        more.contains("cron_expression")
            ? ""
            : "\"interval\":\"30m\",\"anchor\":\"2026-06-01T00:00:00Z\","
                + "\"from\":\"2026-06-01T00:10:00Z\",\"to\":\"2026-06-01T03:10:00Z\",";
    return "{"
        + schedule
        + (more.contains("\"handler\"")
            ? ""
            : "\"webhook_url\":\"http://h/\"" + (more.isEmpty() ? "" : ","))
        + more
        + "}";
  }

  private static String describeResult(String json) {
    Map<String, @Nullable Object> response = Json.object(json);
    StringJoiner describeResult = new StringJoiner(", ");
    for (Map<String, @Nullable Object> each : Json.objects(response, "occurrences")) {
      String local = String.valueOf(each.get("local_time")).substring(11, 16);
      int calls = ((List<?>) each.getOrDefault("called_at", List.of())).size();
      Object outcome = each.getOrDefault("outcome", "open");
      describeResult.add(local + " " + outcome + (calls < 2 ? "" : " (" + calls + " calls)"));
    }
    Object status = Json.child(response, "job").get("status");
    return "paused".equals(status) ? describeResult + ", then paused" : describeResult.toString();
  }
}
