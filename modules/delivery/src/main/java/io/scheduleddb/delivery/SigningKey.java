package io.scheduleddb.delivery;

import java.security.PrivateKey;

/// A private key of the cluster, whose public key is published to receivers.
///
/// @param id the key ID in the published key set
/// @param algorithm the JWS algorithm: `EdDSA` for Ed25519, or `RS256`
public record SigningKey(String id, String algorithm, PrivateKey key) {
  static final String ED25519 = "EdDSA";

  /// Omits the key material.
  @Override
  public String toString() {
    return algorithm + " " + id;
  }
}
