package io.scheduleddb.web;

import io.helidon.metrics.api.MeterRegistry;
import io.helidon.webserver.WebServer;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.namespace.TenantShares;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.web.access.AccessControl;
import io.scheduleddb.web.access.Authenticator;
import io.scheduleddb.web.access.KeylessRequests;
import io.scheduleddb.web.body.BodyLimits;
import io.scheduleddb.web.connection.ConnectionDrain;
import io.scheduleddb.web.connection.StallWatch;
import io.scheduleddb.web.endpoint.HealthEndpoints;
import io.scheduleddb.web.endpoint.MetricsEndpoint;
import io.scheduleddb.web.endpoint.SessionEndpoints;
import io.scheduleddb.web.endpoint.SigningKeyEndpoints;
import io.scheduleddb.web.endpoint.TestClockEndpoints;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.http.HttpMeters;
import io.scheduleddb.web.http.PublicLinks;
import io.scheduleddb.web.http.RequestHandler;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.http.RequestTraces;
import io.scheduleddb.web.http.RequestWork;
import io.scheduleddb.web.http.Routes;
import io.scheduleddb.web.observe.Gauges;
import io.scheduleddb.web.observe.MeterFactory;
import io.scheduleddb.web.observe.Meters;
import io.scheduleddb.web.observe.NodeChecks;
import io.scheduleddb.web.observe.NodeLifecycle;
import io.scheduleddb.web.observe.ProcessMeters;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/// The HTTP side of a node.
///
/// It is started before anything else, so that the probes answer from the first second. From
/// [#introduce] on `/health/started` says 200, other nodes can ask who this one is, and `/health`
/// what it waits for. Until [#serve] is called, whatever needs data is refused with 503 and
/// `Retry-After`.
///
/// Helidon keeps one registry of meters for the process. Several servers in one process count into
/// the same meters, and the gauges are those of the first; the product runs one.
public final class RestServer implements AutoCloseable {
  private final NodeLifecycle standing = new NodeLifecycle();
  private final NodeChecks checks;
  private final MeterRegistry registry;
  private final Telemetry telemetry;
  private final StallWatch stalls;
  private final ConnectionDrain drain = new ConnectionDrain(System::nanoTime);
  private final WebServer server;

  /// @param more what is answered beside the endpoints that every node has
  private RestServer(WebOptions options, Tracing tracing, List<Endpoint> more) {
    MetricsEndpoint exposition = MetricsEndpoint.create();
    registry = exposition.registry();
    MeterFactory maker = new MeterFactory(registry);
    telemetry = Meters.in(maker);
    ProcessMeters.register(maker);
    checks = new NodeChecks(standing, options.limits().readyLag());
    Gauges gauges = new Gauges(maker, standing, checks, options.version());
    AccessControl control = control(options, maker);
    List<Endpoint> endpoints =
        Endpoints.all(
            new HealthEndpoints(options.node(), options.version(), checks),
            exposition.after(gauges::read),
            new SigningKeyEndpoints(options.signingKeys(), options.publicUrl()),
            new SessionEndpoints(
                control, options.access().people(), options.node(), options.version()));
    Routes routes = new Routes(Stream.concat(endpoints.stream(), more.stream()).toList());
    stalls = new StallWatch(options.limits().readTimeout());
    BodyLimits bodies = BodyLimits.of(options.limits().bodyBytes());
    RequestHandler handler =
        new RequestHandler(
            routes,
            standing,
            control,
            new HttpMeters(maker),
            new RequestTraces(tracing),
            new Semaphore(options.limits().requests()),
            new TenantShares(Math.max(1, options.limits().requests() / 2)),
            bodies,
            RequestMemory.ofHeap(),
            new RequestWork(),
            options.folder(),
            new PublicLinks(options.publicUrl()));
    server = WebServerFactory.server(options, handler, stalls, drain);
  }

  private AccessControl control(WebOptions options, MeterFactory maker) {
    WebOptions.Access access = options.access();
    return new AccessControl(
        access.mode(),
        access.guardsMetrics(),
        access.clusterToken(),
        access.otherTokens(),
        new Authenticator(access.adminKeys(), access.people(), standing),
        options.tls() != null && options.tls().nodes(),
        standing,
        new KeylessRequests(maker));
  }

  /// Starts listening; on return the probes answer. Throws when the port can't be had.
  ///
  /// @param tracing is told of each request of a client
  public static RestServer start(WebOptions options, Tracing tracing) {
    return start(options, tracing, List.of());
  }

  /// The same for a node for tests, whose clock can be moved.
  public static RestServer start(WebOptions options, TestClock clock) {
    return start(options, Tracing.NONE, new TestClockEndpoints(clock).all());
  }

  private static RestServer start(WebOptions options, Tracing tracing, List<Endpoint> more) {
    RestServer rest = new RestServer(options, tracing, more);
    rest.server.start();
    if (!rest.server.isRunning()) {
      // Helidon logs why, and goes on.
      throw new IllegalStateException(
          "can't listen on "
              + options.host()
              + ":"
              + options.port()
              + ": is it taken? HTTP_PORT chooses another port, and so does --port of scheduled-db dev");
    }
    return rest;
  }

  /// The store is open: from now on the node says who it is, and what it waits for.
  public void introduce(ClusterService cluster) {
    standing.introduced(cluster);
  }

  /// Answers from these parts from now on.
  public void serve(NodeServices parts) {
    standing.serves(parts);
  }

  /// Begins the shutdown: the node isn't ready any more, but still serves requests, and tells
  /// clients to close their connections.
  public void stopping() {
    standing.stops();
    drain.begin();
  }

  /// The checks of `/health/ready` that don't hold, by name; none when the node is ready.
  public List<String> unready() {
    return checks.unready();
  }

  /// Where the other modules count what they do; there before anything is served.
  public Telemetry telemetry() {
    return telemetry;
  }

  /// The port that it listens on.
  public int port() {
    return server.port();
  }

  /// Stops accepting, lets requests under way finish within the stop timeout, and ends the rest.
  @Override
  public void close() {
    drain.await();
    server.stop();
    stalls.close();
    List.copyOf(registry.meters(meter -> meter.id().name().startsWith("scheduled_db_")))
        .forEach(registry::remove);
  }
}
