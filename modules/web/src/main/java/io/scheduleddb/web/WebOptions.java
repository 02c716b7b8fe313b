package io.scheduleddb.web;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.cluster.PeerVerifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The configuration of a node's HTTP server.
///
/// @param host the address to listen on; `0.0.0.0` for all interfaces
/// @param port 0 to 65535; 0 lets the system choose
/// @param node this node's ID
/// @param version the program version
/// @param access the authentication settings
/// @param folder the directory for temporary files of large request bodies
/// @param publicUrl the API's external URL, without a trailing slash; null to derive it from each
///   request
/// @param limits the resource limits for clients
/// @param tls null for plain HTTP
/// @param signingKeys supplies the JSON Web Keys that receivers use to verify calls. Each key is a
///   map of its JSON members
/// @param browsers the hosts and origins from which browsers may use the API
public record WebOptions(
    String host,
    int port,
    String node,
    String version,
    Access access,
    Path folder,
    @Nullable String publicUrl,
    Limits limits,
    @Nullable Tls tls,
    Supplier<List<Map<String, String>>> signingKeys,
    Browsers browsers) {

  /// Returns whether only local clients, or those with a certificate, can use the API.
  boolean restrictsConnections() {
    InetAddress address = new InetSocketAddress(host, port).getAddress();
    return address != null && address.isLoopbackAddress()
        || tls != null && tls.clients() == AccessMode.REQUIRED;
  }

  /// Returns a copy with the given TLS settings; null selects plain HTTP.
  public WebOptions over(@Nullable Tls other) {
    return new WebOptions(
        host, port, node, version, access, folder, publicUrl, limits, other, signingKeys, browsers);
  }

  /// Returns a copy that serves the given hosts and origins.
  public WebOptions allowing(Browsers other) {
    return new WebOptions(
        host, port, node, version, access, folder, publicUrl, limits, tls, signingKeys, other);
  }

  /// The hosts and origins from which browsers may use the API.
  ///
  /// @param hosts the host names to serve in addition to `localhost` and IP addresses; null to
  ///   serve any name. Each name is in lowercase and may start with `*.`
  /// @param origins the other origins whose pages may make changes
  public record Browsers(@Nullable Set<String> hosts, Set<String> origins) {
    public static final Browsers DEFAULT = new Browsers(null, Set.of());

    public Browsers {
      hosts = hosts == null ? null : Set.copyOf(hosts);
      origins = Set.copyOf(origins);
    }
  }

  /// The API's TLS settings.
  ///
  /// @param context this node's certificate and its trust store
  /// @param clients whether clients present a certificate
  /// @param peers recognizes the certificates of other nodes; null if nodes don't have to present a
  ///   certificate
  /// @param certificates returns the current certificate for a role, or null if there is none
  public record Tls(
      SSLContext context,
      AccessMode clients,
      @Nullable PeerVerifier peers,
      Function<CertificateRole, @Nullable X509Certificate> certificates) {

    /// Returns whether other nodes must present a certificate.
    public boolean nodes() {
      return peers != null;
    }
  }

  /// The authentication settings.
  ///
  /// @param clusterToken the token that other nodes and cluster operators must send; null if none
  ///   is required
  /// @param otherTokens tokens that are also accepted during a rotation; an empty string accepts
  ///   requests without a token
  /// @param mode whether clients need an API key
  /// @param guardsMetrics whether `/metrics` needs an API key
  /// @param adminKeys supplies the current administrator keys; called for each request
  /// @param identityProvider validates users' tokens; null if single sign-on isn't configured
  public record Access(
      @Nullable String clusterToken,
      Set<String> otherTokens,
      AccessMode mode,
      boolean guardsMetrics,
      Supplier<List<String>> adminKeys,
      @Nullable IdentityProvider identityProvider) {
    public Access {
      otherTokens = Set.copyOf(otherTokens);
    }

    /// Returns settings that require no API key. The cluster token, if any, still applies.
    public static Access open(@Nullable String clusterToken) {
      return new Access(clusterToken, Set.of(), AccessMode.OFF, false, List::of, null);
    }
  }

  /// Resource limits that keep a faulty or malicious client from affecting the others.
  ///
  /// @param bodyBytes the maximum size of a request body, which is held in memory. Batches are
  ///   spooled to disk instead. A batch may be 32 times this size, and all concurrent batches
  ///   together may take twice the limit for one batch
  /// @param headerBytes the maximum size of a request's header section
  /// @param connections the maximum number of open connections; others wait in the accept queue
  /// @param requests the maximum number of client requests in flight; others get 503
  /// @param readTimeout the time that a client has to send or receive the next 16 KB, or the
  ///   remainder if that is less
  /// @param idleTimeout the maximum time between two requests on a connection
  /// @param stopTimeout how long a shutdown waits for requests in flight
  /// @param readyLag how many committed log entries a node may have left to apply and still be
  ///   ready; a busy node always lags by a few
  public record Limits(
      int bodyBytes,
      int headerBytes,
      int connections,
      int requests,
      Duration readTimeout,
      Duration idleTimeout,
      Duration stopTimeout,
      long readyLag) {

    public static final Limits DEFAULT =
        new Limits(
            1 << 20,
            16 << 10,
            8192,
            2048,
            Duration.ofSeconds(30),
            Duration.ofSeconds(60),
            Duration.ofSeconds(5),
            1000);

    public Limits {
      require(bodyBytes >= 1024 && bodyBytes <= 64 << 20, "bodyBytes", bodyBytes);
      require(headerBytes >= 1024 && headerBytes <= 1 << 20, "headerBytes", headerBytes);
      require(connections >= 1, "connections", connections);
      require(requests >= 1, "requests", requests);
      require(readTimeout.isPositive(), "readTimeout", readTimeout);
      require(idleTimeout.toSeconds() >= 1, "idleTimeout", idleTimeout);
      require(!stopTimeout.isNegative(), "stopTimeout", stopTimeout);
      require(readyLag >= 0, "readyLag", readyLag);
    }
  }

  public WebOptions {
    require(!host.isBlank(), "host", host);
    require(port >= 0 && port <= 65_535, "port", port);
    require(!node.isBlank(), "node", node);
    require(!version.isBlank(), "version", version);
  }

  private static void require(boolean valid, String name, Object value) {
    if (!valid) {
      throw new IllegalArgumentException("web option " + name + " out of range: " + value);
    }
  }
}
