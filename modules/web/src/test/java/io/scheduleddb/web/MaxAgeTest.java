package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a retry whose backoff would end after `retry.max_age`.
@Tag("extended")
final class MaxAgeTest {
  private static final long HOUR_SECONDS = 3600;

  /// Spelled out, because this server's jobs default to five attempts.
  private static final String DEFAULT_POLICY =
      "'max_attempts':14,'multiplier':3,'max_backoff':'24h','until_next_execution':true";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'delay':'1h'", "'interval':'24h','anchor':'2026-01-02T04:04:05.006Z'"})
  void aDefaultBackoffIsShortened(String schedule) {
    http.send(
        201,
        "PUT",
        "/jobs/a",
        "{%s,'queue':'q','handler':'h','retry':{'max_age':'8h',%s}}"
            .formatted(schedule, DEFAULT_POLICY));
    http.advance(HOUR_SECONDS);
    JsonObject lease = http.take();
    // The eighth attempt is a minute before the limit, and its backoff is at least 18 minutes.
    for (int attempt = 2; attempt <= 8; attempt++) {
      http.report(200, lease, "fail", "{}");
      http.advance(attempt < 8 ? HOUR_SECONDS : 2 * HOUR_SECONDS - 60);
      lease = http.take();
    }
    assertFalse(lease.getBoolean("last_attempt", false));
    http.report(200, lease, "fail", "{}");
    http.advance(58);
    assertTrue(http.isIdle());
    http.advance(1);
    lease = http.take();
    assertEquals("9 true", at(lease, "/attempt", "/last_attempt"));
    http.report(200, lease, "fail", "{}");
    assertEquals("failed", http.get("/jobs/a").getString("last_outcome"));
  }

  @Test
  void aChosenBackoffIsNotShortened() {
    JsonObject lease =
        worker.start("a", ",'retry':{'max_age':'1m','initial_backoff':'2m','jitter':'none'}");
    http.report(200, lease, "fail", "{}");
    assertEquals("failed", http.get("/jobs/a").getString("status"));
  }
}
