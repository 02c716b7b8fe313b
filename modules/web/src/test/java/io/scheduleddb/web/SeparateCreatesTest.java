package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.schema.JobDraft;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests `POST /jobs/batch?separate=true` over HTTP.
final class SeparateCreatesTest {
  private static final String PATH = "/jobs/batch?separate=true";
  private static final String JOB =
      "{\"id\":\"a\", \"timestamp\":\"2030-01-01T00:00:00Z\",\"webhook_url\":\"http://h\",\"payload\":[19.90,null]}";
  private static final String ELEMENT = "{\"idempotency_key\":\"k\",\"job\":" + JOB + "}";

  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> post(String... elements) {
    return server.send(
        server
            .request(PATH)
            .header("Content-Type", "application/x-ndjson")
            .POST(BodyPublishers.ofString(String.join("\n", elements))));
  }

  @Test
  void anElementHasTheKeyTheFingerprintAndTheResultOfASingleRequest() {
    String results = post(ELEMENT).body();
    JobDraft combined = server.drafts().getLast();
    String single =
        server
            .send(
                server
                    .request("/jobs")
                    .header("Content-Type", "application/json")
                    .header("Idempotency-Key", "k")
                    .POST(BodyPublishers.ofString(JOB)))
            .body();
    JobDraft alone = server.drafts().getLast();
    assertEquals(alone.idempotencyKey(), combined.idempotencyKey());
    assertEquals(alone.fingerprint(), combined.fingerprint());
    assertTrue(results.contains("\"job\":" + single.strip()), results + single);
  }

  @Test
  void anInvalidElementDoesNotAffectTheOthers() {
    String results = post(JOB, "{}", "{\"idempotency_key\":\"a\\\\0\",\"job\":{}}", ELEMENT).body();
    assertTrue(results.contains("/1/job"), results);
    assertTrue(results.contains("/2/idempotency_key"), results);
    assertTrue(results.endsWith("\"created\":1,\"existing\":0,\"refused\":3}"), results);
  }

  @Test
  void rejectsTooManyElementsAndConflictingOptions() {
    String many = "[" + String.join(",", Collections.nCopies(1001, ELEMENT)) + "]";
    assertEquals(413, server.post(PATH, many).statusCode());
    assertEquals(400, server.post(PATH + "&atomic=true", "[" + ELEMENT + "]").statusCode());
    assertEquals(400, server.post(PATH + "&dry_run=true", "[" + ELEMENT + "]").statusCode());
    assertTrue(server.drafts().isEmpty());
  }

  @Test
  void aMinimalResponseOmitsTheJob() {
    String receipt = "\"id\":\"a\",\"next_due\":\"2030-01-01T00:00:00.000Z\",\"revision\":1}";
    HttpResponse<String> single = prefer("return=minimal", "/jobs", JOB);
    assertEquals(201, single.statusCode());
    assertEquals("{" + receipt, single.body().strip());
    assertEquals("\"1\"", single.headers().firstValue("ETag").orElseThrow());
    String batch = prefer("wait=5, Return = \"minimal\"; a", PATH, "{\"job\":" + JOB + "}").body();
    assertTrue(batch.contains("\"status\":200," + receipt), batch);
    assertTrue(prefer("return=representation", "/jobs", JOB).body().contains("webhook_url"));
    assertTrue(prefer("return=minimal", "/jobs?dry_run=true", JOB).body().contains("webhook_url"));
  }

  private HttpResponse<String> prefer(String preference, String path, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", path.equals(PATH) ? "application/x-ndjson" : "application/json")
            .header("Prefer", preference)
            .POST(BodyPublishers.ofString(body)));
  }
}
