package io.scheduleddb.web.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.web.InProcessScheduler;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.StubReplicator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the health endpoint and the probes.
final class HealthEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private void see(Role role, @Nullable String leader, long applied, @Nullable String trouble) {
    server.replicator.view =
        new ClusterView(
            "n1",
            "n1~a",
            role,
            leader,
            3,
            5000,
            applied,
            StubReplicator.MEMBERS,
            null,
            trouble,
            leader != null);
  }

  private void expect(int ready, int health, String status) {
    assertEquals(ready, server.get("/health/ready").statusCode());
    var response = server.get("/health");
    assertEquals(health, response.statusCode());
    assertTrue(response.body().startsWith("{\"status\":\"" + status + '"'), response.body());
    assertEquals(200, server.get("/health/live").statusCode());
  }

  @Test
  void reportsHealthAndClusterState() {
    server.create("{\"id\":\"a\",\"delay\":\"1h\",\"webhook_url\":\"http://h\"}");
    server.spy.intercept(
        "vitals",
        _ -> new Telemetry.Vitals(2, 9, 7, List.of(), InProcessScheduler.NOW, 0, 0, null));
    assertEquals(
        "{\"status\":\"ok\",\"node_id\":\"n1\",\"version\":\"1.2.3\",\"role\":\"leader\","
            + "\"leader\":\"n1\",\"jobs\":{\"pending\":1,\"in_progress\":0,\"completed\":0,"
            + "\"failed\":0,\"cancelled\":0,\"timeout\":0,\"paused\":0},"
            + "\"executions\":{\"in_flight\":2,\"buffered\":7,"
            + "\"oldest_due\":\"2026-01-02T03:04:05.006Z\"},\"storage\":{\"bytes\":4096}}",
        server.get("/health").body());
    assertEquals(
        "{\"node_id\":\"n1\",\"peer_id\":\"n1~a\",\"is_leader\":true,\"leader\":\"n1\",\"raft_state\":\"leader\","
            + "\"term\":3,\"commit_index\":42,\"applied_index\":42,\"servers\":["
            + "{\"id\":\"n1\",\"peer_id\":\"n1~a\",\"address\":\"n1:7000\","
            + "\"http_address\":\"n1:8080\",\"role\":\"leader\",\"status\":\"up\","
            + "\"match_index\":42},"
            + "{\"id\":\"n2\",\"peer_id\":\"n2~b\",\"address\":\"n2:7000\","
            + "\"http_address\":\"n2:8080\",\"role\":\"follower\",\"status\":\"low_disk\","
            + "\"match_index\":41,"
            + "\"last_contact\":\"PT0.03S\"}],\"failure_tolerance\":0,\"job_count\":1,\"zone_data\":\""
            + ZoneData.VERSION
            + "\",\"storage\":{\"bytes\":4096,\"wal_bytes\":1024,\"disk_used\":0.25,"
            + "\"disk_limit\":0.8,\"full\":false},\"certificates\":[]}",
        server.get("/debug/cluster").body());
    assertEquals(
        "{\"status\":\"ok\",\"checks\":{\"store\":true,\"member\":true,\"leader\":true,"
            + "\"applied\":true,\"working\":true,\"dispatching\":true,\"staying\":true}}",
        server.get("/health/ready").body());
  }

  @Test
  void isReadyOnlyWithALeaderAndCaughtUp() {
    see(Role.FOLLOWER, "n2", 4000, null);
    expect(200, 200, "ok");
    see(Role.FOLLOWER, "n2", 3999, null);
    expect(503, 200, "degraded");
    see(Role.CANDIDATE, null, 5000, null);
    expect(503, 200, "degraded");
    see(Role.NONE, null, 5000, null);
    expect(503, 200, "degraded");
    see(Role.LEADER, "n1", 5000, "the disk is full");
    expect(503, 503, "unhealthy");
  }
}
