package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests requests for a job that is already waiting for a worker.
final class QueuedJobChangesTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  @Test
  void aTriggerWithAnotherPayloadIsRefusedInsteadOfLosingEitherPayload() {
    worker.create("a", "");
    http.advance(1);
    String detail =
        http.send(409, "POST", "/jobs/a/trigger", "{'payload':'other'}").getString("detail");
    assertTrue(detail.contains("can't get another payload"), detail);
    worker.complete(worker.take("a"));
    assertEquals("completed", worker.status("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{'strict_priority':true}"})
  void aHigherPriorityMovesTheJobAhead(String queue) {
    http.send(201, "PUT", "/queues/q", queue);
    worker.create("a", "");
    http.advance(1);
    worker.create("b", "");
    http.advance(1);
    http.send(200, "PATCH", "/jobs/b", "{'priority':9}");
    assertEquals("b", http.take().getString("job_id"));
    assertEquals("a", http.take().getString("job_id"));
  }
}
