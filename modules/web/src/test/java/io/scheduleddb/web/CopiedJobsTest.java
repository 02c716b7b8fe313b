package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests clients that compare, copy or repeat a stored job.
@Tag("extended")
final class CopiedJobsTest {
  /// The read-only fields that the CLI of release 1.0 removes from a job.
  private static final List<String> KNOWN_READ_ONLY =
      List.of(
          "namespace",
          "cron_normalized",
          "next",
          "jitter_offset",
          "status",
          "next_due",
          "last_outcome",
          "consecutive_failures",
          "created_at",
          "updated_at",
          "revision",
          "paused",
          "paused_until",
          "resume_policy",
          "reason");

  private static final String FIELDS = "'delay':'1h','queue':'q','handler':'h'";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  private static JsonObjectBuilder editable(JsonObject job) {
    JsonObjectBuilder copy = Json.createObjectBuilder(job);
    KNOWN_READ_ONLY.forEach(copy::remove);
    return copy;
  }

  private void assertComparesAndCopies(String progress) {
    JsonObject job = editable(http.get("/jobs/a")).build();
    assertTrue(job.getBoolean(progress));
    JsonObject preview = http.send(200, "PUT", "/jobs/a?dry_run=true", job.toString());
    assertEquals(job, editable(preview.getJsonObject("job")).build());
    String copy = editable(job).add("id", "b").build().toString();
    assertEquals(201, create(copy));
    assertFalse(http.get("/jobs/b").containsKey(progress));
  }

  /// Sends a create that the OpenAPI file doesn't offer to new clients, and returns its status.
  private int create(String body) {
    HttpRequest request =
        http.client()
            .server()
            .request("/jobs")
            .header("Authorization", "Bearer " + http.client().key())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
    }
  }

  @Test
  void anEarlierClientCanCompareAndCopyASleepingJob() {
    worker.sleep(worker.start("a", ""), "14d");
    assertComparesAndCopies("sleeping");
  }

  @Test
  void anEarlierClientCanCompareAndCopyARetryingJob() {
    http.report(200, worker.start("a", ""), "fail", "{'retry_after':'1h'}");
    assertComparesAndCopies("retrying");
  }

  @Test
  void anEarlierClientCanCompareAndCopyAJobWithAHeldRetry() {
    http.report(200, worker.start("a", ""), "fail", "{'retry_after':'1h'}");
    worker.post("/jobs/a/pause", "{'hold_retries':true}");
    assertComparesAndCopies("retrying");
  }

  @Test
  void anEarlierClientCanCompareAndCopyAJobWithAHealth() {
    http.send(201, "PUT", "/jobs/a", "{'interval':'1h','queue':'q','handler':'h'}");
    JsonObject job = editable(http.get("/jobs/a")).build();
    assertTrue(job.containsKey("health"));
    JsonObject preview = http.send(200, "PUT", "/jobs/a?dry_run=true", job.toString());
    assertEquals(job, editable(preview.getJsonObject("job")).build());
    assertEquals(201, create(editable(job).add("id", "b").build().toString()));
  }

  @Test
  void anEarlierClientCanCompareADependentJobWithItsStandIn() {
    http.send(201, "PUT", "/jobs/a", "{'interval':'1h'}");
    JsonObject job = http.send(201, "PUT", "/jobs/b", "{'after':['a']}");
    JsonObject preview = http.send(200, "POST", "/jobs?dry_run=true", "{'id':'b','manual':true}");
    assertEquals(job.getValue("/health"), preview.getValue("/job/health"));
  }

  private String refusal(String more) {
    return http.send(400, "POST", "/jobs", "{" + FIELDS + "," + more + "}").toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'attempts_limit':3",
        "'health':'healthy'",
        "'health':{'overdue_after':'1h'}",
        "'sleeping':true,'resumes_at':'2030-01-01T00:00:00Z'"
      })
  void aCreateRejectsProgressThatWasNotCopied(String fields) {
    assertHas("it is read-only", refusal(fields));
  }

  @Test
  void onlyWritableFieldsAreSuggested() {
    assertFalse(refusal("'attempts':3").contains("attempts_made"));
    assertHas("did you mean payload?", refusal("'data':{}"));
    assertHas("did you mean retry.max_age?", refusal("'max_age':'1h'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'id':'a',", "'id':null,"})
  void aCreateRepeatsAPutWithTheSameFields(String id) {
    http.send(201, "PUT", "/jobs/a", " {" + id + FIELDS + "}");
    http.send(200, "POST", "/jobs", "{" + FIELDS + ",'id':'a'}");
    http.send(409, "POST", "/jobs", "{" + FIELDS + ",'id':'a','payload':1}");
  }
}
