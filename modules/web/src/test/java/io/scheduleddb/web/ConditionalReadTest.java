package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `If-None-Match` on `GET /jobs/{id}`.
final class ConditionalReadTest {
  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void createAJob() {
    server.create(
        "{\"id\":\"a\",\"interval\":\"1d\",\"retry\":{\"max_attempts\":1},\"webhook_url\":\"http://h\"}");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> read(String path, String tags) {
    return server.send(server.request(path).header("If-None-Match", tags));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "1"             | 304
          W/"1"           | 304
          "7", W/"1","x"  | 304
          *               | 304
          "2"             | 200
          "11", "x1"      | 200
          1               | 200
          """)
  void returns304OnlyForACurrentTag(String tags, int status) {
    HttpResponse<String> response = read("/jobs/a", tags);
    assertEquals(status, response.statusCode());
    assertEquals("\"1\"", response.headers().firstValue("ETag").orElse(""));
    assertEquals(status == 304, response.body().isEmpty());
  }

  @Test
  void returnsTheJobWhileItCanChangeWithinARevision() {
    server.post("/jobs/a/pause", "{}");
    String tag = server.get("/jobs/a").headers().firstValue("ETag").orElse("");
    HttpResponse<String> paused = read("/jobs/a", tag);
    assertEquals(200, paused.statusCode());
    assertTrue(paused.body().contains("paused"), paused.body());
  }

  /// A failure isn't a new revision, so a client can change the job without having seen it.
  @Test
  void anotherFailureChangesTheTagButNotTheRevision() {
    server.scheduler.receiver.respondWith(500, null);
    server.post("/jobs/a/trigger", "");
    server.post("/jobs/a/trigger", "");
    assertEquals("\"1.2\"", read("/jobs/a", "\"1\"").headers().firstValue("ETag").orElse(""));
    assertEquals(304, read("/jobs/a", "\"1.2\"").statusCode());
    assertEquals(200, read("/jobs/a", "\"1.1\"").statusCode());
    var pause = server.request("/jobs/a/pause").header("If-Match", "\"1.1\"");
    assertEquals(200, server.send(pause.POST(BodyPublishers.noBody())).statusCode());
  }

  @Test
  void returns404ForAMissingJob() {
    assertEquals(404, read("/jobs/none", "*").statusCode());
    assertEquals(200, read("/jobs", "*").statusCode());
  }
}
