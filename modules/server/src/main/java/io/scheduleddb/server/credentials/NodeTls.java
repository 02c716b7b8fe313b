package io.scheduleddb.server.credentials;

import io.scheduleddb.api.cluster.PeerVerifier;
import io.scheduleddb.server.credentials.NodeCertificate.Pair;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A node's TLS identity, and whom it trusts on each port. All files are reloaded while the node
/// runs. Thread-safe.
public final class NodeTls {
  private static final Comparator<X509Certificate> BY_EXPIRY =
      Comparator.comparing(CertificateRules::expiry);

  private static final long UNKNOWN_PEER_GRACE_SECONDS = 15;

  private final TlsFiles files;
  private final CertificateRules rules;
  private final InstantSource clock;
  private final KnownNodes knownNodes;
  private final Supplier<Pair> pair;
  private final Supplier<List<X509Certificate>> authorities;
  private final Supplier<List<X509Certificate>> clientAuthorities;
  private final NodeCertificate certificate;
  private final X509ExtendedTrustManager raftTrust;
  private final PeerVerifier apiPeers;
  private final SSLContext api;
  private final SSLContext link;

  /// A node's place in its cluster.
  ///
  /// @param host the host at which the other nodes reach this one
  /// @param hasPeers whether the node is configured to have peers
  /// @param peerNames the entries of `TLS_PEER_NAMES`
  public record Place(String host, String clusterName, boolean hasPeers, List<String> peerNames) {}

  /// @throws IllegalArgumentException if a file can't be used; the message names its setting
  public NodeTls(TlsFiles files, Place place, InstantSource clock) {
    this.files = files;
    this.clock = clock;
    rules =
        new CertificateRules(
            place.hasPeers
                ? new CertificateRules.Cluster(place.host, files.authorities(), place.peerNames)
                : null);
    pair = loadPair();
    certificate = new NodeCertificate(pair);
    authorities = AuthorityFile.load("TLS_CA_FILE", files.authorities());
    clientAuthorities = AuthorityFile.load("TLS_CLIENT_CA_FILE", files.clientAuthorities());
    knownNodes = new KnownNodes(place.host, place.clusterName, System::nanoTime);

    PeerCertificates peers =
        new PeerCertificates(
            place.peerNames,
            knownNodes,
            Thread::startVirtualThread,
            CompletableFuture.delayedExecutor(
                UNKNOWN_PEER_GRACE_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread),
            System::nanoTime);
    X509ExtendedTrustManager nodes =
        mutual() ? AuthorityFile.trusting(List.of(authorities)) : TrustedAuthorities.of(null);
    raftTrust = new InspectingTrustManager(nodes, peers::require);
    link = context(certificate, nodes);
    if (files.clientAuthorities() == null) {
      apiPeers = peers;
      api = context(certificate, nodes);
    } else {
      SharedPortPeers shared = new SharedPortPeers(nodes, peers);
      var both = AuthorityFile.trusting(List.of(authorities, clientAuthorities));
      apiPeers = shared;
      api = context(certificate, new InspectingTrustManager(both, shared::classify));
    }
  }

  private Supplier<Pair> loadPair() {
    try {
      return ReloadedFile.of(
          "TLS_CERT_FILE",
          new CertificateRenewal(files.certificate(), files.key(), rules::defects, clock));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "TLS_CERT_FILE or TLS_KEY_FILE can't be used: " + e.getMessage(), e);
    }
  }

  private static SSLContext context(KeyManager own, TrustManager trusted) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {own}, new TrustManager[] {trusted}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }

  /// Validates the current certificate, and returns a warning for each defect that peers may
  /// tolerate.
  ///
  /// @throws IllegalArgumentException if the certificate can't work
  public List<String> validate() throws IOException {
    List<String> warnings = new ArrayList<>();
    rules
        .defects(pair.get().chain(), clock.instant())
        .forEach((defect, phrase) -> {
          String message = "the certificate in " + files.certificate() + " " + phrase;
          if (defect.isFatal()) {
            throw new InvalidCertificateException(message);
          }
          warnings.add(message);
        });
    return warnings;
  }

  /// Returns whether nodes, and optionally clients, authenticate with certificates.
  public boolean mutual() {
    return files.authorities() != null;
  }

  /// Returns whether clients' certificates are issued by different CAs than nodes' certificates.
  public boolean hasClientAuthorities() {
    return files.clientAuthorities() != null;
  }

  public X509ExtendedKeyManager certificate() {
    return certificate;
  }

  /// Returns the trust manager of the Raft port, which accepts only nodes.
  public X509ExtendedTrustManager raftTrust() {
    return raftTrust;
  }

  /// Returns the context of the API port, which accepts nodes and clients.
  public SSLContext api() {
    return api;
  }

  /// Returns the verifier that recognizes the nodes among the callers of [#api].
  public PeerVerifier apiPeers() {
    return apiPeers;
  }

  /// Returns the context for requests to other nodes.
  public SSLContext link() {
    return link;
  }

  public KnownNodes knownNodes() {
    return knownNodes;
  }

  /// Returns whether this node's certificate is valid for `host`.
  public boolean isValidFor(String host) {
    return CertificateProfile.of(pair.get().chain().getFirst()).covers(host);
  }

  /// Returns the certificate that expires first in the chain that this node presents.
  public X509Certificate firstToExpire() {
    return pair.get().chain().stream().min(BY_EXPIRY).orElseThrow();
  }

  /// Returns the CA in `TLS_CA_FILE` that issued this node's chain, or null if there is none.
  public @Nullable X509Certificate issuer() {
    var issuers = pair.get().chain().stream().map(X509Certificate::getIssuerX500Principal).toList();
    return authorities.get().stream()
        .filter(authority -> issuers.contains(authority.getSubjectX500Principal()))
        .max(BY_EXPIRY)
        .orElse(null);
  }

  /// Returns the CA in `TLS_CLIENT_CA_FILE` that expires first, or null without that file.
  public @Nullable X509Certificate firstClientAuthorityToExpire() {
    return clientAuthorities.get().stream().min(BY_EXPIRY).orElse(null);
  }
}
