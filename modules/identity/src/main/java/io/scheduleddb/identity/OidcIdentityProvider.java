package io.scheduleddb.identity;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.SignInClient;
import java.net.URI;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Authenticates users and programs with OpenID Connect. Issuers are contacted only when their keys
/// are needed, so a node can start while they are down.
public final class OidcIdentityProvider implements IdentityProvider {
  private final TrustedIssuers issuers;
  private final @Nullable BrowserSignIn signIn;

  public OidcIdentityProvider(IdentityOptions options) {
    this(options, InstantSource.system(), System::nanoTime);
  }

  OidcIdentityProvider(IdentityOptions options, InstantSource clock, LongSupplier nanos) {
    issuers = new TrustedIssuers(options, clock, nanos);
    OidcOptions users = options.users();
    signIn =
        users == null
            ? null
            : new BrowserSignIn(users, issuers.cache(KeyLocation.discovered(users.issuer())));
  }

  /// Fetches the issuers' keys in the background, so that a wrong setting is logged at startup.
  public void prefetch() {
    issuers.prefetch();
  }

  @Override
  public @Nullable SignInClient signInClient() {
    if (signIn == null || isKnownToLackSignIn(signIn.provider().peek())) {
      return null;
    }
    OidcOptions options = signIn.options();
    Supplier<String> cliSecret = options.cli().secret();
    return new SignInClient(
        options.issuer(),
        options.dashboard().id(),
        options.scopes(),
        options.cli().id(),
        cliSecret == null ? null : cliSecret.get());
  }

  private static boolean isKnownToLackSignIn(IssuerCache.@Nullable Documents known) {
    return known != null && known.metadata() != null && known.metadata().token() == null;
  }

  @Override
  public @Nullable Identity identify(String token) {
    try {
      return issuers.identify(token);
    } catch (InvalidTokenException e) {
      return null;
    }
  }

  @Override
  public String rejectionReason(String token) {
    try {
      var _ = issuers.identify(token);
      return "it is valid now";
    } catch (InvalidTokenException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public SignIn begin(URI redirectUri) {
    return signIn().begin(redirectUri);
  }

  @Override
  public String end(URI redirectUri, String verifier, String state, String code) {
    String token = signIn().end(redirectUri, verifier, state, code);
    try {
      var _ = issuers.identify(token);
      return token;
    } catch (InvalidTokenException e) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED,
          "the identity provider sent a token that isn't valid here: " + e.getMessage());
    }
  }

  private BrowserSignIn signIn() {
    if (signIn == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "no identity provider is configured for users: sign in with an API key");
    }
    return signIn;
  }
}
