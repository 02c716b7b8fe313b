package io.scheduleddb.web.access;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.web.observe.NodeLifecycle;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Authenticates and authorizes requests.
public final class AccessControl {
  private static final String SCHEME = "Bearer ";

  private final AccessMode mode;
  private final boolean guardsMetrics;
  private final @Nullable String clusterToken;
  private final Set<String> otherTokens;
  private final Authenticator authenticator;
  private final boolean nodesHaveCertificates;
  private final KeylessRequests keyless;
  private final RefusalDelay delay = new RefusalDelay(System::nanoTime);
  private final RequestAudit audit;

  /// @param guardsMetrics whether `/metrics` needs an API key
  /// @param clusterToken null if cluster operations need no token
  /// @param otherTokens tokens that are also accepted; an empty string accepts requests without a
  ///   token
  /// @param nodesHaveCertificates whether other nodes must present a client certificate
  public AccessControl(
      AccessMode mode,
      boolean guardsMetrics,
      @Nullable String clusterToken,
      Set<String> otherTokens,
      Authenticator authenticator,
      boolean nodesHaveCertificates,
      NodeLifecycle node,
      KeylessRequests keyless) {
    this.mode = mode;
    this.guardsMetrics = guardsMetrics;
    this.clusterToken = clusterToken;
    this.otherTokens = Set.copyOf(otherTokens);
    this.authenticator = authenticator;
    this.nodesHaveCertificates = nodesHaveCertificates;
    this.keyless = keyless;
    this.audit = new RequestAudit(mode != AccessMode.OFF, node);
  }

  public RequestAudit audit() {
    return audit;
  }

  /// Returns whether clients need an API key.
  public AccessMode mode() {
    return mode;
  }

  /// Identifies the caller without checking a permission. Returns null if the caller has to sign
  /// in. An invalid key counts as a failed attempt, because the response reveals whether a key is
  /// valid.
  public @Nullable AccessRights rights(ServerRequest request, String action) {
    String sent = sent(request);
    AccessRights known = sent == null ? null : authenticator.rights(sent);
    if (known == null
        && sent != null
        && (mode == AccessMode.REQUIRED || authenticator.isOurs(sent))) {
      refuse(sent, request, action);
    }
    return known == null && mode != AccessMode.REQUIRED ? AccessRights.ANYONE : known;
  }

  /// Returns the rights of the API key that came with a request that needs none, or null if there
  /// is no valid one. It decides only whose share of the node the request uses, so that anonymous
  /// requests can't crowd out the heartbeats of workers.
  public @Nullable AccessRights keyHolder(ServerRequest request) {
    String sent = mode == AccessMode.OFF ? null : sent(request);
    return sent != null && authenticator.isOurs(sent) && authenticator.node().parts() != null
        ? authenticator.rights(sent)
        : null;
  }

  /// Returns whether the caller has the permission `needed`, without checking access to any
  /// particular namespace.
  public boolean allows(AccessRights rights, Permission needed) {
    return rights.isAnyone() ? !needsKey(needed) : rights.rejectionReason(needed) == null;
  }

  /// Returns the rights of `key`, or null if it is invalid. Repeated failures are delayed.
  public @Nullable AccessRights signIn(String key, ServerRequest request, String action) {
    AccessRights known = authenticator.rights(key);
    if (known == null) {
      refuse(key, request, action);
    }
    return known;
  }

  private void refuse(@Nullable String sent, ServerRequest request, String action) {
    KeyToken token = sent == null ? null : KeyToken.parse(sent);
    audit.unauthorized(token == null ? null : token.id(), request, action);
    delay.refused(ClientAddress.of(request));
  }

  /// Authenticates a request, checks its permission and returns the caller's rights.
  ///
  /// @param action the endpoint's method and path template, for the audit log
  /// @param subject the requested resource, for the audit log
  /// @param namespace the request's namespace; null for all namespaces
  /// @throws ProblemException if the request is unauthorized or forbidden
  public AccessRights admit(
      ServerRequest request,
      String action,
      @Nullable String subject,
      Permission needed,
      @Nullable NamespaceName namespace) {
    if (needed == Permission.NONE || (needed == Permission.METRICS && !guardsMetrics)) {
      return AccessRights.ANYONE;
    }
    requireCertificate(request, needed);
    if (mode == AccessMode.OFF && !isClusterPermission(needed) && !needsKey(needed)) {
      return AccessRights.ANYONE;
    }
    String sent = sent(request);
    if (isClusterPermission(needed) && isClusterToken(sent)) {
      return AccessRights.ADMINISTRATOR;
    }
    boolean needsKey = needsKey(needed);
    if (!needsKey && mode == AccessMode.OFF) {
      return AccessRights.ANYONE;
    }
    AccessRights known = sent == null ? null : authenticator.rights(sent);
    if (known != null) {
      Problem rejectionReason = known.rejectionReason(needed, namespace);
      if (rejectionReason != null) {
        audit.forbidden(known, request, action, subject);
        throw new ProblemException(rejectionReason);
      }
      return known;
    }
    // A credential that doesn't look like an API key may be intended for a reverse proxy, so it is
    // ignored unless a key is required.
    if (needsKey || (sent != null && authenticator.isOurs(sent))) {
      refuse(sent, request, action);
      throw new ProblemException(unauthorized(needed, sent));
    }
    keyless.count(ClientAddress.of(request));
    return AccessRights.ANYONE;
  }

  private static boolean isClusterPermission(Permission needed) {
    return needed == Permission.CLUSTER || needed == Permission.NODE;
  }

  private boolean isClusterToken(@Nullable String sent) {
    String presented = sent == null ? "" : sent;
    return clusterToken != null
        && (Authenticator.isSame(presented, clusterToken)
            || otherTokens.stream().anyMatch(other -> Authenticator.isSame(presented, other)));
  }

  /// Checks only that a certificate is present, because the TLS handshake has already rejected
  /// untrusted certificates.
  private void requireCertificate(ServerRequest request, Permission needed) {
    if (needed == Permission.NODE
        && nodesHaveCertificates
        && request.remotePeer().tlsCertificates().isEmpty()) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED, "this endpoint requires a node's client certificate");
    }
  }

  private boolean needsKey(Permission needed) {
    return switch (needed) {
      case ADMIN, KEYS, METRICS -> true;
      case CLUSTER, NODE -> clusterToken != null || mode == AccessMode.REQUIRED;
      default -> mode == AccessMode.REQUIRED;
    };
  }

  private Problem unauthorized(Permission needed, @Nullable String sent) {
    if (isClusterPermission(needed) && clusterToken != null) {
      return Problem.of(
          Problem.Kind.UNAUTHORIZED,
          sent == null
              ? "this request requires the cluster token: Authorization: Bearer <CLUSTER_TOKEN>"
              : "invalid cluster token: it doesn't match this node's CLUSTER_TOKEN");
    }
    boolean keysAreDisabled = mode == AccessMode.OFF && authenticator.adminKeys().get().isEmpty();
    if (keysAreDisabled && (sent == null || authenticator.identityProvider() == null)) {
      return Problem.of(
          Problem.Code.API_KEYS_DISABLED,
          "this request requires an API key, but API keys are disabled: set ADMIN_KEY_FILE on the nodes first");
    }
    return Problem.of(
        Problem.Kind.UNAUTHORIZED,
        sent != null
            ? authenticator.rejectionReason(sent)
            : "this request requires an API key: Authorization: Bearer sdb_…");
  }

  private static @Nullable String sent(ServerRequest request) {
    String sent = request.headers().first(HeaderNames.AUTHORIZATION).orElse("");
    return sent.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        ? sent.substring(SCHEME.length()).strip()
        : SessionCookie.key(request);
  }
}
