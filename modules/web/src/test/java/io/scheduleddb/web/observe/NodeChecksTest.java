package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.helidon.health.HealthCheck;
import io.helidon.health.HealthCheckType;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.web.InProcessScheduler;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.ServiceSpy;
import io.scheduleddb.web.StubCluster;
import io.scheduleddb.web.StubReplicator;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the condition of each health check.
final class NodeChecksTest {
  private final StubReplicator replicator = new StubReplicator();
  private final StubCluster cluster = new StubCluster();
  private final InProcessScheduler scheduler = new InProcessScheduler();
  private final ServiceSpy spy = new ServiceSpy();
  private final NodeLifecycle lifecycle = new NodeLifecycle();
  private final NodeChecks checks = new NodeChecks(lifecycle, 10);

  @AfterEach
  void stop() {
    scheduler.close();
  }

  private void stallFor(int seconds) {
    Instant since = InProcessScheduler.NOW.minusSeconds(seconds);
    spy.intercept("vitals", _ -> new Telemetry.Vitals(0, 9, 0, List.of(), null, 0, 0, since));
  }

  private void serve() {
    lifecycle.introduced(cluster);
    lifecycle.serves(
        new NodeServices(
            spy.wrap(scheduler.services()),
            replicator,
            () -> RunningServer.STORAGE,
            cluster::respond,
            cluster,
            InstantSource.fixed(InProcessScheduler.NOW),
            CallSettings.NONE));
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
            "n1",
            "n1~a",
            role,
            leader,
            3,
            100,
            applied,
            StubReplicator.MEMBERS,
            null,
            trouble,
            leader != null);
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
    stallFor(9);
    assertEquals(List.of(), failing());
    stallFor(10);
    assertEquals(List.of("dispatching"), failing());
    assertFalse(checks.isHealthy());
    assertEquals("the dispatcher has been stalled for more than 10 s", checks.stall());
    stallFor(120);
    assertEquals(List.of("dispatcher", "dispatching"), failing());
    spy.restore("vitals");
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
        new ClusterView(
            "n1", "n1~a", Role.FOLLOWER, "n2", 3, 100, 100, List.of(), null, null, true);
    assertEquals(List.of("member"), failing());
    see(Role.LEADER, "n1", 100, "the disk is full");
    assertEquals(List.of("working"), failing());
    see(Role.LEADER, "n1", 100, null);
    lifecycle.stops();
    assertEquals(List.of("staying"), failing());
  }
}
