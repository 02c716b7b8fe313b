package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests which payload the history shows after a job's payload has been corrected.
final class CorrectedPayloadTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  private void patch(String body) {
    http.send(200, "PATCH", "/jobs/a", body);
  }

  private String listed(String status) {
    return http.get("/executions?status=" + status)
        .getJsonArray("executions")
        .getJsonObject(0)
        .getString("payload_preview")
        .replace("\"", "");
  }

  @Test
  void aListShowsThePayloadOfTheLatestAttempt() {
    JsonObject first = worker.start("a", "");
    patch("{'payload':'b'}");
    assertEquals("a", listed("running"));
    worker.fail(first);
    assertEquals("a", listed("failed"));

    http.send(202, "POST", HttpWorker.path(first) + "/redeliver", "");
    JsonObject second = worker.take("b");
    assertEquals("b", listed("running"));
    worker.complete(second);
    patch("{'payload':'c'}");

    assertEquals("b", listed("completed"));
    assertEquals(
        "'a' -",
        at(http.get(HttpWorker.path(first) + "?attempt=1"), "/input/payload", "/own_payload"));
  }

  @Test
  void aCorrectionThatIsKeptForTheStepsIsNotThatOfAnEarlierAttempt() {
    JsonObject lease = worker.start("a", "");
    http.report(200, lease, "step", "{'name':'charge','result':1}");
    worker.fail(lease);
    patch("{'payload':'b'}");
    patch("{'payload':'c','delay':'1h'}");

    assertEquals("a", listed("failed"));
    assertEquals("'a' 'b'", at(http.execution(lease), "/input/payload", "/own_payload"));

    http.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    worker.fail(worker.take("b"));
    assertEquals("b", listed("failed"));
    patch("{'handler':'new'}");
    assertEquals("'b' -", at(http.execution(lease), "/input/payload", "/own_payload"));
  }

  @Test
  void aTriggerKeepsItsOwnPayload() {
    http.send(201, "PUT", "/jobs/a", "{'manual':true,'queue':'q','handler':'h'}");
    http.send(202, "POST", "/jobs/a/trigger", "{'payload':'own'}");
    JsonObject lease = worker.take();
    worker.fail(lease);
    patch("{'payload':'b'}");

    assertEquals("own", listed("failed"));
    assertEquals("'own' 'own'", at(http.execution(lease), "/input/payload", "/own_payload"));
  }
}
