package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.testkit.checker.OpenApiValidator;
import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A server on an ephemeral port, with the real scheduler behind it and a client for it. Only the
/// cluster is simulated. [#send] returns after the scheduler has done all work that is due.
public final class RunningServer implements AutoCloseable {
  private static final OpenApiValidator CONTRACT = new OpenApiValidator(OpenApiEndpoint.text());

  /// Checks that clients generated from the latest release's OpenAPI file keep working.
  private static final OpenApiValidator RELEASED = OpenApiValidator.released(released());

  private static String released() {
    try {
      return Files.readString(Path.of("src/test/resources/openapi-released.yaml"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public final InProcessScheduler scheduler;
  public final ServiceSpy spy = new ServiceSpy();
  public final StubReplicator replicator = new StubReplicator();
  public final RestServer rest;
  public final HttpClient client = HttpClient.newHttpClient();

  /// The cluster token.
  public static final String TOKEN = "a token for tests";

  public static final NodeServices.Storage STORAGE =
      new NodeServices.Storage(4096, 1024, 0.25, 0.8, 0.3125, false);

  public final StubCluster cluster = new StubCluster();

  /// The settings that [#serve] passes on.
  private CallSettings calls = CallSettings.NONE;

  private RunningServer(WebOptions.Access access, WebOptions.Limits limits, Tracing tracing) {
    this(options(access, limits), tracing);
  }

  private RunningServer(WebOptions options, Tracing tracing) {
    rest = RestServer.start(options, tracing);
    // The scheduler starts before the server is serving, so its grants are left out of the metrics.
    scheduler =
        new InProcessScheduler(
            new Telemetry.Deliveries() {
              @Override
              public void handlerSuspended(HandlerKey handler) {
                rest.telemetry().deliveries().handlerSuspended(handler);
              }

              @Override
              public void handlerResumed(HandlerKey handler) {
                rest.telemetry().deliveries().handlerResumed(handler);
              }

              @Override
              public void leaseEnded(Attempt attempt) {
                rest.telemetry().deliveries().leaseEnded(attempt);
              }

              @Override
              public void handled(HandlerKey handler, Attempt attempt) {
                rest.telemetry().deliveries().handled(handler, attempt);
              }
            });
  }

  private static WebOptions options(WebOptions.Access access, WebOptions.Limits limits) {
    return new WebOptions(
        "127.0.0.1",
        0,
        "n1",
        "1.2.3",
        access,
        Path.of("target"),
        null,
        limits,
        null,
        List::of,
        WebOptions.Browsers.DEFAULT);
  }

  private RunningServer(WebOptions.Limits limits) {
    this(WebOptions.Access.open(TOKEN), limits, Tracing.NONE);
  }

  /// Returns a server that streams every page, over TLS unless `tls` is null.
  static RunningServer streaming(WebOptions.@Nullable Tls tls) {
    WebOptions options = options(WebOptions.Access.open(TOKEN), WebOptions.Limits.DEFAULT);
    RunningServer server = new RunningServer(options.over(tls), Tracing.NONE);
    server.spy.streamPages();
    return server.serve();
  }

  /// Returns a serving server with the given authentication settings.
  static RunningServer guarded(WebOptions.Access access) {
    return new RunningServer(access, WebOptions.Limits.DEFAULT, Tracing.NONE).serve();
  }

  /// Returns a serving server without API keys for the given hosts and origins.
  static RunningServer allowing(WebOptions.Browsers browsers) {
    WebOptions options = options(WebOptions.Access.open(TOKEN), WebOptions.Limits.DEFAULT);
    return new RunningServer(options.allowing(browsers), Tracing.NONE).serve();
  }

  /// Returns a serving server with the given settings for authentication and calls.
  static RunningServer guarded(WebOptions.Access access, CallSettings calls) {
    RunningServer server = new RunningServer(access, WebOptions.Limits.DEFAULT, Tracing.NONE);
    server.calls = calls;
    return server.serve();
  }

  /// Returns a serving server with the given authentication settings and limit on requests.
  static RunningServer guarded(WebOptions.Access access, int requests) {
    WebOptions.Limits limits = limits(requests, WebOptions.Limits.DEFAULT.readTimeout());
    return new RunningServer(access, limits, Tracing.NONE).serve();
  }

  /// Returns a serving server that traces its requests.
  public static RunningServer withTracing(Tracing tracing) {
    WebOptions.Access open = WebOptions.Access.open(TOKEN);
    return new RunningServer(open, WebOptions.Limits.DEFAULT, tracing).serve();
  }

  /// Returns a server that is serving requests.
  public static RunningServer serving() {
    return starting().serve();
  }

  /// Returns a server that is still starting.
  public static RunningServer starting() {
    return new RunningServer(WebOptions.Limits.DEFAULT);
  }

  /// Returns a serving server with a read timeout of one second.
  static RunningServer withShortReadTimeout() {
    return limited(WebOptions.Limits.DEFAULT.requests(), Duration.ofSeconds(1));
  }

  /// Returns a serving server that allows this many client requests in flight.
  public static RunningServer withRequests(int requests) {
    return limited(requests, WebOptions.Limits.DEFAULT.readTimeout());
  }

  private static RunningServer limited(int requests, Duration readTimeout) {
    return new RunningServer(limits(requests, readTimeout)).serve();
  }

  private static WebOptions.Limits limits(int requests, Duration readTimeout) {
    WebOptions.Limits usual = WebOptions.Limits.DEFAULT;
    return new WebOptions.Limits(
        usual.bodyBytes(),
        usual.headerBytes(),
        usual.connections(),
        requests,
        readTimeout,
        usual.idleTimeout(),
        usual.stopTimeout(),
        usual.readyLag());
  }

  /// Advances the node to the stage in which it is looking for its cluster.
  public RunningServer introduce() {
    rest.introduce(cluster);
    return this;
  }

  public void stopping() {
    rest.stopping();
  }

  RunningServer serve() {
    rest.introduce(cluster);
    rest.serve(
        new NodeServices(
            spy.wrap(scheduler.services()),
            replicator,
            () -> STORAGE,
            (topic, message) -> cluster.respond(topic, message),
            cluster,
            scheduler::now,
            calls));
    return this;
  }

  public HttpResponse<String> get(String path) {
    return send(request(path));
  }

  public HttpResponse<String> post(String path, String json) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  public HttpResponse<String> put(String path, String type, String body) {
    return send(request(path).header("Content-Type", type).PUT(BodyPublishers.ofString(body)));
  }

  public HttpResponse<String> create(String json) {
    return post("/jobs", json);
  }

  /// Returns the jobs that the scheduler was asked to create or replace, oldest first.
  public List<JobDraft> drafts() {
    return spy.invocations("create", "propose", "replace").stream()
        .flatMap(each -> each.arguments().stream())
        .filter(JobDraft.class::isInstance)
        .map(JobDraft.class::cast)
        .toList();
  }

  /// Gives a queue a concurrency of 2, two calls in flight, and three executions that have been
  /// waiting for 90 seconds.
  void fillQueue(String name) {
    put("/queues/" + name, "application/json", "{\"concurrency\":2}");
    scheduler.callsTake("http://slow", Duration.ofMinutes(2));
    for (int i = 0; i < 5; i++) {
      create(
          "{\"delay\":\"1s\",\"queue\":\"%s\",\"webhook_url\":\"http://slow\",\"timeout\":\"3m\"}"
              .formatted(name));
    }
    scheduler.advance(Duration.ofSeconds(91));
  }

  /// Returns the number of stored jobs.
  public long jobCount() {
    return scheduler.services().jobs().counts().values().stream().mapToLong(n -> n).sum();
  }

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rest.port() + path));
  }

  /// Reads a body without the trailing newline that the server adds for terminals.
  private static BodySubscriber<String> withoutLastLineBreak(ResponseInfo info) {
    return BodySubscribers.mapping(
        BodySubscribers.ofString(StandardCharsets.UTF_8),
        text -> text.startsWith("{") ? text.stripTrailing() : text);
  }

  /// Sends a request, and validates it and its response against the OpenAPI file.
  public HttpResponse<String> send(HttpRequest.Builder builder) {
    try {
      HttpRequest request = builder.build();
      HttpResponse<String> response = client.send(request, RunningServer::withoutLastLineBreak);
      scheduler.settle();
      assertEquals(List.of(), CONTRACT.violations(request, response));
      assertEquals(List.of(), RELEASED.clientIncompatibilities(request, response));
      return response;
    } catch (IOException e) {
      throw new IllegalStateException("no answer", e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }

  @Override
  public void close() {
    client.close();
    rest.close();
    scheduler.close();
  }
}
