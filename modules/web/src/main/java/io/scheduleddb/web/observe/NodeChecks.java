package io.scheduleddb.web.observe;

import io.helidon.health.HealthCheck;
import io.helidon.health.HealthCheckResponse;
import io.helidon.health.HealthCheckType;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.service.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The node's health checks. Each tests one condition and returns immediately from local state.
///
/// `HealthEndpoints` evaluates the checks. Helidon's observe feature isn't used, because its paths
/// and response bodies differ from those that the API specifies, and it adds a filter to every
/// request.
///
/// @param lifecycle the node's lifecycle state; the cluster checks fail until the node is serving
/// @param readyLag the maximum number of committed but unapplied log entries
public record NodeChecks(NodeLifecycle lifecycle, long readyLag) {
  /// A dispatcher step normally takes milliseconds. After this long, executions begin to misfire.
  private static final Duration STALLED = Duration.ofSeconds(10);

  /// After this long, only a restart is likely to help. A restart also causes a failover.
  private static final Duration HUNG = Duration.ofMinutes(2);

  /// Always passes: responding at all proves that the process is alive.
  HealthCheck process() {
    return new Check("process", HealthCheckType.LIVENESS, () -> true);
  }

  /// The store is open. The node may still be looking for its cluster.
  HealthCheck store() {
    return new Check("store", HealthCheckType.STARTUP, () -> lifecycle.cluster() != null);
  }

  /// Returns the checks of the startup probe. A migration passes it, because it can take longer
  /// than any probe allows, and a restart would only delay it.
  public List<HealthCheck> startup() {
    return lifecycle.isMigratingAtStartup()
        ? List.of(new Check("migration", HealthCheckType.STARTUP, () -> true))
        : of(HealthCheckType.STARTUP);
  }

  /// The node isn't shutting down.
  HealthCheck staying() {
    return new Check("staying", HealthCheckType.READINESS, () -> !lifecycle.isStopping());
  }

  /// This node belongs to a cluster.
  HealthCheck member() {
    return ready("member", view -> view.member(view.peer()) != null);
  }

  /// This node can reach a leader. The check keeps passing during an election of normal length.
  HealthCheck leader() {
    return ready("leader", ClusterView::hasLeaderContact);
  }

  /// This node has applied all but a few committed entries.
  HealthCheck applied() {
    return ready("applied", view -> view.commitIndex() - view.appliedIndex() <= readyLag);
  }

  /// The log is running and reports no fault.
  HealthCheck working() {
    return ready("working", view -> view.trouble() == null);
  }

  /// The dispatcher isn't stalled.
  HealthCheck dispatching() {
    return new Check("dispatching", HealthCheckType.READINESS, () -> stepIsShorterThan(STALLED));
  }

  /// The dispatcher hasn't been stalled for so long that the process should be restarted.
  HealthCheck dispatcher() {
    return new Check("dispatcher", HealthCheckType.LIVENESS, () -> stepIsShorterThan(HUNG));
  }

  private boolean stepIsShorterThan(Duration limit) {
    NodeServices parts = lifecycle.parts();
    return parts == null
        || parts.scheduling().vitals().stepDuration(parts.clock().instant()).compareTo(limit) < 0;
  }

  /// Returns a description of the stall if the dispatcher is stalled, and otherwise null.
  public @Nullable String stall() {
    return passes(dispatching())
        ? null
        : "the dispatcher has been stalled for more than " + STALLED.toSeconds() + " s";
  }

  private HealthCheck ready(String name, Predicate<ClusterView> passes) {
    return new Check(name, HealthCheckType.READINESS, () -> viewMatches(passes));
  }

  private boolean viewMatches(Predicate<ClusterView> passes) {
    NodeServices parts = lifecycle.parts();
    return parts != null && passes.test(parts.replicator().view());
  }

  /// Returns all checks, in the order in which they start to pass.
  List<HealthCheck> all() {
    return List.of(
        process(),
        dispatcher(),
        store(),
        member(),
        leader(),
        applied(),
        working(),
        dispatching(),
        staying());
  }

  /// Returns the names of the failing readiness checks.
  public List<String> unready() {
    return of(HealthCheckType.READINESS).stream()
        .filter(check -> !passes(check))
        .map(HealthCheck::name)
        .toList();
  }

  /// Returns the checks of the given types.
  public List<HealthCheck> of(HealthCheckType... types) {
    return all().stream().filter(check -> List.of(types).contains(check.type())).toList();
  }

  /// Returns whether the node is ready for requests, which requires every check to pass.
  public boolean isReady() {
    return all().stream().allMatch(NodeChecks::passes);
  }

  /// Returns whether the node is functioning, even if it isn't ready.
  public boolean isHealthy() {
    return isReady() || (passes(working()) && passes(dispatching()));
  }

  public static boolean passes(HealthCheck check) {
    return check.call().status() == HealthCheckResponse.Status.UP;
  }

  private record Check(String name, HealthCheckType type, BooleanSupplier passes)
      implements HealthCheck {

    @Override
    public HealthCheckResponse call() {
      return HealthCheckResponse.builder().status(passes.getAsBoolean()).build();
    }
  }
}
