package io.scheduleddb.web.access;

import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerVerifier;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rejects callers whose certificate isn't a node's on the routes that nodes use among themselves.
///
/// @param verifier null without mutual TLS
public record PeerGuard(@Nullable PeerVerifier verifier) {

  /// Checks a request that [AccessControl] has admitted with [Permission#NODE].
  ///
  /// @param joining the HTTP address of the node that the request asks to add, or null
  /// @throws ProblemException if the caller's certificate isn't a node's
  public void requireNode(ServerRequest request, @Nullable String joining) {
    if (verifier == null) {
      return;
    }
    Certificate[] sent = request.remotePeer().tlsCertificates().orElseThrow();
    List<X509Certificate> chain = Stream.of(sent).map(X509Certificate.class::cast).toList();
    String reason = verifier.rejectionReason(chain, joining);
    if (reason != null) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "this endpoint is only for nodes, and the client certificate isn't a node's: " + reason);
    }
  }
}
