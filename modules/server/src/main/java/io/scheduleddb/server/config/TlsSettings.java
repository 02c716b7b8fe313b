package io.scheduleddb.server.config;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.server.credentials.NodeTls;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The TLS settings of a node.
///
/// @param clients whether API clients must present a certificate
public record TlsSettings(NodeTls node, AccessMode clients) {
  /// Returns the settings, or null if TLS is off.
  ///
  /// @throws InvalidSettingException if the files are incomplete or don't match
  static @Nullable TlsSettings read(SettingSource settings) {
    Path certificate = settings.file(Setting.TLS_CERT_FILE);
    Path key = settings.file(Setting.TLS_KEY_FILE);
    Path authorities = settings.file(Setting.TLS_CA_FILE);
    AccessMode clients = settings.choice(Setting.TLS_CLIENT_AUTH, AccessMode.OFF, AccessMode.class);
    if (certificate == null && key == null && authorities == null && clients == AccessMode.OFF) {
      return null;
    }
    if (certificate == null || key == null) {
      throw new InvalidSettingException("TLS needs both TLS_CERT_FILE and TLS_KEY_FILE");
    }
    if (clients != AccessMode.OFF && authorities == null) {
      throw new InvalidSettingException(
          "TLS_CLIENT_AUTH needs TLS_CA_FILE to verify client certificates");
    }
    try {
      return new TlsSettings(NodeTls.of(certificate, key, authorities), clients);
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException(
          "TLS_CERT_FILE, TLS_KEY_FILE or TLS_CA_FILE can't be used: " + e.getMessage());
    }
  }
}
