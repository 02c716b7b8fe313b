package io.scheduleddb.delivery;

import io.scheduleddb.api.secret.SigningSecretText;
import java.security.GeneralSecurityException;
import java.security.Signature;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Computes HMACs and digital signatures.
final class Signatures {
  private static final String HMAC = "HmacSHA256";

  private Signatures() {}

  /// @param secret base64, with or without `whsec_`
  static byte[] hmac(String secret, byte[] content) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(SigningSecretText.key(secret), HMAC));
      return mac.doFinal(content);
    } catch (IllegalArgumentException e) {
      throw new MalformedTargetException("the secret that signs the call isn't base64");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }

  static byte[] sign(SigningKey key, byte[] content) {
    try {
      Signature signature =
          Signature.getInstance(
              key.algorithm().equals(SigningKey.ED25519) ? "Ed25519" : "SHA256withRSA");
      signature.initSign(key.key());
      signature.update(content);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("can't sign with " + key, e);
    }
  }
}
