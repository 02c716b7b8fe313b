package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.client.http.ConnectionPool;
import io.scheduleddb.client.http.HttpCall;
import io.scheduleddb.client.http.HttpProxy;
import io.scheduleddb.client.http.HttpResult;
import io.scheduleddb.client.http.NodeClient;
import io.scheduleddb.client.http.RetryLimits;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Sends authenticated requests through the Java client's transport, and turns failures into the
/// CLI's exceptions.
final class ServerTransport implements AutoCloseable {
  /// On a busy machine, a new process can take seconds to open its first connection, especially
  /// with TLS.
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /// Exceeds the slowest normal request, such as a bulk change of 1,000 jobs.
  private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

  /// Allows enough attempts to outlast a failover, which takes up to two seconds. A request to a
  /// wrong address fails without retries.
  private static final RetryLimits RETRIES = new RetryLimits(6, Duration.ofSeconds(10), false);

  private static final int UNAUTHORIZED = 401;
  private static final int TOO_MANY_REQUESTS = 429;

  private final URI url;
  private final NetworkOptions network;
  private final Credentials credentials;
  private final HttpClient http;
  private final NodeClient nodes;

  ServerTransport(ServerSettings settings, Credentials credentials) {
    this.url = settings.url();
    this.credentials = credentials;
    List<URI> urls = List.of(URI.create(url.toString().replaceFirst("/+$", "")));
    network = settings.network();
    SSLContext tls = url.getScheme().equals("https") ? network.tls(settings.authorities()) : null;
    HttpProxy proxy = network.httpProxy();
    http = NodeClient.newHttpClient(urls, tls, proxy, CONNECT_TIMEOUT);
    nodes =
        new NodeClient(
            new ConnectionPool(() -> http),
            urls,
            proxy == null ? Map.of() : proxy.headers(urls),
            RETRIES);
  }

  /// Returns the successful response, whose body is streamed. If the token is rejected, renews it
  /// and retries once.
  ///
  /// @throws RefusedException if the server rejects the request
  HttpResult.Response send(
      String method, String target, Map<String, String> headers, @Nullable String body) {
    HttpResult.Response response = await(call(method, target, headers, body));
    if (response.status() == UNAUTHORIZED && credentials.renew()) {
      response = await(call(method, target, headers, body));
    }
    if (response.status() / 100 != 2) {
      String advice = response.status() == UNAUTHORIZED ? credentials.advice() : "";
      throw RefusedException.of(response, advice);
    }
    return response;
  }

  private HttpCall call(
      String method, String target, Map<String, String> headers, @Nullable String body) {
    Map<String, String> all = new HashMap<>(headers);
    String token = credentials.token();
    if (token != null) {
      all.put("Authorization", "Bearer " + token);
    }
    byte[] bytes = body == null ? null : body.getBytes(StandardCharsets.UTF_8);
    boolean isRepeatable = !method.equals("POST") || all.containsKey("Idempotency-Key");
    return HttpCall.streamed(method, target, all, bytes, isRepeatable, TIME_LIMIT);
  }

  private HttpResult.Response await(HttpCall call) {
    CompletableFuture<HttpResult> result = nodes.send(call);
    try {
      return switch (result.get()) {
        case HttpResult.Response response -> response;
        case HttpResult.Silence silence -> throw unserved(call, silence);
      };
    } catch (ExecutionException e) {
      throw lost(e.getCause() == null ? e : e.getCause());
    } catch (InterruptedException e) {
      result.cancel(true);
      Thread.currentThread().interrupt();
      throw new CliException(CliException.UNAVAILABLE, "interrupted");
    }
  }

  private RuntimeException unserved(HttpCall call, HttpResult.Silence silence) {
    RuntimeException failure = unserved(silence);
    return call.isRepeatable() || !silence.mayHaveArrived()
        ? failure
        : new CliException(
            CliException.UNAVAILABLE,
            failure.getMessage()
                + ". The request may have taken effect, so check before you repeat it");
  }

  private RuntimeException unserved(HttpResult.Silence silence) {
    if (silence.cause() != null) {
      return wasDropped(silence.cause()) ? lost(silence.cause(), tlsHint()) : lost(silence.cause());
    }
    HttpResult.Response last = silence.lastRefusal();
    if (last == null) {
      return new CliException(CliException.UNAVAILABLE, "no response from " + url);
    }
    RefusedException refusal = RefusedException.of(last, "");
    return last.status() == TOO_MANY_REQUESTS
        ? refusal
        : new CliException(CliException.UNAVAILABLE, url + ": " + refusal.detail());
  }

  private String tlsHint() {
    if (url.getScheme().equals("http")) {
      return ". If the server uses TLS, its URL must start with https://";
    }
    return network.clientCert() == null
        ? ". If the server requires a client certificate, add --client-cert"
        : ". Check that the server trusts the client certificate";
  }

  /// Returns whether a connection was accepted and then failed without a response, which is how a
  /// TLS port reacts to plain HTTP or to a missing certificate.
  private boolean wasDropped(Throwable cause) {
    return !LostConnection.isUntrusted(cause)
        && cause instanceof IOException
        && !(cause instanceof ConnectException || cause instanceof HttpTimeoutException);
  }

  /// Returns the exception for a connection that failed.
  CliException lost(Throwable cause) {
    String hint =
        url.equals(ServerSettings.STANDARD) && !(cause instanceof SSLException)
            ? ". To use another server, set SCHEDULED_DB_URL or --server"
            : "";
    return lost(cause, hint);
  }

  private CliException lost(Throwable cause, String hint) {
    return new CliException(
        CliException.UNAVAILABLE,
        "no response from %s%s: %s%s"
            .formatted(url, network.route(), LostConnection.reason(cause), hint));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
