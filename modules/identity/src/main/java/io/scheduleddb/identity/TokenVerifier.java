package io.scheduleddb.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.MalformedURLException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Verifies tokens with the provider's keys. The keys are refreshed every few minutes, and also
/// when a token names an unknown key, at most twice in 30 seconds. Cached keys stay valid while the
/// provider is down. Thread-safe.
final class TokenVerifier {
  /// How long cached keys are used while the provider is unreachable.
  private static final Duration OUTAGE = Duration.ofHours(12);

  /// Only asymmetric algorithms: with a shared secret, any verifier could also forge tokens.
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Stream.concat(JWSAlgorithm.Family.RSA.stream(), JWSAlgorithm.Family.EC.stream())
          .filter(algorithm -> !algorithm.equals(JWSAlgorithm.ES256K))
          .collect(Collectors.toUnmodifiableSet());

  private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

  TokenVerifier(OidcOptions options, URI keys, ProviderClient client) {
    processor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null));
    processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys(keys, client)));
    // The default verifier tolerates one minute of clock skew.
    processor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            options.audiences(),
            new JWTClaimsSet.Builder().issuer(options.issuer()).build(),
            Set.of("sub", "exp"),
            null));
  }

  private static JWKSource<SecurityContext> keys(URI address, ProviderClient client) {
    try {
      return JWKSourceBuilder.create(address.toURL(), client)
          .retrying(true)
          .outageTolerant(OUTAGE.toMillis())
          .build();
    } catch (MalformedURLException | IllegalArgumentException e) {
      throw ProviderClient.unavailable(address, "its jwks_uri is not a valid URL");
    }
  }

  /// Verifies a token and returns its claims.
  ///
  /// @throws InvalidTokenException if the token is invalid
  /// @throws KeySourceException if the provider's keys cannot be fetched
  JWTClaimsSet verify(String token) throws InvalidTokenException, KeySourceException {
    try {
      return processor.process(token, null);
    } catch (KeySourceException e) {
      throw e;
    } catch (BadJOSEException | JOSEException | ParseException e) {
      throw new InvalidTokenException(e);
    }
  }
}
