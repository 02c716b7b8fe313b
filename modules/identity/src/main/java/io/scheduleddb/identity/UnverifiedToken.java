package io.scheduleddb.identity;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/// A token whose signature hasn't been verified yet. Its claims are checked before the signature,
/// so that a token that is expired or meant for someone else causes no request to the issuer.
record UnverifiedToken(SignedJWT jwt, JWTClaimsSet claims) {
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  /// ID tokens and access tokens (RFC 9068), each with or without the prefix `application/`.
  private static final Set<String> TYPES =
      Set.of("jwt", "at+jwt", "application/jwt", "application/at+jwt");

  /// @throws InvalidTokenException if `text` isn't a signed JWT
  static UnverifiedToken parse(String text) throws InvalidTokenException {
    try {
      SignedJWT jwt = SignedJWT.parse(text);
      return new UnverifiedToken(jwt, jwt.getJWTClaimsSet());
    } catch (ParseException | RuntimeException e) {
      // Nimbus throws unchecked exceptions for some malformed headers.
      throw new InvalidTokenException(
          "it is not a signed JWT: " + Claims.printable(String.valueOf(e.getMessage())));
    }
  }

  /// Returns whether the token names `issuer`. According to Google's documentation, its tokens may
  /// omit `https://` from the issuer.
  boolean isFrom(String issuer) {
    return issuer.equals(claims.getIssuer())
        || (issuer.equals("https://accounts.google.com")
            && "accounts.google.com".equals(claims.getIssuer()));
  }

  /// Returns the audiences. Cognito's access tokens have none, and name their client instead.
  List<String> audiences() {
    List<String> named = claims.getAudience().stream().filter(Objects::nonNull).toList();
    return named.isEmpty() ? Claims.texts(claims, "client_id") : named;
  }

  /// Returns the name of the claim that [#audiences] reads.
  String audienceClaim() {
    return claims.getAudience().isEmpty() && !audiences().isEmpty() ? "client_id" : "aud";
  }

  /// Checks everything that doesn't depend on the issuer.
  ///
  /// @throws InvalidTokenException if the type, subject or validity period is unacceptable
  void check(Instant now) throws InvalidTokenException {
    JOSEObjectType type = jwt.getHeader().getType();
    if (type != null && !TYPES.contains(type.getType().toLowerCase(Locale.ROOT))) {
      throw new InvalidTokenException(
          "its type (typ) is %s; expected JWT or at+jwt".formatted(Claims.quoted(type.getType())));
    }
    if (claims.getSubject() == null) {
      throw new InvalidTokenException("it has no subject (sub)");
    }
    if (claims.getExpirationTime() == null) {
      throw new InvalidTokenException("it has no expiry (exp)");
    }
    Instant expiry = claims.getExpirationTime().toInstant();
    Instant shown = now.truncatedTo(ChronoUnit.SECONDS);
    if (!expiry.isAfter(now.minus(MAX_CLOCK_SKEW))) {
      throw new InvalidTokenException(
          "it expired at " + expiry + " (exp); this node's time is " + shown);
    }
    Instant start = claims.getNotBeforeTime() == null ? now : claims.getNotBeforeTime().toInstant();
    if (start.isAfter(now.plus(MAX_CLOCK_SKEW))) {
      throw new InvalidTokenException(
          "it isn't valid before " + start + " (nbf); this node's time is " + shown);
    }
  }
}
