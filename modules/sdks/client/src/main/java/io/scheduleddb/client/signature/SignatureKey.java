package io.scheduleddb.client.signature;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A key that verifies signatures: a shared secret or a public key. */
public sealed interface SignatureKey {
  String SECRET_PREFIX = "whsec_";
  String PUBLIC_PREFIX = "whpk_";

  /** Returns the prefix of this key's signatures. */
  String version();

  /** Returns whether this key produced the signature over {@code head} and {@code body}. */
  boolean hasSigned(String signature, String head, byte[] body);

  static SignatureKey of(String text) {
    try {
      if (text.startsWith(PUBLIC_PREFIX)) {
        return ed25519(Base64.getDecoder().decode(text.substring(PUBLIC_PREFIX.length())));
      }
      // The key is never quoted in an error message, because it may be a valid secret for another
      // service.
      String bare = text.startsWith(SECRET_PREFIX) ? text.substring(SECRET_PREFIX.length()) : text;
      byte[] secret = Base64.getDecoder().decode(bare.strip());
      if (secret.length > 0) {
        return new Secret(new SecretKeySpec(secret, Secret.ALGORITHM));
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "invalid verification key: expected whsec_ or whpk_ followed by base64");
  }

  /** Returns the public key with these 32 bytes. */
  static SignatureKey ed25519(byte[] point) {
    try {
      byte[] encoded = new byte[Ed25519Key.HEAD.length + point.length];
      System.arraycopy(Ed25519Key.HEAD, 0, encoded, 0, Ed25519Key.HEAD.length);
      System.arraycopy(point, 0, encoded, Ed25519Key.HEAD.length, point.length);
      return new Ed25519Key(
          KeyFactory.getInstance(Ed25519Key.ALGORITHM)
              .generatePublic(new X509EncodedKeySpec(encoded)));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("invalid Ed25519 public key", e);
    }
  }

  /** A shared HMAC secret. */
  record Secret(SecretKeySpec key) implements SignatureKey {
    private static final String ALGORITHM = "HmacSHA256";

    @Override
    public String version() {
      return "v1,";
    }

    @Override
    public boolean hasSigned(String signature, String head, byte[] body) {
      try {
        Mac mac = Mac.getInstance(ALGORITHM);
        mac.init(key);
        mac.update(head.getBytes(StandardCharsets.UTF_8));
        String expected = version() + Base64.getEncoder().encodeToString(mac.doFinal(body));
        return MessageDigest.isEqual(
            expected.getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("no " + ALGORITHM + " in this runtime", e);
      }
    }

    @Override
    public String toString() {
      return SECRET_PREFIX + "…";
    }
  }

  /** An Ed25519 public key. */
  record Ed25519Key(PublicKey key) implements SignatureKey {
    private static final String ALGORITHM = "Ed25519";

    /** The X.509 prefix of a 32-byte key (RFC 8410). */
    private static final byte[] HEAD = HexFormat.of().parseHex("302a300506032b6570032100");

    @Override
    public String version() {
      return "v1a,";
    }

    @Override
    public boolean hasSigned(String signature, String head, byte[] body) {
      if (!signature.startsWith(version())) {
        return false;
      }
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      content.writeBytes(head.getBytes(StandardCharsets.UTF_8));
      content.writeBytes(body);
      try {
        Signature verification = Signature.getInstance(ALGORITHM);
        verification.initVerify(key);
        verification.update(content.toByteArray());
        return verification.verify(
            Base64.getDecoder().decode(signature.substring(version().length())));
      } catch (GeneralSecurityException | IllegalArgumentException e) {
        // The signature is malformed.
        return false;
      }
    }
  }
}
