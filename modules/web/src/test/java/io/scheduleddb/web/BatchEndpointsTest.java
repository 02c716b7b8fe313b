package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests `POST /jobs/batch` over HTTP.
final class BatchEndpointsTest {
  private static final String NEXT_DUE = "\"next_due\":\"[^\"]*\",";

  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private static String job(String id) {
    return "{\"id\":\""
        + id
        + "\",\"timestamp\":\"2030-01-01T00:00:00Z\",\"webhook_url\":\"http://h\"}";
  }

  private static String stored(int index, int status, String id) {
    return "{\"index\":%d,\"status\":%d,\"id\":\"%s\",\"next_due\":\"2030-01-01T00:00:00.000Z\",\"revision\":1}"
        .formatted(index, status, id);
  }

  private HttpResponse<String> lines(String body) {
    return server.send(
        server
            .request("/jobs/batch")
            .header("Content-Type", "application/x-ndjson")
            .POST(BodyPublishers.ofString(body)));
  }

  private HttpResponse<String> keyed(String path, String key, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofString(body)));
  }

  @Test
  void returnsOneResultPerJobInOrder() {
    var response =
        server.post(
            "/jobs/batch",
            " [ "
                + job("a")
                + " ,{\"id\":\"b\",\"timestamp\":1,\"queue\":\"q\"} , "
                + job("a")
                + ","
                + job("c")
                + "]\n");
    assertEquals(200, response.statusCode(), response.body());
    assertEquals(
        "{\"results\":["
            + stored(0, 201, "a")
            + ",{\"index\":1,\"status\":400,\"problem\":{\"type\":\"/problems/invalid-request\","
            + "\"code\":\"invalid_request\","
            + "\"title\":\"The request is not valid\",\"status\":400,\"detail\":\"/1/webhook_url is"
            + " required for a job in a queue, unless it has a handler\","
            + "\"errors\":[{\"pointer\":\"/1/webhook_url\","
            + "\"detail\":\"is required for a job in a queue, unless it has a handler\"}]}},"
            + stored(2, 200, "a")
            + ","
            + stored(3, 201, "c")
            + "],\"created\":2,\"existing\":1,\"refused\":1}",
        response.body());
  }

  @Test
  void matchesTheExampleInTheManual() throws IOException {
    String page = Files.readString(Path.of("../../docs/guides/batches.md"));
    var response = lines(between(page, "<<'EOF'\n", "EOF"));
    assertEquals(
        between(page, "```json\n", "```").replaceAll("\n *", "").replaceAll(NEXT_DUE, ""),
        response.body().replaceAll(NEXT_DUE, ""));
  }

  private static String between(String text, String begin, String end) {
    int from = text.indexOf(begin) + begin.length();
    return text.substring(from, text.indexOf(end, from));
  }

  @Test
  void acceptsJobsWithoutAUrl() {
    var response =
        server.post("/jobs/batch", "[{\"id\":\"a\",\"timestamp\":\"2030-01-01T00:00:00Z\"}]");
    assertEquals(200, response.statusCode(), response.body());
    assertTrue(response.body().contains(stored(0, 201, "a")), response.body());
  }

  @Test
  void readsOneJobPerLine() {
    var response = lines(job("a") + "\r\n\n  \n" + job("b") + "\n{\"id\":\n");
    assertEquals(200, response.statusCode(), response.body());
    assertTrue(
        response
            .body()
            .startsWith("{\"results\":[" + stored(0, 201, "a") + "," + stored(1, 201, "b")));
    assertTrue(response.body().contains("\"pointer\":\"/2\""), response.body());
    assertTrue(
        response.body().endsWith("\"created\":2,\"existing\":0,\"refused\":1}"), response.body());
  }

  /// PowerShell writes UTF-16, and concatenated files each keep their own byte-order mark.
  @Test
  void ignoresByteOrderMarks() {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      for (String body :
          List.of("[" + job("a") + "," + job("b") + "]", job("a") + "\n\uFEFF" + job("b"))) {
        List.of("a", "b").forEach(id -> server.send(server.request("/jobs/" + id).DELETE()));
        String type = body.startsWith("[") ? "application/json" : "application/x-ndjson";
        var response =
            server.send(
                server
                    .request("/jobs/batch")
                    .header("Content-Type", type)
                    .POST(BodyPublishers.ofByteArray(("\uFEFF" + body).getBytes(charset))));
        assertTrue(response.body().contains("\"created\":2"), response.body());
      }
    }
    assertEquals(200, server.create("\uFEFF" + job("a")).statusCode());
  }

  @Test
  void detectsAnArraySentAsNdjson() {
    var response = lines("\n[" + job("a") + ",\n" + job("b") + "]\n");
    assertTrue(response.body().contains("\"created\":2"), response.body());
    var array = server.post("/jobs/batch", job("a") + "\n" + job("b"));
    assertTrue(array.body().contains("application/x-ndjson with one job per line"), array.body());
  }

  @Test
  void storesAllOrNothing() {
    var refused =
        server.post(
            "/jobs/batch?atomic=true", "[" + job("a") + ",{\"webhook_url\":\"http://h\",\"x\":1}]");
    assertEquals(400, refused.statusCode());
    assertTrue(refused.body().contains("\"pointer\":\"/1/x\""), refused.body());
    assertEquals(0, server.jobCount());
    var stored = server.post("/jobs/batch?atomic=true", "[" + job("a") + "," + job("b") + "]");
    assertEquals(201, stored.statusCode());
    assertEquals(
        "{\"results\":["
            + stored(0, 201, "a")
            + ","
            + stored(1, 201, "b")
            + "],\"created\":2,\"existing\":0,\"refused\":0}",
        stored.body());
  }

  @Test
  void aDryRunStoresNothing() {
    var response = server.post("/jobs/batch?dry_run=true", "[" + job("a") + ",7]");
    assertEquals(200, response.statusCode());
    assertTrue(
        response
            .body()
            .startsWith("{\"results\":[{\"index\":0,\"status\":200,\"id\":\"a\",\"next_due\":"),
        response.body());
    assertTrue(
        response
            .body()
            .contains("{\"pointer\":\"/1\",\"detail\":\"the body must be a JSON object\"}"));
    assertEquals(0, server.jobCount());
    assertEquals(400, server.post("/jobs/batch?dry_run=true&atomic=true", "[7]").statusCode());
  }

  @Test
  void storesNothingFromAMalformedArray() {
    for (String body :
        new String[] {
          "[" + job("a"),
          "[" + job("a") + ",]",
          "[" + job("a") + "]]",
          job("a"),
          "[{\"a\":[}],7]",
          "[" + "[".repeat(40) + "]".repeat(40) + "]",
          "[]",
          "[\"a]"
        }) {
      assertEquals(400, server.post("/jobs/batch", body).statusCode(), body);
    }
    assertEquals(0, server.jobCount());
  }

  @Test
  void readsABodyThatIsTooLargeForMemory() {
    String space = " ".repeat(500_000);
    String array = "[" + job("a") + "," + space + job("b") + space + "," + job("c") + "]";
    var response = server.post("/jobs/batch", array);
    assertTrue(response.body().contains("\"created\":3"), response.body());
    response = lines(job("d") + "\n" + space + "\n" + job("e"));
    assertTrue(response.body().contains("\"created\":2"), response.body());
  }

  @Test
  void acceptsAtMostTenThousandJobs() {
    String many = IntStream.range(0, 10_001).mapToObj(_ -> "7").collect(Collectors.joining(","));
    var response = server.post("/jobs/batch", "[" + many + "]");
    assertEquals(413, response.statusCode());
    assertTrue(response.body().contains("limit of 10000 jobs"), response.body());
    assertEquals(200, server.post("/jobs/batch", "[" + many.substring(2) + "]").statusCode());
  }

  @Test
  @Tag("extended")
  void acceptsLargerBodiesThanASingleJob() {
    String payload = "\"payload\":\"" + "x".repeat(200_000) + "\",";
    String jobs =
        IntStream.range(0, 20)
            .mapToObj(i -> job("j" + i).replace("\"timestamp", payload + "\"timestamp"))
            .collect(Collectors.joining(","));
    assertEquals(200, server.post("/jobs/batch", "[" + jobs + "]").statusCode());
    assertEquals(20, server.jobCount());
    var whole = server.post("/jobs/batch?atomic=true", "[" + jobs + "]");
    assertEquals(413, whole.statusCode());
    assertTrue(whole.body().contains("3080192 bytes"), whole.body());
    assertEquals(413, lines("x".repeat((32 << 20) + 1)).statusCode());
    assertEquals(400, server.post("/jobs/batch", "[" + " ".repeat(2 << 20) + "]").statusCode());
  }

  @Test
  @Tag("extended")
  void releasesTheDiskBudgetAfterABatch() {
    for (int i = 0; i < 5; i++) {
      assertEquals(400, lines(" ".repeat(20 << 20)).statusCode());
    }
  }

  @Test
  void isUnavailableAsAWholeWhenNoJobCanBeStoredNow() {
    server.spy.fail(
        "propose", new ProblemException(Problem.Kind.UNAVAILABLE, "there is no leader"));
    var refused = server.post("/jobs/batch", "[" + job("a") + "," + job("b") + "]");
    assertEquals(503, refused.statusCode(), refused.body());
    assertEquals("1", refused.headers().firstValue("Retry-After").orElse(""));
    assertTrue(refused.body().contains("\"detail\":\"there is no leader\""), refused.body());
  }

  @Test
  void anIdempotencyKeyCoversTheWholeBatch() {
    String body = "[" + job("a") + "," + job("b") + "]";
    assertEquals(200, keyed("/jobs/batch", "k", body).statusCode());
    assertEquals("k\\1", server.drafts().getLast().idempotencyKey());
    var again = keyed("/jobs/batch", "k", body.replace(",", " , "));
    assertTrue(again.body().endsWith("\"created\":0,\"existing\":2,\"refused\":0}"), again.body());
    assertEquals(422, keyed("/jobs/batch", "k", "[" + job("a") + "]").statusCode());
    assertEquals(422, keyed("/jobs/batch?atomic=true", "k", body).statusCode());
  }

  @Test
  void aJobMayBeNamedBatch() {
    server.create(job("batch"));
    assertEquals(200, server.get("/jobs/batch").statusCode());
    var wrong = server.send(server.request("/jobs/batch").method("PURGE", BodyPublishers.noBody()));
    assertEquals(405, wrong.statusCode());
    assertTrue(wrong.headers().firstValue("Allow").orElse("").contains("GET, HEAD"));
  }

  @Test
  void rejectsUnsupportedContentTypes() {
    var response =
        server.send(
            server
                .request("/jobs/batch")
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString("a")));
    assertEquals(415, response.statusCode());
  }
}
