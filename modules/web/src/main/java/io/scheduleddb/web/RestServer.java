package io.scheduleddb.web;

import io.helidon.metrics.api.MeterRegistry;
import io.helidon.webserver.WebServer;
import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.web.access.AccessControl;
import io.scheduleddb.web.access.Authenticator;
import io.scheduleddb.web.access.KeylessRequests;
import io.scheduleddb.web.access.PeerGuard;
import io.scheduleddb.web.body.BodyLimits;
import io.scheduleddb.web.connection.ConnectionDrain;
import io.scheduleddb.web.connection.LeaderSteering;
import io.scheduleddb.web.connection.StallWatch;
import io.scheduleddb.web.endpoint.HealthEndpoints;
import io.scheduleddb.web.endpoint.MetricsEndpoint;
import io.scheduleddb.web.endpoint.SessionEndpoints;
import io.scheduleddb.web.endpoint.SigningKeyEndpoints;
import io.scheduleddb.web.endpoint.TestClockEndpoints;
import io.scheduleddb.web.endpoint.execution.LeaseEndpoints;
import io.scheduleddb.web.http.BrowserGuard;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.http.HttpMeters;
import io.scheduleddb.web.http.PublicLinks;
import io.scheduleddb.web.http.RequestHandler;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.http.RequestSlots;
import io.scheduleddb.web.http.RequestTraces;
import io.scheduleddb.web.http.RequestWork;
import io.scheduleddb.web.http.Routes;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.observe.BacklogHistory;
import io.scheduleddb.web.observe.BacklogSampler;
import io.scheduleddb.web.observe.CertificateMeters;
import io.scheduleddb.web.observe.Gauges;
import io.scheduleddb.web.observe.MeterFactory;
import io.scheduleddb.web.observe.Meters;
import io.scheduleddb.web.observe.NodeChecks;
import io.scheduleddb.web.observe.NodeLifecycle;
import io.scheduleddb.web.observe.ProcessMeters;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The node's HTTP server.
///
/// It starts before everything else, so that the probes respond immediately. After [#introduce],
/// `/health/started` returns 200, other nodes can query this node's identity, and `/health` reports
/// what the node is waiting for. Until [#serve] is called, requests that need data get 503 with
/// `Retry-After`.
///
/// Helidon keeps one meter registry per process. Several servers in one process therefore share
/// their counters, and the gauges report the first server. A real node runs only one.
public final class RestServer implements AutoCloseable {
  private final NodeLifecycle lifecycle = new NodeLifecycle();
  private final NodeChecks checks;
  private final MeterRegistry registry;
  private final Telemetry telemetry;
  private final StallWatch stalls;
  private final RequestSlots slots;
  private final RequestMemory memory = RequestMemory.ofHeap();
  private final WaitingWorkers waitingWorkers = new WaitingWorkers();
  private final RecentWorkers recentWorkers = new RecentWorkers();
  private final WorkerDirectory workers = new WorkerDirectory(recentWorkers, waitingWorkers);
  private final ConnectionDrain drain = new ConnectionDrain(System::nanoTime);
  private final BacklogHistory backlogs = new BacklogHistory();
  private final BacklogSampler sampler = new BacklogSampler(lifecycle, backlogs);
  private final WebServer server;

  /// @param extraEndpoints served in addition to the standard endpoints
  private RestServer(WebOptions options, Tracing tracing, List<Endpoint> extraEndpoints) {
    MetricsEndpoint metrics = MetricsEndpoint.create();
    registry = metrics.registry();
    MeterFactory meterFactory = new MeterFactory(registry);
    telemetry = Meters.in(meterFactory);
    ProcessMeters.register(meterFactory);
    WebOptions.Tls tls = options.tls();
    Map<String, Supplier<@Nullable X509Certificate>> certificates = new LinkedHashMap<>();
    for (CertificateRole role : CertificateRole.values()) {
      String name = role.name().toLowerCase(Locale.ROOT);
      Supplier<@Nullable X509Certificate> current =
          () -> tls == null ? null : tls.certificates().apply(role);
      certificates.put(name, current);
      CertificateMeters.register(meterFactory, name, current);
    }
    checks = new NodeChecks(lifecycle, options.limits().readyLag());
    Gauges gauges = new Gauges(meterFactory, lifecycle, checks, recentWorkers, options.version());
    AccessControl control = control(options, meterFactory);
    List<Endpoint> endpoints =
        Endpoints.all(
            new HealthEndpoints(options.node(), options.version(), checks, certificates),
            metrics.after(gauges::read),
            new SigningKeyEndpoints(options.signingKeys(), options.publicUrl()),
            new SessionEndpoints(
                control,
                options.access().identityProvider(),
                options.node(),
                options.version(),
                options.restrictsConnections()),
            new LeaseEndpoints(waitingWorkers, recentWorkers, workers, telemetry.deliveries()),
            workers,
            backlogs);
    Routes routes = new Routes(Stream.concat(endpoints.stream(), extraEndpoints.stream()).toList());
    stalls = new StallWatch(options.limits().readTimeout());
    slots =
        new RequestSlots(
            options.limits().requests(), Runtime.getRuntime().maxMemory(), tls != null);
    meterFactory.gauge(
        "scheduled_db_long_polls", "Requests that wait for work or a result", slots::longPolls);
    BodyLimits bodies = BodyLimits.of(options.limits().bodyBytes());
    RequestHandler handler =
        new RequestHandler(
            routes,
            lifecycle,
            control,
            new BrowserGuard(
                options.browsers().hosts(),
                options.browsers().origins(),
                control.mode() == AccessMode.REQUIRED),
            new PeerGuard(tls == null ? null : tls.peers()),
            new HttpMeters(meterFactory),
            new RequestTraces(tracing),
            slots,
            new LeaderSteering(System::nanoTime, tls != null),
            bodies,
            memory,
            new RequestWork(),
            options.folder(),
            new PublicLinks(options.publicUrl()));
    server = WebServerFactory.server(options, handler, stalls, drain);
  }

  RequestMemory memory() {
    return memory;
  }

  private AccessControl control(WebOptions options, MeterFactory meterFactory) {
    WebOptions.Access access = options.access();
    return new AccessControl(
        access.mode(),
        access.guardsMetrics(),
        access.clusterToken(),
        access.otherTokens(),
        new Authenticator(access.adminKeys(), access.identityProvider(), lifecycle),
        options.tls() != null && options.tls().nodes(),
        lifecycle,
        new KeylessRequests(meterFactory));
  }

  /// Starts listening. The probes respond once this method returns.
  ///
  /// @param tracing traces each client request
  /// @throws IllegalStateException if the port can't be bound
  public static RestServer start(WebOptions options, Tracing tracing) {
    return start(options, tracing, List.of());
  }

  /// Starts a server for a test node, with additional endpoints that advance `clock`.
  public static RestServer start(WebOptions options, TestClock clock) {
    return start(options, Tracing.NONE, new TestClockEndpoints(clock).all());
  }

  private static RestServer start(
      WebOptions options, Tracing tracing, List<Endpoint> extraEndpoints) {
    RestServer rest = new RestServer(options, tracing, extraEndpoints);
    rest.server.start();
    if (!rest.server.isRunning()) {
      // Helidon logs the cause but doesn't throw.
      throw new IllegalStateException(
          "can't listen on "
              + options.host()
              + ":"
              + options.port()
              + ": the port may be in use. Choose another with HTTP_PORT, or with --port for scheduled-db dev");
    }
    return rest;
  }

  /// Signals that the store is open, so the node can report its identity and startup progress.
  public void introduce(ClusterService cluster) {
    lifecycle.introduced(cluster);
  }

  /// Makes the health endpoints report migrations of the store.
  public void watch(MigrationProgress migration) {
    lifecycle.watch(migration);
  }

  /// Sets the link over which this node asks the other members for their workers.
  public void connect(PeerLink link) {
    workers.connect(link);
  }

  /// Starts serving API requests with the given services. If they replace others, as when a test
  /// node is reset, the long polls end and their workers are forgotten.
  public void serve(NodeServices parts) {
    parts.services().leases().onWork(waitingWorkers::signal);
    parts.replicator().whileRefusing(slots::refuseLongPolls);
    slots.endLongPolls();
    recentWorkers.clear();
    backlogs.clear();
    lifecycle.serves(parts);
  }

  /// Begins the shutdown. The node reports that it isn't ready and asks clients to close their
  /// connections, but still serves requests. Long polls end immediately.
  public void stopping() {
    lifecycle.stops();
    sampler.close();
    drain.begin();
    slots.stop();
  }

  /// Returns the names of the failing checks of `/health/ready`; empty if the node is ready.
  public List<String> unready() {
    return checks.unready();
  }

  /// Returns the telemetry that other modules use to record metrics. It is available even before
  /// [#serve] is called.
  public Telemetry telemetry() {
    return telemetry;
  }

  /// Returns the port that the server is listening on.
  public int port() {
    return server.port();
  }

  /// Stops accepting connections, waits up to the stop timeout for requests in flight, and aborts
  /// the rest.
  @Override
  public void close() {
    slots.stop();
    drain.await();
    server.stop();
    stalls.close();
    sampler.close();
    List.copyOf(registry.meters(meter -> meter.id().name().startsWith("scheduled_db_")))
        .forEach(registry::remove);
  }
}
