package io.scheduleddb.server.credentials;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Parses PEM private keys in PKCS #8, or in the older RSA (PKCS #1) and elliptic curve (SEC 1)
/// formats that OpenSSL and cert-manager still write by default. The JDK reads only PKCS #8, so a
/// key in an older format is first wrapped in a PKCS #8 structure.
final class PrivateKeyParser {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([^-]*)-----END \\1-----");

  private static final String RSA = "300d06092a864886f70d0101010500";

  /// The SEC 1 object identifiers of the curves that TLS supports.
  private static final List<String> CURVES =
      List.of("06082a8648ce3d030107", "06052b81040022", "06052b81040023");

  private static final String EC_PUBLIC_KEY = "06072a8648ce3d0201";

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");

  private PrivateKeyParser() {}

  /// @throws IllegalArgumentException if the text has no readable key
  static PrivateKey parse(String pem) {
    List<PrivateKey> keys = parseAll(pem);
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("no unencrypted private key in PEM");
    }
    return keys.getFirst();
  }

  /// Returns all keys in the text, in order.
  static List<PrivateKey> parseAll(String pem) {
    return PEM.matcher(pem).results().map(PrivateKeyParser::parse).toList();
  }

  private static PrivateKey parse(MatchResult key) {
    byte[] der = Base64.getMimeDecoder().decode(key.group(2));
    return switch (key.group(1)) {
      case "RSA PRIVATE KEY" -> key(wrapped(HexFormat.of().parseHex(RSA), der));
      case "EC PRIVATE KEY" -> key(wrapped(curve(der), der));
      default -> key(der);
    };
  }

  private static PrivateKey key(byte[] pkcs8) {
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException e) {
        // Try the next algorithm.
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every JDK has " + algorithm, e);
      }
    }
    throw new IllegalArgumentException("the private key's algorithm must be one of " + ALGORITHMS);
  }

  /// Returns the algorithm identifier for the key's curve.
  private static byte[] curve(byte[] sec1) {
    String hex = HexFormat.of().formatHex(sec1);
    for (String curve : CURVES) {
      if (hex.contains(curve)) {
        byte[] both = HexFormat.of().parseHex(EC_PUBLIC_KEY + curve);
        return element(0x30, both);
      }
    }
    throw new IllegalArgumentException("the private key's curve must be P-256, P-384 or P-521");
  }

  /// Wraps a key in the `PrivateKeyInfo` structure of RFC 5208: version 0, algorithm, key.
  private static byte[] wrapped(byte[] algorithm, byte[] key) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(new byte[] {2, 1, 0});
    all.writeBytes(algorithm);
    all.writeBytes(element(4, key));
    return element(0x30, all.toByteArray());
  }

  private static byte[] element(int tag, byte[] content) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(tag);
    if (content.length >= 0x80) {
      all.write(0x82);
      all.write(content.length >> 8);
    }
    all.write(content.length);
    all.writeBytes(content);
    return all.toByteArray();
  }
}
