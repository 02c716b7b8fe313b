package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.consensus.replication.PendingRequest;
import io.scheduleddb.consensus.replication.PendingRequests;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingRequestsSnapshotTest {
  private final PendingRequests requests = new PendingRequests(Duration.ofMinutes(1), Tracing.NONE);

  /// The installed snapshot may already contain any request that was sent.
  @Test
  void sentRequestsAreNotResentAfterASnapshotSkippedEntries() {
    PendingRequest sent = requests.add(new JobCommand.DeleteJob(new JobId("sent")));
    PendingRequest waiting = requests.add(new JobCommand.DeleteJob(new JobId("waiting")));
    assertTrue(sent.sent(3));
    requests.failSentRequests();
    assertTrue(sent.response().isCompletedExceptionally());
    assertFalse(waiting.response().isDone());
    assertEquals(List.of(), requests.lostBefore(9));
    assertTrue(waiting.sent(9));
  }
}
