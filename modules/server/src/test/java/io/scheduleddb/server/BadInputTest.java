package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.testkit.checker.OpenApiValidator;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a complete node, with log and store, rejects invalid jobs with an error that names
/// the field, and stores nothing.
@Tag("extended")
class BadInputTest {
  private static final String CALL = "\"webhook_url\":\"http://localhost:9/\"";

  @TempDir static Path directory;
  private static Node node;
  private static HttpClient client;
  private static OpenApiValidator contract;

  @BeforeAll
  static void start() throws Exception {
    Map<String, String> settings =
        Map.of(
            "DATA_DIR", directory.toString(),
            "NODE_ID", "n1",
            "HTTP_HOST", "127.0.0.1",
            "HTTP_PORT", "0",
            "RAFT_HOST", "127.0.0.1",
            "RAFT_ADVERTISE_HOST", "127.0.0.1",
            "RAFT_PORT", String.valueOf(freePort()));
    Configuration configuration = Configuration.of(new SettingSource(List.of(), settings));
    node =
        Node.start(
            configuration,
            "test",
            (what, cause) -> {
              throw new IllegalStateException(what, cause);
            },
            new MigrationProgress());
    client = HttpClient.newHttpClient();
    awaitReady();
    contract =
        new OpenApiValidator(
            client
                .send(request("/openapi.yaml").build(), HttpResponse.BodyHandlers.ofString())
                .body());
    assertEquals(201, post("{\"id\":\"good\",\"delay\":\"1h\"," + CALL + "}").statusCode());
  }

  /// A node listens before it has founded or joined a cluster.
  private static void awaitReady() throws IOException {
    HttpRequest question = request("/health/ready").build();
    Await.LONG.untilEquals(
        "the readiness status",
        200,
        () -> client.send(question, HttpResponse.BodyHandlers.discarding()).statusCode());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path));
  }

  private static HttpResponse<String> post(String body) throws IOException, InterruptedException {
    return send("POST", "/jobs", body);
  }

  /// Sends a request and also validates the exchange against the OpenAPI file.
  private static HttpResponse<String> send(HttpRequest request)
      throws IOException, InterruptedException {
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(List.of(), contract.violations(request, response));
    return response;
  }

  private static HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
    return send(
        request(path)
            .header("Content-Type", type)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build());
  }

  private static String get(String path) throws IOException, InterruptedException {
    return send(request(path).build()).body();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/cron_expression | \"cron_expression\":\"0 0 30 2 *\"",
        "/cron_expression | \"cron_expression\":\"61 * * * *\"",
        "/cron_expression | \"cron_expression\":\"* * * *\"",
        "/cron_expression | \"cron_expression\":\"@sometimes\"",
        "/cron_expression | \"cron_expression\":5",
        "/cron_dialect    | \"cron_expression\":\"* * * * *\",\"cron_dialect\":\"aws\"",
        "/time_zone       | \"cron_expression\":\"* * * * *\",\"time_zone\":\"Mars/Olympus\"",
        "/time_zone       | \"delay\":\"5s\",\"time_zone\":\"PST\"",
        "/interval        | \"interval\":\"PT0.5S\"",
        "/interval        | \"interval\":\"P1MT5H\"",
        "/interval        | \"interval\":\"P1M3D\"",
        "/interval        | \"interval\":\"P11Y\"",
        "/interval        | \"interval\":\"soon\"",
        "/rrule           | \"rrule\":\"FREQ=DAILY;COUNT=2;UNTIL=20301231T000000Z\"",
        "/rrule           | \"rrule\":\"FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30\"",
        "/rrule           | \"rrule\":\"FREQ=SECONDLY;INTERVAL=60;BYSECOND=1\",\"anchor\":1767225600",
        "/rrule           | \"rrule\":\"FREQ=DAILY;UNTIL=20200101T000000Z\"",
        "/rrule           | \"rrule\":\"FREQ=DAILY;COUNT=3\",\"anchor\":\"2020-01-01T00:00:00Z\"",
        "/anchor          | \"rrule\":\"FREQ=DAILY\",\"anchor\":\"2026-01-01T00:00:00.5Z\"",
        "/time_zone       | \"rrule\":\"FREQ=DAILY\",\"time_zone\":\"Mars/Olympus\"",
        "/dst_gap         | \"rrule\":\"FREQ=DAILY\",\"dst_gap\":\"skip\"",
        "/rrule           | \"rrule\":\"RRULE:FREQ=DAILY\\nEXDATE:20270101T090000Z\"",
        "/anchor          | \"rrule\":\"DTSTART:20270101T090000Z\\nRRULE:FREQ=DAILY\",\"anchor\":1",
        "/time_zone       | \"rrule\":\"DTSTART;TZID=Europe/Berlin:20270101T090000\\nRRULE:FREQ=DAILY\",\"time_zone\":\"UTC\"",
        "/interval        | \"interval\":\"1d\",\"time_zone\":\"Europe/Berlin\"",
        "/cron_expression | \"cron_expression\":\"0 0 9 * * *\"",
        "/timestamp       | \"timestamp\":\"2027-10-31T02:30\",\"time_zone\":\"Europe/Berlin\"",
        "/timestamp       | \"timestamp\":\"2027-03-28T02:30\",\"time_zone\":\"Europe/Berlin\"",
        "/rrule           | \"rrule\":\"FREQ=DAILY\",\"interval\":\"1h\"",
        "/type            | \"rrule\":\"FREQ=DAILY\",\"type\":\"one_time\"",
        "/anchor          | \"delay\":\"5s\",\"anchor\":\"2026-01-01T00:00:00Z\"",
        "/last_date       | \"interval\":\"1h\",\"last_date\":\"2020-01-01T00:00:00Z\"",
        "/cron_expression | \"cron_expression\":\"0 0 1 1 *\",\"last_date\":\"+1m\"",
        "/max_occurrences | \"interval\":\"1h\",\"max_occurrences\":-1",
        "/max_occurrences | \"delay\":\"1h\",\"max_occurrences\":2",
        "/last_date       | \"delay\":\"1h\",\"last_date\":\"2026-01-01T00:00:00Z\"",
        "/overlap_policy  | \"interval\":\"1h\",\"overlap_policy\":\"wait\"",
        "/timestamp       | \"timestamp\":\"yesterday\"",
        "/timestamp       | \"timestamp\":\"2020-01-01T00:00:00Z\",\"misfire_policy\":\"skip\"",
        "/timestamp       | \"timestamp\":\"2026-02-30T00:00:00Z\"",
        "/delay           | \"delay\":\"-5s\"",
        "/type            | \"type\":\"recurring\",\"delay\":\"5s\"",
        "/delay           | \"delay\":\"5s\",\"interval\":\"5s\"",
        "/interval        | \"delay\":\"5s\",\"interval\":\"5s\"",
        "/id              | \"id\":\"a b\",\"delay\":\"5s\"",
        "/payload         | \"delay\":\"5s\",\"webhook_method\":\"GET\",\"payload\":1",
        "/webhook_headers/X | \"delay\":\"5s\",\"webhook_headers\":{\"X\":\"a\\r\\nb\"}",
        "/retry/max_backoff | \"delay\":\"5s\",\"retry\":{\"initial_backoff\":\"1h\",\"max_backoff\":\"1s\"}",
        "/retry/max_attempts | \"delay\":\"5s\",\"retry\":{\"max_attempts\":0}",
        "/timeout         | \"delay\":\"5s\",\"timeout\":\"2h\"",
        "/queue           | \"delay\":\"5s\",\"queue\":\"a b\"",
        "/nonsense        | \"delay\":\"5s\",\"nonsense\":1",
      })
  void rejectsAnInvalidJob(String pointer, String fields) throws Exception {
    String soon = java.time.Instant.now().plusSeconds(60).toString();
    String before = get("/jobs") + get("/slots?from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z");
    HttpResponse<String> response =
        post("{" + fields.replace("+1m", soon).strip() + "," + CALL + "}");
    assertEquals(400, response.statusCode(), response.body());
    assertEquals(
        "application/problem+json", response.headers().firstValue("Content-Type").orElse(""));
    assertTrue(
        response.body().contains("\"pointer\":\"" + pointer.strip() + "\""), response.body());
    assertEquals(
        before, get("/jobs") + get("/slots?from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z"));
  }

  /// Sending a job back unmodified keeps its revision, even if the job has finished.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"delay\":\"1h\",\"time_zone\":\"UTC\",\"labels\":{\"a\":\"b\"},\"payload\":{\"n\":1.0}",
        "\"timestamp\":\"2099-12-20T10:00\",\"time_zone\":\"Europe/Berlin\",\"misfire_policy\":\"skip\"",
        "\"cron_expression\":\"0 0 * * SAT-SUN\",\"time_zone\":\"EST\",\"jitter\":\"1m\"",
        "\"cron_expression\":\"0 * * * *\",\"max_occurrences\":5,\"last_date\":\"2099-01-01T00:00Z\"",
        "\"interval\":\"P1D\",\"time_zone\":\"Europe/Berlin\",\"start_date\":\"2099-01-01\"",
        "\"interval\":\"90 minutes\",\"queue\":\"q\",\"priority\":7",
        "\"rrule\":\"FREQ=DAILY;COUNT=30;\",\"exclude\":{\"weekdays\":[\"sunday\"]}",
      })
  void acceptsItsOwnResponseAsInput(String fields) throws Exception {
    String made = post("{\"id\":\"back\"," + fields + "," + CALL + "}").body();
    String shown = get("/jobs/back");
    HttpResponse<String> put = send("PUT", "/jobs/back", shown);
    assertEquals(200, put.statusCode(), made + put.body());
    assertEquals(shown, get("/jobs/back"));
    assertEquals(204, send("DELETE", "/jobs/back", "").statusCode());
  }

  @Test
  void movesAOneTimeJobByADelay() throws Exception {
    post("{\"id\":\"moved\",\"timestamp\":\"2099-01-01T00:00:00Z\"," + CALL + "}");
    HttpResponse<String> response = send("PATCH", "/jobs/moved", "{\"delay\":\"24h\"}");
    assertEquals(200, response.statusCode(), response.body());
    String year = Instant.now().plus(Duration.ofHours(24)).toString().substring(0, 4);
    assertTrue(response.body().contains("\"timestamp\":\"" + year), response.body());
    assertEquals(204, send("DELETE", "/jobs/moved", "").statusCode());
  }

  @Test
  void aRepeatedRequestReturnsTheStoredJob() throws Exception {
    String job = "{\"id\":\"twice\",\"delay\":\"1h\",\"labels\":{\"a\":\"1\"}," + CALL + "}";
    HttpResponse<String> first = post(job);
    HttpResponse<String> second = post(job);
    assertEquals(201, first.statusCode());
    assertEquals(200, second.statusCode());
    assertEquals(first.body(), second.body());
    assertEquals(409, post(job.replace("1h", "2h")).statusCode());
  }
}
