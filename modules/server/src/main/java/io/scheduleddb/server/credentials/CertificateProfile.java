package io.scheduleddb.server.credentials;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The hosts and usages for which a certificate was issued, as the JDK's TLS interprets them.
///
/// @param names the DNS names and IP addresses, normalized by [HostNames]
/// @param server whether a TLS server may use the certificate
/// @param client whether a TLS client may use it
record CertificateProfile(List<String> names, boolean server, boolean client) {
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  /// The types of alternative names (RFC 5280, 4.2.1.6).
  private static final Integer DNS_NAME = 2;

  private static final Integer IP_ADDRESS = 7;

  private static final Pattern COMMON_NAME =
      Pattern.compile("(?:^|(?<!\\\\)[,+])CN=([\\w*.-]+)(?:$|[,+])");

  static CertificateProfile of(X509Certificate certificate) {
    try {
      List<String> listed = certificate.getExtendedKeyUsage();
      Set<String> usages = listed == null ? Set.of(ANY_USAGE) : Set.copyOf(listed);
      boolean any = usages.contains(ANY_USAGE);
      boolean[] keyUsage = certificate.getKeyUsage();
      boolean signs = keyUsage == null || keyUsage[0];
      return new CertificateProfile(
          names(certificate),
          any || usages.contains(SERVER_AUTH),
          signs && (any || usages.contains(CLIENT_AUTH)));
    } catch (CertificateParsingException e) {
      return new CertificateProfile(List.of(), false, false);
    }
  }

  /// The common name counts only if the certificate has no DNS name.
  private static List<String> names(X509Certificate certificate)
      throws CertificateParsingException {
    List<String> names = alternativeNames(certificate, DNS_NAME);
    Matcher common = COMMON_NAME.matcher(certificate.getSubjectX500Principal().getName());
    if (names.isEmpty() && common.find() && !HostNames.isIpAddress(common.group(1))) {
      names.add(HostNames.of(common.group(1)));
    }
    names.addAll(alternativeNames(certificate, IP_ADDRESS));
    return names.stream().filter(name -> !name.equals("*")).toList();
  }

  private static List<String> alternativeNames(X509Certificate certificate, Integer type)
      throws CertificateParsingException {
    List<String> names = new ArrayList<>();
    Collection<List<?>> all = certificate.getSubjectAlternativeNames();
    for (List<?> name : all == null ? List.<List<?>>of() : all) {
      if (type.equals(name.getFirst())) {
        names.add(HostNames.of(String.valueOf(name.get(1))));
      }
    }
    return names;
  }

  /// Returns whether the certificate is valid for the host of `address`, which may have a port.
  boolean covers(String address) {
    String host = HostNames.of(address);
    return names.stream().anyMatch(name -> HostNames.matches(name, host));
  }

  /// Returns whether the certificate has a name from `TLS_PEER_NAMES`, where `*` matches any name.
  boolean hasNameIn(List<String> patterns) {
    return patterns.stream()
        .anyMatch(pattern ->
            pattern.equals("*")
                || covers(pattern)
                || names.stream().anyMatch(name -> HostNames.matches(pattern, name)));
  }
}
