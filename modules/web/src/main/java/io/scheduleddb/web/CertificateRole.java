package io.scheduleddb.web;

/// The certificates whose validity periods are exported as metrics.
public enum CertificateRole {
  /// The node's own certificate.
  NODE,
  /// The CA that issued the node's certificate.
  CA,
  /// The CA of clients' certificates.
  CLIENT_CA
}
