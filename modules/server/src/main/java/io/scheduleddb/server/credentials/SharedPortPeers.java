package io.scheduleddb.server.credentials;

import io.scheduleddb.api.cluster.PeerVerifier;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// Tells other nodes apart from clients on an API port that trusts the CAs of both.
///
/// Whether a certificate comes from a node CA is determined during the handshake and remembered.
/// Verifying the certificate again for each request would break a long-lived connection once that
/// certificate expires or its CA is removed, even if the peer has long had a new certificate.
/// Thread-safe.
final class SharedPortPeers implements PeerVerifier {
  private static final int MAX_CERTIFICATES = 1024;

  private final X509TrustManager nodeAuthorities;
  private final PeerCertificates peers;
  private final RecentSet<X509Certificate> issuedForNodes =
      new RecentSet<>(MAX_CERTIFICATES, Duration.ofDays(3_650), System::nanoTime);

  SharedPortPeers(X509TrustManager nodeAuthorities, PeerCertificates peers) {
    this.nodeAuthorities = nodeAuthorities;
    this.peers = peers;
  }

  /// Remembers the certificate from a handshake if one of the nodes' CAs issued it.
  void classify(List<X509Certificate> chain) {
    try {
      nodeAuthorities.checkClientTrusted(chain.toArray(new X509Certificate[0]), "UNKNOWN");
      issuedForNodes.add(chain.getFirst());
    } catch (CertificateException e) {
      // The certificate belongs to a client, which may use every route except those for nodes.
    }
  }

  @Override
  public @Nullable String rejectionReason(List<X509Certificate> chain, @Nullable String joining) {
    if (!issuedForNodes.contains(chain.getFirst())) {
      // The certificate's issuer may have been added to the nodes' CAs since the handshake.
      classify(chain);
    }
    return issuedForNodes.contains(chain.getFirst())
        ? peers.rejectionReason(chain, joining)
        : peers.refuse(chain.getFirst(), "it wasn't issued by a CA in TLS_CA_FILE");
  }
}
