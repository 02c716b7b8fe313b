package io.scheduleddb.sdk.outbox;

import static java.time.temporal.ChronoUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.sdk.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends pending rows that released outboxes have written.
class ReleasedRowsIT extends OutboxTestBase {
  @ParameterizedTest
  @EnumSource
  void sendsTheRowsOfRelease11(TestDatabase kind) throws Exception {
    send(kind, "1.1");
    assertCreatedAndCancelled();
  }

  @ParameterizedTest
  @EnumSource
  void sendsTheRowsOfRelease12(TestDatabase kind) throws Exception {
    send(kind, "1.2");
    assertCreatedAndCancelled();
    assertDueAfter(Duration.ofHours(2), "replaced");
    assertDueAfter(Duration.ofHours(3), "kept");
    assertEquals(List.of("replaced"), stored("dependent").json().value("after"));
  }

  private void send(TestDatabase kind, String release) throws Exception {
    connect(kind);
    jdbc.execute(Files.readString(Path.of("src/test/released/outbox-" + release + ".sql")));
    outbox.flush();
    assertEquals(EMPTY, outbox.status());
  }

  private static void assertCreatedAndCancelled() {
    assertDueAfter(DAY, "created");
    assertEquals(Map.of("order", 42L), stored("created").payload());
    assertEquals(JobStatus.CANCELLED, stored("cancelled").status());
  }

  /// Rounds the due time, because a row's timestamp can be a few microseconds early.
  private static void assertDueAfter(Duration delay, String id) {
    assertEquals(START.plus(delay), nextDue(id).plusSeconds(1).truncatedTo(MINUTES));
  }

  private static Job stored(String id) {
    return NODE.client().jobs().get(id);
  }
}
