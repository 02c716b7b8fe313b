package io.scheduleddb.api.access;

import io.scheduleddb.api.Sha256;
import java.security.SecureRandom;
import java.util.Base64;

/// A PKCE proof key (RFC 7636), which ensures that only the program that started a sign-in can
/// obtain its tokens.
///
/// @param verifier the secret, which is sent with the token request
public record ProofKey(String verifier) {
  private static final int BYTES = 32;

  public static ProofKey random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ProofKey(encoded(bytes));
  }

  /// Returns the hash of the verifier, which is sent with the authorization request.
  public String challenge() {
    return encoded(Sha256.of(verifier));
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
