package io.scheduleddb.delivery;

import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Computes HMACs and digital signatures.
final class Signatures {
  private static final String HMAC = "HmacSHA256";

  /// The prefix of a Standard Webhooks secret.
  private static final String PREFIX = "whsec_";

  private Signatures() {}

  /// @param secret base64, with or without `whsec_`
  static byte[] hmac(String secret, byte[] content) {
    String text = secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : secret;
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(text), HMAC));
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
