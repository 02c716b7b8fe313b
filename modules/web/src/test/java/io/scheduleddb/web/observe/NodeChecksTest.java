package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.helidon.health.HealthCheck;
import io.helidon.health.HealthCheckType;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.InMemoryApiKeys;
import io.scheduleddb.web.InMemoryAudit;
import io.scheduleddb.web.InMemoryCalendars;
import io.scheduleddb.web.InMemoryDeliveries;
import io.scheduleddb.web.InMemoryInsight;
import io.scheduleddb.web.InMemoryNamespaces;
import io.scheduleddb.web.InMemoryOverview;
import io.scheduleddb.web.InMemoryQueues;
import io.scheduleddb.web.InMemoryScheduling;
import io.scheduleddb.web.InMemorySecrets;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.StubCluster;
import io.scheduleddb.web.StubNotices;
import io.scheduleddb.web.StubRedeliveries;
import io.scheduleddb.web.StubReplicator;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests the condition of each health check.
final class NodeChecksTest {
  private final StubReplicator replicator = new StubReplicator();
  private final StubCluster cluster = new StubCluster();
  private final InMemoryScheduling scheduling = new InMemoryScheduling();
  private final NodeLifecycle lifecycle = new NodeLifecycle();
  private final NodeChecks checks = new NodeChecks(lifecycle, 10);

  private void serve() {
    lifecycle.introduced(cluster);
    lifecycle.serves(
        new NodeServices(
            new Services(
                scheduling,
                new InMemoryInsight(scheduling),
                scheduling,
                new StubRedeliveries(scheduling),
                new InMemoryCalendars(),
                new InMemoryQueues(),
                new InMemoryApiKeys(),
                new InMemorySecrets(),
                new InMemoryAudit(),
                new InMemoryOverview(scheduling),
                new InMemoryNamespaces(scheduling),
                new InMemoryDeliveries(scheduling),
                new StubNotices()),
            replicator,
            () -> RunningServer.STORAGE,
            cluster::respond,
            cluster,
            InstantSource.fixed(InMemoryScheduling.NOW)));
  }

  private List<String> failing() {
    return checks.all().stream()
        .filter(check -> !NodeChecks.passes(check))
        .map(HealthCheck::name)
        .toList();
  }

  private void see(Role role, @Nullable String leader, long applied, @Nullable String trouble) {
    replicator.view =
        new ClusterView(
            "n1", "n1~a", role, leader, 3, 100, applied, StubReplicator.MEMBERS, null, trouble);
  }

  private List<String> named(HealthCheckType type) {
    return checks.all().stream().filter(c -> c.type() == type).map(HealthCheck::name).toList();
  }

  @Test
  void eachHasOneTypeAndAName() {
    assertEquals(List.of("process", "dispatcher"), named(HealthCheckType.LIVENESS));
    assertEquals(List.of("store"), named(HealthCheckType.STARTUP));
    assertEquals(
        List.of("member", "leader", "applied", "working", "dispatching", "staying"),
        named(HealthCheckType.READINESS));
  }

  @Test
  void onlyTheProcessIsHealthyBeforeTheNodeServes() {
    assertEquals(List.of("store", "member", "leader", "applied", "working"), failing());
    lifecycle.introduced(cluster);
    assertEquals(List.of("member", "leader", "applied", "working"), failing());
  }

  @Test
  void aStalledDispatcherFailsReadinessFirstAndLivenessLater() {
    serve();
    scheduling.stepStartedAt = InMemoryScheduling.NOW.minusSeconds(9);
    assertEquals(List.of(), failing());
    scheduling.stepStartedAt = InMemoryScheduling.NOW.minusSeconds(10);
    assertEquals(List.of("dispatching"), failing());
    assertFalse(checks.isHealthy());
    assertEquals("the dispatcher has been stalled for more than 10 s", checks.stall());
    scheduling.stepStartedAt = InMemoryScheduling.NOW.minusSeconds(120);
    assertEquals(List.of("dispatcher", "dispatching"), failing());
    scheduling.stepStartedAt = null;
    assertEquals(List.of(), failing());
  }

  @Test
  void eachFailsForItsOwnReason() {
    serve();
    assertEquals(List.of(), failing());
    see(Role.FOLLOWER, "n2", 90, null);
    assertEquals(List.of(), failing());
    see(Role.FOLLOWER, "n2", 89, null);
    assertEquals(List.of("applied"), failing());
    see(Role.CANDIDATE, null, 100, null);
    assertEquals(List.of("leader"), failing());
    replicator.view =
        new ClusterView("n1", "n1~a", Role.FOLLOWER, "n2", 3, 100, 100, List.of(), null, null);
    assertEquals(List.of("member"), failing());
    see(Role.LEADER, "n1", 100, "the disk is full");
    assertEquals(List.of("working"), failing());
    see(Role.LEADER, "n1", 100, null);
    lifecycle.stops();
    assertEquals(List.of("staying"), failing());
  }
}
