package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.HostsFile;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The JVM reads its DNS cache policy once, at the first lookup. A node without `HOSTNAME`, as
/// under systemd, looks up its own name while it reads its settings.
@Timeout(120)
class DnsCacheIT {
  private static final Set<String> ENDED = Set.of("completed", "failed");

  @TempDir private Path folder;

  @Test
  void aNodeOutsideAContainerDoesNotCacheAFailedLookup() throws Exception {
    try (HostsFile names = new HostsFile(folder.resolve("hosts"), Duration.ZERO);
        Receiver receiver = new Receiver().on("/", Behavior.status(200))) {
      names.set("other.test", "127.0.0.1");
      Map<String, String> settings =
          Map.of("HOSTNAME", "", "SCHEDULED_DB_JVM_OPTIONS", names.option());
      String url = "http://new.test:" + URI.create(receiver.url("/")).getPort() + "/";
      try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings);
          ApiClient api = new ApiClient(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT).url())) {
        assertEquals("failed", call(api, "before", url));

        names.set("new.test", "127.0.0.1");

        assertEquals("completed", call(api, "after", url));
      }
    }
  }

  /// Calls `url` once, and returns the job's final status.
  private static String call(ApiClient api, String id, String url) throws Exception {
    String job =
        "{\"id\":\"%s\",\"delay\":\"0s\",\"webhook_url\":\"%s\",\"retry\":{\"max_attempts\":1}}"
            .formatted(id, url);
    ApiClient.Response created = api.post("/jobs", job);
    assertEquals(201, created.status(), created.body());
    return Await.LONG.untilValue(
        "the job has ended",
        () -> String.valueOf(api.get("/jobs/" + id).json().get("status")),
        ENDED::contains);
  }
}
