package io.scheduleddb.client.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends requests to a cluster, in which any node can serve any request. */
public final class NodeClient {
  /**
   * The limit on requests in flight. At 10 ms per response, it allows 6,400 requests per second.
   */
  private static final int MAX_IN_FLIGHT = 64;

  private final ConnectionPool http;
  private final List<URI> nodes;
  private final Map<String, String> headers;
  private final RetryLimits retryLimits;
  private final LeaderFinder finder;
  private final LogIndex index = new LogIndex();
  private final PermitQueue turns = new PermitQueue(MAX_IN_FLIGHT);

  /** The index of the client's own node, where a request starts unless it goes to the leader. */
  private volatile int preferred;

  /**
   * Creates a client for these nodes.
   *
   * @param nodes the base URLs, which include a proxy's path prefix
   * @param headers sent with every request
   */
  public NodeClient(
      ConnectionPool http, List<URI> nodes, Map<String, String> headers, RetryLimits retryLimits) {
    this(http, nodes, headers, retryLimits, new LeaderFinder(http, nodes, headers));
  }

  private NodeClient(
      ConnectionPool http,
      List<URI> nodes,
      Map<String, String> headers,
      RetryLimits retryLimits,
      LeaderFinder finder) {
    this.http = http;
    this.finder = finder;
    this.nodes = List.copyOf(nodes);
    this.headers = Map.copyOf(headers);
    this.retryLimits = retryLimits;
    // Spreads clients over the nodes.
    preferred = ThreadLocalRandom.current().nextInt(nodes.size());
  }

  /**
   * Creates an HTTP client for these nodes.
   *
   * @param tls null to use the default trust store
   */
  public static HttpClient newHttpClient(
      List<URI> nodes, @Nullable SSLContext tls, Duration connectTimeout) {
    return newHttpClient(nodes, tls, null, connectTimeout);
  }

  /** Creates an HTTP client that uses a proxy, or the JVM's proxy settings if that is null. */
  public static HttpClient newHttpClient(
      List<URI> nodes,
      @Nullable SSLContext tls,
      @Nullable HttpProxy proxy,
      Duration connectTimeout) {
    HttpClient.Builder http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(connectTimeout);
    if (proxy != null) {
      http.proxy(proxy.selector());
    }
    if (tls != null) {
      http.sslContext(tls);
    } else if (nodes.stream().allMatch(each -> each.getScheme().equals("http"))) {
      http.sslContext(ServerTrust.none());
    }
    return http.build();
  }

  /**
   * Sends the request, retrying until a node responds or the time limit passes. Cancelling the
   * future aborts the attempts in flight.
   */
  public CompletableFuture<HttpResult> send(HttpCall call) {
    return new Exchange(this, call).start();
  }

  /** Returns a client for the same nodes that has its own limit on requests in flight. */
  public NodeClient independent() {
    return new NodeClient(http, nodes, headers, retryLimits, finder);
  }

  /** Returns the base URLs. */
  public List<URI> nodes() {
    return nodes;
  }

  /** Returns whether one of several URLs is known to reach the leader. */
  public boolean knowsLeader() {
    return finder.leader().isPresent();
  }

  ConnectionPool pool() {
    return http;
  }

  LeaderFinder finder() {
    return finder;
  }

  RetryLimits retryLimits() {
    return retryLimits;
  }

  PermitQueue turns() {
    return turns;
  }

  LogIndex index() {
    return index;
  }

  int preferred() {
    return preferred;
  }

  void prefer(int node) {
    preferred = node;
  }

  /** Records that a node didn't respond, or was unavailable. */
  void onFailure(int node) {
    finder.onFailure(node);
    if (preferred == node) {
      preferred = following(node);
    }
  }

  int following(int node) {
    return (node + 1) % nodes.size();
  }

  Attempt send(int node, Connections connections, HttpCall call, Duration limit) {
    HttpRequest.Builder request =
        request(node, call.target(), limit)
            .method(
                call.method(),
                call.body() == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofByteArray(call.body()));
    call.headers().forEach(request::setHeader);
    index.send(call, request);
    HttpRequest built = request.build();
    // With OpenTelemetry's agent, built.headers() would return this thread's span instead.
    String traceparent = call.headers().get("traceparent");
    CompletableFuture<Received> sent =
        DedicatedThreads.run(() ->
            OpenTelemetrySpans.callIn(
                traceparent, () -> connections.send(built, call.isStreamed())));
    return new Attempt(node, connections, limit, sent);
  }

  /** Sends a request that any node answers at once, with or without a leader. */
  Attempt probe(int node, Connections connections, Duration limit) {
    HttpRequest request = request(node, "/health/live", limit).build();
    CompletableFuture<Received> sent =
        DedicatedThreads.run(() -> connections.send(request, /* isStreamed= */ false));
    return new Attempt(node, connections, limit, sent);
  }

  private HttpRequest.Builder request(int node, String target, Duration limit) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(nodes.get(node) + target)).timeout(limit);
    headers.forEach(request::setHeader);
    return request;
  }
}
