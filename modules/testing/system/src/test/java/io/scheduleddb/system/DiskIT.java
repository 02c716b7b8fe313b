package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with a nearly full disk rejects new jobs, but still delivers and deletes existing ones.
@Timeout(180)
class DiskIT {
  @TempDir private Path folder;

  @Test
  void refusesJobsButDeliversAndDeletesWhenTheDiskIsNearlyFull() throws Exception {
    try (NodeUnderTest test = new NodeUnderTest(folder)) {
      test.create("due", "\"delay\":\"8s\"", "/hook");
      test.create("unwanted", "\"delay\":\"1h\"", "/hook");
      test.node.terminate(NodeUnderTest.WAIT_TIMEOUT);
      // An absolute limit that every disk exceeds. A percentage might not be reached.
      test.node.set("QUEUE_STORAGE_LIMIT", "1MB");
      test.restart();
      String job = "{\"delay\":\"1h\",\"webhook_url\":\"" + test.receiver.url("/hook") + "\"}";
      Await.LONG.untilValue(
          "creating a job returns 507",
          () -> test.api.post("/jobs", job).status(),
          it -> it == 507);
      Response refused = test.api.post("/jobs", job);
      assertEquals(507, refused.status(), refused.body());
      assertTrue(refused.body().contains("limit: 1 MB on the disk, current: "), refused.body());
      Response health = test.api.get("/health");
      assertEquals("ok", health.json().get("status"));
      assertTrue(health.body().contains("\"trouble\":\"New jobs are rejected"), health.body());
      assertEquals(204, test.api.delete("/jobs/unwanted").status());
      Await.LONG.untilValue(
          "the job completes",
          () -> test.api.get("/jobs/due/status").body(),
          it -> it.contains("\"completed\""));
      assertEquals(1, test.receiver.received().size());
    }
  }
}
