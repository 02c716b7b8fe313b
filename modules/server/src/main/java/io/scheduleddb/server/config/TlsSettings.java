package io.scheduleddb.server.config;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.server.credentials.NodeTls;
import io.scheduleddb.server.credentials.TlsFiles;
import io.scheduleddb.web.CertificateRole;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The TLS settings of a node.
///
/// @param clients whether API clients must present a certificate
/// @param peerNames the names that identify a node's certificate; empty to use the known nodes
public record TlsSettings(NodeTls node, AccessMode clients, List<String> peerNames) {
  /// Returns the settings, or null if TLS is off.
  ///
  /// @param host the host at which the other nodes reach this one
  /// @throws InvalidSettingException if the files are incomplete or don't match
  static @Nullable TlsSettings read(
      SettingSource settings, String host, Configuration.Cluster cluster) {
    Path certificate = settings.file(Setting.TLS_CERT_FILE);
    Path key = settings.file(Setting.TLS_KEY_FILE);
    Path authorities = settings.file(Setting.TLS_CA_FILE);
    Path clientAuthorities = settings.file(Setting.TLS_CLIENT_CA_FILE);
    AccessMode clients = settings.choice(Setting.TLS_CLIENT_AUTH, AccessMode.OFF, AccessMode.class);
    List<String> peerNames = HostList.read(settings, Setting.TLS_PEER_NAMES);
    if (authorities == null
        && (clients != AccessMode.OFF || clientAuthorities != null || !peerNames.isEmpty())) {
      throw new InvalidSettingException(
          "TLS_CLIENT_AUTH, TLS_CLIENT_CA_FILE and TLS_PEER_NAMES need TLS_CA_FILE, with the CA of"
              + " the nodes' certificates");
    }
    if (certificate == null) {
      if (key == null && authorities == null) {
        return null;
      }
      throw new InvalidSettingException("TLS needs both TLS_CERT_FILE and TLS_KEY_FILE");
    }
    TlsFiles files =
        new TlsFiles(certificate, key == null ? certificate : key, authorities, clientAuthorities);
    boolean hasPeers = cluster.expect() > 1 || !cluster.discovery().name().equals("none");
    NodeTls.Place place = new NodeTls.Place(host, cluster.name(), hasPeers, peerNames);
    try {
      return new TlsSettings(new NodeTls(files, place, InstantSource.system()), clients, peerNames);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(String.valueOf(e.getMessage()));
    }
  }

  /// Validates the node's certificate and returns warnings about it. Only a starting node does
  /// this, so that commands such as `restore` work with an expired certificate.
  ///
  /// @throws InvalidSettingException if the certificate can't work
  public List<String> validate() {
    try {
      return node.validate();
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException("TLS_CERT_FILE can't be used: " + e.getMessage());
    }
  }

  /// Returns the certificate for `role` whose expiry is reported in the metrics, or null if there
  /// is none.
  @Nullable X509Certificate certificate(CertificateRole role) {
    return switch (role) {
      case NODE -> node.firstToExpire();
      case CA -> node.issuer();
      case CLIENT_CA -> node.firstClientAuthorityToExpire();
    };
  }
}
