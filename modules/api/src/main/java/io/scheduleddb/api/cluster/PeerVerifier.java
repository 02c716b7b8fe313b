package io.scheduleddb.api.cluster;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for deciding whether a TLS client is a node of this cluster, as opposed to a client of the
/// API. Thread-safe, and never blocks.
@FunctionalInterface
public interface PeerVerifier {

  /// Returns why the certificate doesn't belong to a node of this cluster, or null if it does.
  ///
  /// @param chain the caller's certificate, followed by its issuers; not empty
  /// @param joining the HTTP address (`host:port`) of the node that the caller asks to add, or null
  ///   for any other request. The caller must already be authorized to change the cluster, because
  ///   once the address is accepted, it is trusted as the address of a node
  @Nullable String rejectionReason(List<X509Certificate> chain, @Nullable String joining);
}
