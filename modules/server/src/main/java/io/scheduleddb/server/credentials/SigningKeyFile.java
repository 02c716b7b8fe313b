package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Sha256;
import io.scheduleddb.delivery.SigningKey;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Reads the keys that sign calls and tokens from a file that every node has, newest first. Older
/// keys stay in the file as long as receivers may need them.
public final class SigningKeyFile {
  /// The expected file format, for error messages.
  public static final String SHAPE =
      "a file with private keys in PEM, Ed25519 or RSA: openssl genpkey -algorithm ed25519";

  private static final int MIN_RSA_BITS = 2_048;

  private SigningKeyFile() {}

  /// A signing key and the JSON Web Key members of its public key.
  ///
  /// @param rank the key's position in the order that [SigningKeyRotation] determines. The key with
  ///   the lowest rank signs tokens
  public record Pair(SigningKey key, Map<String, String> shown, int rank) {}

  /// Returns the file's current keys, in the file's order.
  ///
  /// @throws IllegalArgumentException if the file has no key or an unsupported key
  public static Supplier<List<Pair>> in(Path file) throws IOException {
    SigningKeyRotation rotation =
        new SigningKeyRotation(Files.getLastModifiedTime(file).toInstant());
    return ReloadedFile.of("SIGNING_KEY_FILE", () -> ranked(read(file), rotation));
  }

  private static List<Pair> ranked(List<Pair> keys, SigningKeyRotation rotation) {
    List<String> order =
        rotation.order(keys.stream().map(pair -> pair.key().id()).toList(), Instant.now());
    return keys.stream()
        .map(pair -> new Pair(pair.key(), pair.shown(), order.indexOf(pair.key().id())))
        .toList();
  }

  private static List<Pair> read(Path file) throws IOException {
    List<PrivateKey> keys = PrivateKeyParser.parseAll(Files.readString(file));
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("no private key");
    }
    return keys.stream().map(SigningKeyFile::pair).toList();
  }

  private static Pair pair(PrivateKey key) {
    try {
      return switch (key) {
        case EdECPrivateKey edwards
            when edwards.getParams().getName().equals(NamedParameterSpec.ED25519.getName()) -> {
          byte[] encoded = publicHalf(edwards).getEncoded();
          // The last 32 bytes, after the algorithm identifier, are the curve point.
          byte[] point = Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length);
          // `whpk` is the same key in the Standard Webhooks format. Adding it is safe, because
          // verifiers ignore unknown JWK members.
          String whpk = "whpk_" + Base64.getEncoder().encodeToString(point);
          yield pair(
              key,
              encoded,
              "EdDSA",
              Map.of("kty", "OKP", "crv", "Ed25519", "x", text(point), "whpk", whpk));
        }
        case RSAPrivateCrtKey rsa when rsa.getModulus().bitLength() >= MIN_RSA_BITS -> {
          PublicKey half =
              KeyFactory.getInstance("RSA")
                  .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
          Map<String, String> numbers =
              Map.of("kty", "RSA", "n", text(rsa.getModulus()), "e", text(rsa.getPublicExponent()));
          yield pair(key, half.getEncoded(), "RS256", numbers);
        }
        default ->
            throw new IllegalArgumentException(
                "the key must be Ed25519, or RSA with at least 2048 bits");
      };
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has RSA and Ed25519", e);
    }
  }

  private static Pair pair(
      PrivateKey key, byte[] encoded, String algorithm, Map<String, String> numbers)
      throws GeneralSecurityException {
    byte[] digest = Sha256.newDigest().digest(encoded);
    String id = text(Arrays.copyOf(digest, 12));
    Map<String, String> shown = new HashMap<>(numbers);
    shown.putAll(Map.of("kid", id, "alg", algorithm, "use", "sig"));
    return new Pair(new SigningKey(id, algorithm, key), Map.copyOf(shown), 0);
  }

  /// Derives the public key. The JDK does that only while generating a key pair, so the generator
  /// is given the private key as its random bytes.
  private static PublicKey publicHalf(EdECPrivateKey key) throws GeneralSecurityException {
    byte[] secret = key.getBytes().orElseThrow();
    KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
    generator.initialize(
        NamedParameterSpec.ED25519,
        new SecureRandom() {
          private static final long serialVersionUID = 1L;

          @Override
          public void nextBytes(byte[] bytes) {
            System.arraycopy(secret, 0, bytes, 0, bytes.length);
          }
        });
    return generator.generateKeyPair().getPublic();
  }

  private static String text(BigInteger number) {
    byte[] bytes = number.toByteArray();
    return text(bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
  }

  private static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
