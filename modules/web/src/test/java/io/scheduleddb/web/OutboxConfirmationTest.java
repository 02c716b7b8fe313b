package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests who can confirm the row of an outbox, which shortens the purge marker of its job.
@Tag("extended")
final class OutboxConfirmationTest {
  private static final String KEY =
      "sdb-outbox.%011x%014x".formatted(InProcessScheduler.NOW.toEpochMilli(), 1);
  private static final String JOB = "{'id':'row','delay':'0s','queue':'q','handler':'h'}";

  @ParameterizedTest
  @CsvSource({"q, 201", "other, 409"})
  void aRestrictedKeyConfirmsOnlyTheJobsThatItCovers(String queue, int statusOfReuse) {
    try (KeyedClient admin = KeyedClient.administrator()) {
      HttpWorker worker = new HttpWorker(admin);
      admin.expect(201, "PUT", "/queues/q", "{'keep_completed':'1m'}");
      HttpRequest.Builder create =
          admin
              .server()
              .request("/jobs")
              .header("Authorization", "Bearer " + admin.key())
              .header("Content-Type", "application/json")
              .header("Idempotency-Key", KEY)
              .POST(HttpRequest.BodyPublishers.ofString(JOB.replace('\'', '"')));
      assertEquals(201, admin.server().send(create).statusCode());

      admin
          .issue("'scopes':['write'],'queues':['" + queue + "']")
          .expect(204, "POST", "/jobs/confirm", "{'idempotency_keys':['" + KEY + "']}");
      worker.advance(1);
      worker.report(200, worker.take(), "complete", "{}");
      worker.advance(900);
      worker.advance(120);

      admin.expect(statusOfReuse, "POST", "/jobs", JOB);
    }
  }
}
