package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.cluster.PeerVerifier;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Distinguishes the certificates of nodes from other certificates of the same CA. A certificate
/// belongs to a node if it is valid for server authentication and has a name from `TLS_PEER_NAMES`.
/// Without that setting, it must have the name of [a known node][KnownNodes]. The caller has
/// already verified the CA.
///
/// An unknown name is refused at once, and the known nodes are refreshed in the background. Nodes
/// retry continuously, so a real node is accepted on a later attempt. Thread-safe.
final class PeerCertificates implements PeerVerifier {
  private static final int MAX_CERTIFICATES = 64;

  /// The minimum time between two refreshes, so that refused certificates can't cause a flood of
  /// requests to other nodes.
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

  private final List<String> peerNames;
  private final KnownNodes known;
  private final Executor background;
  private final Executor delayed;
  private final LongSupplier nanoTime;

  /// The recently accepted certificates, so that their names aren't compared again for every
  /// message between nodes.
  private final RecentSet<X509Certificate> accepted;

  private final RecentSet<X509Certificate> logged;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private volatile long refreshedAt;

  /// @param peerNames the entries of `TLS_PEER_NAMES`
  /// @param background runs a task on another thread
  /// @param delayed runs a task after a new member has had time to become known
  PeerCertificates(
      List<String> peerNames,
      KnownNodes known,
      Executor background,
      Executor delayed,
      LongSupplier nanoTime) {
    this.peerNames = peerNames;
    this.known = known;
    this.background = background;
    this.delayed = delayed;
    this.nanoTime = nanoTime;
    this.accepted = new RecentSet<>(MAX_CERTIFICATES, Duration.ofSeconds(5), nanoTime);
    this.logged = new RecentSet<>(MAX_CERTIFICATES, Duration.ofMinutes(1), nanoTime);
    this.refreshedAt = nanoTime.getAsLong() - REFRESH_INTERVAL.toNanos();
  }

  /// Fails a handshake on the Raft port unless the certificate is a node's.
  void require(List<X509Certificate> chain) throws CertificateException {
    String reason = rejectionReason(chain, null);
    if (reason != null) {
      throw new CertificateException(reason);
    }
  }

  @Override
  public @Nullable String rejectionReason(List<X509Certificate> chain, @Nullable String joining) {
    X509Certificate certificate = chain.getFirst();
    if (joining == null && accepted.contains(certificate)) {
      return null;
    }
    CertificateProfile profile = CertificateProfile.of(certificate);
    if (!profile.server()) {
      return refuse(certificate, "it is only for clients: it lacks the usage serverAuth");
    }
    if (!peerNames.isEmpty() && !profile.hasNameIn(peerNames)) {
      return refuse(
          certificate,
          "it is for %s, none of which is in TLS_PEER_NAMES".formatted(profile.names()));
    }
    if (peerNames.isEmpty()
        && !known.includes(profile)
        && (joining == null || !profile.covers(joining))) {
      String reason = "it is for %s, none of which is a known node".formatted(profile.names());
      refresh(certificate, profile, reason);
      return reason;
    }
    if (joining != null) {
      known.add(joining);
    }
    accepted.add(certificate);
    return null;
  }

  /// Refreshes the known nodes in the background. The refusal is logged only if the name is still
  /// unknown after a delay, because legitimate new members are briefly refused too.
  private void refresh(X509Certificate certificate, CertificateProfile profile, String reason) {
    if (nanoTime.getAsLong() - refreshedAt < REFRESH_INTERVAL.toNanos()
        || !refreshing.compareAndSet(false, true)) {
      return;
    }
    background.execute(() -> {
      try {
        known.refresh();
        delayed.execute(() -> {
          if (!known.includes(profile)) {
            var _ = refuse(certificate, reason);
          }
        });
      } finally {
        refreshedAt = nanoTime.getAsLong();
        refreshing.set(false);
      }
    });
  }

  /// Logs each refused certificate once a minute, and returns `reason`.
  String refuse(X509Certificate certificate, String reason) {
    if (!logged.contains(certificate)) {
      logged.add(certificate);
      Event.of("peer-certificate-refused")
          .with("subject", certificate.getSubjectX500Principal().getName())
          .with("reason", reason)
          .warn("refused a certificate that doesn't belong to a node of this cluster");
    }
    return reason;
  }
}
