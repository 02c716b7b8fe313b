package io.scheduleddb.link;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Telemetry.RequestResult;
import io.scheduleddb.link.PeerClient.Request;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// Sends requests to other nodes over persistent HTTP/1.1 connections. It uses no proxy and follows
/// no redirects, so the token is sent only to the specified node.
///
/// Futures complete on a virtual thread, or on the JDK's timer thread after a timeout.
public final class HttpPeerLink implements PeerLink {
  private final LinkOptions options;
  private final Telemetry.Link telemetry;
  private final PeerClient client;
  private final Set<HttpClient> downloaders = ConcurrentHashMap.newKeySet();
  private final TokenRefusalReporter tokenRefusals = new TokenRefusalReporter();

  /// @param telemetry notified of the result of each request
  public HttpPeerLink(LinkOptions options, Telemetry.Link telemetry) {
    this.options = options;
    this.telemetry = telemetry;
    client = new PeerClient(options);
  }

  @Override
  public PeerStatus self(String address) {
    byte[] json =
        await(requestDocument(address, new Request("GET /cluster/self"), options.limits().self()));
    try {
      return PeerJsonCodec.status(json);
    } catch (IllegalArgumentException e) {
      throw PeerResponses.badResponse(address, "returned a response that is " + e.getMessage());
    }
  }

  @Override
  public void join(String address, JoinRequest request, Duration timeout) {
    await(requestDocument(address, json("POST /join", PeerJsonCodec.of(request)), timeout));
  }

  @Override
  public void remove(String address, String id, Duration timeout) {
    Request request = new Request("DELETE /cluster/nodes/" + PeerAddress.segment(id));
    await(requestDocument(address, request, timeout));
  }

  @Override
  public void lead(String address, @Nullable String id, Duration timeout) {
    await(
        requestDocument(address, json("POST /cluster/leader", PeerJsonCodec.leader(id)), timeout));
  }

  @Override
  public CompletableFuture<byte[]> send(
      String address, Topic topic, byte[] message, Duration timeout) {
    String line = "POST /cluster/link/" + topic.name().toLowerCase(Locale.ROOT);
    Request request = new Request(line, "application/octet-stream", message);
    return exchange(address, request, options.limits().messageBytes(), timeout);
  }

  @Override
  public LogPosition download(String address, Path into) {
    return requestCopy(address, into, copyRequest(address).build());
  }

  /// Uses a header, which older releases ignore. They would reject a query parameter.
  @Override
  public LogPosition downloadUnverified(String address, Path into) {
    return requestCopy(
        address, into, copyRequest(address).header("Scheduled-Db-Verifier", "receiver").build());
  }

  private HttpRequest.Builder copyRequest(String address) {
    String path = "/cluster/snapshot";
    return NodeRequests.get(PeerAddress.at(options.scheme(), address, ""), path, options.token());
  }

  /// Downloads are rare, so each has its own client, whose threads end with it.
  private LogPosition requestCopy(String address, Path into, HttpRequest request) {
    HttpClient downloader = options.client().build();
    downloaders.add(downloader);
    try (Download download = Download.begin(into, address, options.limits())) {
      LogPosition position = download.finish(downloader.sendAsync(request, download));
      telemetry.asked(RequestResult.OK);
      return position;
    } catch (PeerLinkException | ProblemException failure) {
      telemetry.asked(PeerResponses.kind(failure));
      throw failure;
    } finally {
      downloaders.remove(downloader);
      downloader.shutdownNow();
    }
  }

  private static Request json(String line, String body) {
    return new Request(line, "application/json", body.getBytes(StandardCharsets.UTF_8));
  }

  private CompletableFuture<byte[]> requestDocument(
      String address, Request request, Duration timeout) {
    return exchange(address, request, options.limits().documentBytes(), timeout);
  }

  /// Sends a request, and completes with the body of a 2xx response within `timeout`. A failure
  /// completes the future with the exception itself, not with a `CompletionException`.
  private CompletableFuture<byte[]> exchange(
      String address, Request request, int limit, Duration timeout) {
    CompletableFuture<PeerResponse> exchange = client.send(address, request, limit, timeout);
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    var _ =
        exchange.whenComplete((response, thrown) -> complete(result, address, response, thrown));
    // After a cancellation, abort the exchange and close its connection.
    var _ =
        result.whenComplete((_, _) -> {
          if (result.isCancelled()) {
            exchange.cancel(true);
          }
        });
    return result;
  }

  /// Completes a request. It is called exactly once, no matter how the request ended.
  private void complete(
      CompletableFuture<byte[]> result,
      String address,
      @Nullable PeerResponse response,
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
    client.close();
    downloaders.forEach(HttpClient::shutdownNow);
  }
}
