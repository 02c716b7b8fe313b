package io.scheduleddb.link;

import io.scheduleddb.api.Invariant;
import java.net.http.HttpClient;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The options for requests to other nodes.
///
/// @param token `CLUSTER_TOKEN`, which is sent with every request; null if the cluster has none
/// @param limits the time and size limits for responses
/// @param tls the context for HTTPS, with the trusted CAs and this node's certificate; null for
///   HTTP
public record LinkOptions(@Nullable String token, Limits limits, @Nullable SSLContext tls) {

  /// Limits that keep a faulty node, or another server at its address, from tying up memory or a
  /// thread indefinitely.
  ///
  /// @param connect the connect timeout; it is short, because nodes are close together and an
  ///   unreachable node blocks the caller
  /// @param self the timeout for a status request
  /// @param copy the time to wait for the first byte of a download, while the other node copies its
  ///   store
  /// @param silence the maximum gap between two bytes of a copy
  /// @param documentBytes the maximum size of a JSON document
  /// @param messageBytes the maximum size of the response to a message
  public record Limits(
      Duration connect,
      Duration self,
      Duration copy,
      Duration silence,
      int documentBytes,
      int messageBytes) {

    public static final Limits DEFAULT =
        new Limits(
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofMinutes(2),
            Duration.ofSeconds(10),
            256 << 10,
            8 << 20);

    public Limits {
      Invariant.check(connect.isPositive(), "connect must be positive", connect);
      Invariant.check(self.isPositive(), "self must be positive", self);
      Invariant.check(copy.isPositive(), "copy must be positive", copy);
      Invariant.check(silence.isPositive(), "silence must be positive", silence);
      Invariant.check(documentBytes >= 1024, "documentBytes must be at least 1024", documentBytes);
      Invariant.check(messageBytes >= 1024, "messageBytes must be at least 1024", messageBytes);
    }
  }

  public LinkOptions {
    boolean fits = token == null || token.matches("[!-~]+");
    Invariant.check(fits, "the cluster token must be visible ASCII; its length is", length(token));
  }

  /// Creates options for plain HTTP.
  public LinkOptions(@Nullable String token, Limits limits) {
    this(token, limits, null);
  }

  /// Returns options with the default limits, which suit a node.
  public static LinkOptions of(@Nullable String token) {
    return new LinkOptions(token, Limits.DEFAULT);
  }

  /// Returns options for a one-off command. Its timeouts are longer, because on a busy machine a
  /// new process can take seconds to open its first connection.
  public static LinkOptions forCommand(@Nullable String token, @Nullable SSLContext tls) {
    Duration timeout = Duration.ofSeconds(10);
    Limits defaults = Limits.DEFAULT;
    Limits limits =
        new Limits(
            timeout,
            timeout,
            defaults.copy(),
            defaults.silence(),
            defaults.documentBytes(),
            defaults.messageBytes());
    return new LinkOptions(token, limits, tls);
  }

  /// Returns a copy that uses HTTPS with this context, or HTTP if it is null.
  public LinkOptions over(@Nullable SSLContext other) {
    return new LinkOptions(token, limits, other);
  }

  String scheme() {
    return tls == null ? "http" : "https";
  }

  private static int length(@Nullable String token) {
    return token == null ? 0 : token.length();
  }

  /// Omits the token, which must never be logged.
  @Override
  public String toString() {
    return "LinkOptions[token=" + (token == null ? "none" : "hidden") + ", limits=" + limits + "]";
  }

  /// Returns a builder for a client that uses no proxy and follows no redirects, because its
  /// requests carry the token.
  HttpClient.Builder client() {
    HttpClient.Builder client = HttpClient.newBuilder();
    if (tls != null) {
      client.sslContext(tls);
    }
    return client
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER)
        .proxy(HttpClient.Builder.NO_PROXY)
        .connectTimeout(limits.connect());
  }
}
