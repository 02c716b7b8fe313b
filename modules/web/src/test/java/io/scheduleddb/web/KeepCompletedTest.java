package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the effect of a queue's `keep_completed`.
@Tag("extended")
final class KeepCompletedTest {
  private static final String CALL = "'webhook_url':'http://a.test/','queue':'q'";
  private final KeyedClient admin = KeyedClient.administrator();

  @AfterEach
  void stop() {
    admin.close();
  }

  private void create(String id, String fields) {
    admin.expect(201, "POST", "/jobs", "{'id':'" + id + "'," + fields + "}");
  }

  private void passSeconds(int seconds) {
    admin.server().scheduler.advance(Duration.ofSeconds(seconds));
  }

  @Test
  void purgesExistingSuccessesBehindMoreThanAWindowOfOtherJobs() {
    admin.expect(
        200,
        "POST",
        "/jobs/batch",
        Collections.nCopies(600, "{'delay':'9d'," + CALL + "}").toString());
    create("done", "'delay':'1s'," + CALL);
    create("late", "'delay':'9m'," + CALL);
    create("unique", "'delay':'1s','unique_key':'k','unique_for':'1h'," + CALL);
    create("elsewhere", "'delay':'1s'," + CALL.replace("'q'", "'r'"));
    create("cancelled", "'delay':'1s'," + CALL);
    admin.expect(200, "POST", "/jobs/cancelled/cancel", "");
    passSeconds(600);
    admin.expect(201, "PUT", "/queues/q", "{'keep_completed':'5m'}");
    passSeconds(10);
    admin.expect(404, "GET", "/jobs/done", "");
    admin.expect(409, "POST", "/jobs", "{'id':'done','delay':'1s'," + CALL + "}");
    assertEquals(604, admin.server().jobCount());
    passSeconds(3_000);
    assertEquals(602, admin.server().jobCount());
  }

  @Test
  void aRecurringJobLosesOnlyOldExecutionsAndExplainsWhy() {
    admin.expect(201, "PUT", "/queues/q", "{'keep_completed':'5m'}");
    create("tick", "'cron_expression':'*/10 * * * *'," + CALL);
    passSeconds(17 * 60);
    admin.expect(200, "GET", "/jobs/tick/explain?at=2026-01-02T03:10:00Z", "", "keep_completed");
    admin.expect(200, "GET", "/jobs/tick/explain?at=2026-01-02T03:20:00Z", "", "'verdict':'ran'");
  }
}
