package io.scheduleddb.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import io.scheduleddb.api.ProblemException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/// Verifies the signatures of tokens.
final class TokenVerifier {
  /// Only asymmetric algorithms: with a shared secret, any verifier could also forge tokens.
  private static final List<String> ALGORITHMS =
      List.of(
          "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA",
          "Ed25519");

  /// The fixed bytes that precede an Ed25519 public key in its X.509 encoding (RFC 8410, section
  /// 4).
  private static final String ED25519_PREFIX = "302a300506032b6570032100";

  private TokenVerifier() {}

  /// Verifies that a key of the issuer signed the token.
  ///
  /// @throws InvalidTokenException if none did
  /// @throws ProblemException if the issuer's keys are needed and can't be fetched
  static void verify(SignedJWT token, IssuerCache issuer) throws InvalidTokenException {
    JWSHeader header = token.getHeader();
    JWSAlgorithm algorithm = header.getAlgorithm();
    if (!ALGORITHMS.contains(algorithm.getName())) {
      throw new InvalidTokenException(
          "its algorithm (alg) is %s; expected one of %s"
              .formatted(Claims.quoted(algorithm.getName()), String.join(", ", ALGORITHMS)));
    }
    JWKSelector selector = new JWKSelector(JWKMatcher.forJWSHeader(header));
    JWKSet keys = issuer.get().keys();
    if (selector.select(keys).isEmpty()) {
      keys = issuer.refreshed().keys();
    }
    List<JWK> candidates = selector.select(keys);
    if (candidates.isEmpty()) {
      List<String> known =
          keys.getKeys().stream().map(JWK::getKeyID).filter(Objects::nonNull).toList();
      throw new InvalidTokenException(
          "its key (kid) is %s with the algorithm %s, but the issuer's keys are %s"
              .formatted(
                  header.getKeyID() == null ? "missing" : Claims.quoted(header.getKeyID()),
                  algorithm,
                  Claims.quoted(known)));
    }
    if (candidates.stream().noneMatch(key -> isSignedBy(token, key))) {
      throw new InvalidTokenException("its signature doesn't match the issuer's key");
    }
  }

  private static boolean isSignedBy(SignedJWT token, JWK key) {
    try {
      return switch (key) {
        case RSAKey rsa -> token.verify(new RSASSAVerifier(rsa));
        case ECKey ec -> token.verify(new ECDSAVerifier(ec));
        case OctetKeyPair pair -> isSignedByEd25519(token, pair);
        default -> false;
      };
    } catch (JOSEException | GeneralSecurityException e) {
      return false;
    }
  }

  /// Uses the JDK, because Nimbus needs another library for this algorithm.
  private static boolean isSignedByEd25519(SignedJWT token, OctetKeyPair key)
      throws GeneralSecurityException {
    if (!Curve.Ed25519.equals(key.getCurve()) || token.getHeader().getCriticalParams() != null) {
      return false;
    }
    HexFormat hex = HexFormat.of();
    byte[] encoded = hex.parseHex(ED25519_PREFIX + hex.formatHex(key.getDecodedX()));
    Signature signature = Signature.getInstance("Ed25519");
    signature.initVerify(
        KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded)));
    signature.update(token.getSigningInput());
    return signature.verify(token.getSignature().decode());
  }
}
