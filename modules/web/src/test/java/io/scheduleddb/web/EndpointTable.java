package io.scheduleddb.web;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.web.access.AccessControl;
import io.scheduleddb.web.access.Authenticator;
import io.scheduleddb.web.access.KeylessRequests;
import io.scheduleddb.web.endpoint.HealthEndpoints;
import io.scheduleddb.web.endpoint.MetricsEndpoint;
import io.scheduleddb.web.endpoint.SessionEndpoints;
import io.scheduleddb.web.endpoint.SigningKeyEndpoints;
import io.scheduleddb.web.endpoint.execution.LeaseEndpoints;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.observe.BacklogHistory;
import io.scheduleddb.web.observe.MeterFactory;
import io.scheduleddb.web.observe.NodeChecks;
import io.scheduleddb.web.observe.NodeLifecycle;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The server's endpoints, for tests that compare them with the documentation.
final class EndpointTable {
  private EndpointTable() {}

  /// Returns the API's endpoints, without the dashboard's files.
  static List<Endpoint> api() {
    return all().stream()
        .filter(each -> !each.template().equals("/") && !each.template().startsWith("/ui"))
        .toList();
  }

  static List<Endpoint> all() {
    NodeLifecycle node = new NodeLifecycle();
    MetricsEndpoint exposition = MetricsEndpoint.create();
    AccessControl control =
        new AccessControl(
            AccessMode.OFF,
            false,
            null,
            Set.of(),
            new Authenticator(List::of, null, node),
            false,
            node,
            new KeylessRequests(new MeterFactory(exposition.registry())));
    WorkerDirectory workers = new WorkerDirectory(new RecentWorkers(), new WaitingWorkers());
    return Endpoints.all(
        new HealthEndpoints("n", "v", new NodeChecks(node, 0), Map.of()),
        exposition,
        new SigningKeyEndpoints(List::of, null),
        new SessionEndpoints(control, null, "n", "v", true),
        new LeaseEndpoints(
            new WaitingWorkers(), new RecentWorkers(), workers, Telemetry.Deliveries.NONE),
        workers,
        new BacklogHistory());
  }
}
