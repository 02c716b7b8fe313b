package io.scheduleddb.identity;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jwt.JWTClaimsSet;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.KeyBinding;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An OpenID Connect identity provider. It is contacted only when the first token arrives, so a
/// node can start while it is down.
public final class OidcIdentityProvider implements IdentityProvider {
  private final OidcOptions options;
  private final ProviderClient client;
  private final BrowserSignIn signIn;
  private volatile @Nullable Discovered discovered;
  private volatile @Nullable Failure lastFailure;

  /// The result of a successful discovery.
  private record Discovered(ProviderMetadata metadata, TokenVerifier verifier) {}

  /// The last failed discovery.
  private record Failure(ProblemException why, long since) {}

  /// The delay in nanoseconds before a failed discovery is retried.
  private static final long RETRY_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

  public OidcIdentityProvider(OidcOptions options) {
    this.options = options;
    this.client = new ProviderClient(options.tls());
    this.signIn = new BrowserSignIn(options, client, () -> discovered().metadata());
  }

  private Discovered discovered() {
    Discovered now = discovered;
    if (now != null) {
      return now;
    }
    Failure before = lastFailure;
    if (before != null && System.nanoTime() - before.since < RETRY_DELAY_NANOS) {
      throw before.why;
    }
    try {
      ProviderMetadata metadata = ProviderMetadata.discover(client, options.issuer());
      now = new Discovered(metadata, new TokenVerifier(options, metadata.keys(), client));
      discovered = now;
      return now;
    } catch (ProblemException e) {
      lastFailure = new Failure(e, System.nanoTime());
      throw e;
    }
  }

  @Override
  public String issuer() {
    return options.issuer();
  }

  @Override
  public String clientId() {
    return options.clientId();
  }

  @Override
  public @Nullable Identity identify(String token) {
    try {
      JWTClaimsSet claims = verify(token);
      Role role = options.roles().get().of(Claims.texts(claims, options.rolesClaim()));
      return role == null
          ? new Identity(Claims.name(claims), Set.of(), KeyBinding.NONE)
          : new Identity(Claims.name(claims), role.scopes(), role.binding());
    } catch (InvalidTokenException e) {
      return null;
    }
  }

  @Override
  public String rejectionReason(String token) {
    try {
      var _ = verify(token);
      return "it is valid now";
    } catch (InvalidTokenException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private JWTClaimsSet verify(String token) throws InvalidTokenException {
    try {
      return discovered().verifier().verify(token);
    } catch (KeySourceException e) {
      throw ProviderClient.unavailable(
          URI.create(options.issuer()), String.valueOf(e.getMessage()));
    }
  }

  @Override
  public SignIn begin(URI redirectUri) {
    return signIn.begin(redirectUri);
  }

  @Override
  public String end(URI redirectUri, String verifier, String state, String code) {
    String token = signIn.end(redirectUri, verifier, state, code);
    if (identify(token) == null) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED,
          "the identity provider sent a token that isn't valid here: " + rejectionReason(token));
    }
    return token;
  }
}
