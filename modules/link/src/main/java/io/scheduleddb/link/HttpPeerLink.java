package io.scheduleddb.link;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Telemetry.RequestResult;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends requests to other nodes over persistent HTTP/1.1 connections. It uses no proxy and follows
/// no redirects, so the token is sent only to the specified node.
///
/// Futures complete on a virtual thread, or on the JDK's timer thread after a timeout.
public final class HttpPeerLink implements PeerLink {
  private final LinkOptions options;
  private final Telemetry.Link telemetry;
  private final HttpClient client;
  private final TokenRefusalReporter tokenRefusals = new TokenRefusalReporter();

  /// @param telemetry notified of the result of each request
  public HttpPeerLink(LinkOptions options, Telemetry.Link telemetry) {
    this.options = options;
    this.telemetry = telemetry;
    client = options.client().executor(task -> Thread.ofVirtual().name("link").start(task)).build();
  }

  @Override
  public PeerStatus self(String address) {
    byte[] json =
        await(
            requestDocument(
                address, "/cluster/self", HttpRequest.Builder::GET, options.limits().self()));
    try {
      return PeerJsonCodec.status(json);
    } catch (IllegalArgumentException e) {
      throw PeerResponses.badResponse(address, "returned a response that is " + e.getMessage());
    }
  }

  @Override
  public void join(String address, JoinRequest request, Duration timeout) {
    await(requestDocument(address, "/join", json(PeerJsonCodec.of(request)), timeout));
  }

  @Override
  public void remove(String address, String id, Duration timeout) {
    String path = "/cluster/nodes/" + PeerAddress.segment(id);
    await(requestDocument(address, path, HttpRequest.Builder::DELETE, timeout));
  }

  @Override
  public void lead(String address, @Nullable String id, Duration timeout) {
    await(requestDocument(address, "/cluster/leader", json(PeerJsonCodec.leader(id)), timeout));
  }

  @Override
  public CompletableFuture<byte[]> send(
      String address, Topic topic, byte[] message, Duration timeout) {
    String path = "/cluster/link/" + topic.name().toLowerCase(Locale.ROOT);
    Method post =
        request ->
            request
                .header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofByteArray(message));
    return exchange(address, path, post, options.limits().messageBytes(), timeout);
  }

  @Override
  public LogPosition download(String address, Path into) {
    return requestCopy(address, into, HttpRequest.Builder::GET);
  }

  /// Uses a header, which older releases ignore. They would reject a query parameter.
  @Override
  public LogPosition downloadUnverified(String address, Path into) {
    return requestCopy(
        address, into, request -> request.header("Scheduled-Db-Verifier", "receiver").GET());
  }

  private LogPosition requestCopy(String address, Path into, Method method) {
    HttpRequest request = request(address, "/cluster/snapshot", method);
    try (Download download = Download.begin(into, address, options.limits())) {
      LogPosition position = download.finish(client.sendAsync(request, download));
      telemetry.asked(RequestResult.OK);
      return position;
    } catch (PeerLinkException | ProblemException failure) {
      telemetry.asked(PeerResponses.kind(failure));
      throw failure;
    }
  }

  private static Method json(String body) {
    return request ->
        request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
  }

  private CompletableFuture<byte[]> requestDocument(
      String address, String path, Method method, Duration timeout) {
    return exchange(address, path, method, options.limits().documentBytes(), timeout);
  }

  /// Sends a request, and completes with the body of a 2xx response within `timeout`. A failure
  /// completes the future with the exception itself, not with a `CompletionException`.
  private CompletableFuture<byte[]> exchange(
      String address, String path, Method method, int limit, Duration timeout) {
    HttpRequest request;
    try {
      request = request(address, path, method);
    } catch (PeerLinkException bad) {
      return CompletableFuture.failedFuture(bad);
    }
    CompletableFuture<HttpResponse<byte[]>> exchange =
        client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), limit));
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    var _ =
        exchange
            .copy()
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete((response, thrown) -> complete(result, address, response, thrown));
    // After a timeout or a cancellation, abort the exchange and close its connection.
    var _ = result.whenComplete((body, thrown) -> exchange.cancel(true));
    return result;
  }

  /// Completes a request. It is called exactly once, no matter how the request ended.
  private void complete(
      CompletableFuture<byte[]> result,
      String address,
      @Nullable HttpResponse<byte[]> response,
      @Nullable Throwable thrown) {
    try {
      if (response == null) {
        throw PeerResponses.failure(
            address, thrown == null ? new ExecutionException(null) : thrown);
      }
      byte[] body = PeerResponses.body(address, response);
      telemetry.asked(RequestResult.OK);
      result.complete(body);
    } catch (PeerLinkException | ProblemException failure) {
      telemetry.asked(PeerResponses.kind(failure));
      if (failure instanceof ProblemException refusal
          && refusal.problem().kind() == Problem.Kind.UNAUTHORIZED) {
        tokenRefusals.report(address);
      }
      result.completeExceptionally(failure);
    }
  }

  private HttpRequest request(String address, String path, Method method) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(PeerAddress.at(options.scheme(), address, path));
    if (options.token() != null) {
      request.header("Authorization", "Bearer " + options.token());
    }
    return method.of(request).build();
  }

  private static byte[] await(CompletableFuture<byte[]> result) {
    try {
      return result.get();
    } catch (InterruptedException e) {
      result.cancel(true);
      Thread.currentThread().interrupt();
      throw new PeerLinkException("interrupted while waiting for a response", true);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case PeerLinkException failure -> failure;
        case ProblemException refusal -> refusal;
        case null, default -> new IllegalStateException("unexpected failure", e);
      };
    }
  }

  /// Aborts all requests in flight. Their callers get a [PeerLinkException].
  @Override
  public void close() {
    client.shutdownNow();
  }

  /// Sets a request's method and body.
  @FunctionalInterface
  private interface Method {
    HttpRequest.Builder of(HttpRequest.Builder request);
  }
}
