package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the reasons why clients or other nodes would reject a node's own certificate.
///
/// @param cluster null unless the node has peers
record CertificateRules(@Nullable Cluster cluster) {

  /// What the other nodes expect of this node's certificate.
  ///
  /// @param host the host at which they reach this node
  /// @param authorities the file with the CAs for mutual TLS, or null without mutual TLS
  /// @param peerNames the entries of `TLS_PEER_NAMES`
  record Cluster(String host, @Nullable Path authorities, List<String> peerNames) {}

  enum Defect {
    OUTSIDE_VALIDITY,
    NOT_FOR_SERVERS,
    NOT_FOR_CLIENTS,
    EXPIRED_ISSUER,
    UNTRUSTED,
    WRONG_HOST,
    NOT_A_PEER_NAME;

    /// Returns whether this defect makes every peer reject the certificate. A peer may tolerate the
    /// other defects, depending on that peer's files and settings.
    boolean isFatal() {
      return this == OUTSIDE_VALIDITY || this == NOT_FOR_SERVERS || this == NOT_FOR_CLIENTS;
    }
  }

  /// Returns the defects, each with a phrase that completes a sentence that starts with "the
  /// certificate".
  Map<Defect, String> defects(List<X509Certificate> chain, Instant now) throws IOException {
    Map<Defect, String> defects = validity(chain, now);
    CertificateProfile profile = CertificateProfile.of(chain.getFirst());
    if (!profile.server()) {
      defects.put(Defect.NOT_FOR_SERVERS, "lacks the extended key usage serverAuth");
    }
    if (cluster == null) {
      return defects;
    }
    if (!profile.covers(cluster.host)) {
      defects.put(
          Defect.WRONG_HOST,
          "is for %s, not for RAFT_ADVERTISE_HOST %s".formatted(profile.names(), cluster.host));
    }
    if (!cluster.peerNames.isEmpty() && !profile.hasNameIn(cluster.peerNames)) {
      defects.put(
          Defect.NOT_A_PEER_NAME,
          "is for %s, none of which is in TLS_PEER_NAMES".formatted(profile.names()));
    }
    if (cluster.authorities != null && !profile.client()) {
      defects.put(
          Defect.NOT_FOR_CLIENTS,
          "lacks the extended key usage clientAuth or the key usage digitalSignature, which nodes"
              + " need to connect to each other");
    } else if (cluster.authorities != null && !isTrusted(chain, cluster.authorities)) {
      defects.put(
          Defect.UNTRUSTED,
          "can't be verified with the CAs in TLS_CA_FILE; an intermediate certificate may be missing");
    }
    return defects;
  }

  /// Returns the defects that concern validity periods.
  static Map<Defect, String> validity(List<X509Certificate> chain, Instant now) {
    Map<Defect, String> defects = new EnumMap<>(Defect.class);
    Instant start = chain.getFirst().getNotBefore().toInstant();
    if (now.isAfter(expiry(chain.getFirst()))) {
      defects.put(Defect.OUTSIDE_VALIDITY, "expired at " + expiry(chain.getFirst()));
    } else if (now.isBefore(start)) {
      defects.put(Defect.OUTSIDE_VALIDITY, "isn't valid before " + start);
    }
    for (X509Certificate issuer : chain.subList(1, chain.size())) {
      if (now.isAfter(expiry(issuer))) {
        defects.put(
            Defect.EXPIRED_ISSUER,
            "has the issuer %s, which expired at %s"
                .formatted(issuer.getSubjectX500Principal(), expiry(issuer)));
      }
    }
    return defects;
  }

  static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  /// Reads the CAs again, because they may have been renewed together with the certificate.
  private static boolean isTrusted(List<X509Certificate> chain, Path authorities)
      throws IOException {
    try {
      TrustedAuthorities.of(CertificateFile.read(authorities))
          .checkClientTrusted(chain.toArray(new X509Certificate[0]), "UNKNOWN");
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }
}
