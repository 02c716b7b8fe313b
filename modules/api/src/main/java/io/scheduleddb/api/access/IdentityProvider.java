package io.scheduleddb.api.access;

import io.scheduleddb.api.ProblemException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// Authenticates users and services using tokens from external identity providers. If an operation
/// needs the provider and can't reach it, the operation fails as unavailable. Thread-safe.
public interface IdentityProvider {
  /// Returns the settings for signing users in, or null if sign-in is disabled and only programs
  /// can use tokens. Never contacts the provider.
  @Nullable SignInClient signInClient();

  /// Returns whether `text` looks like a JWT, from any provider.
  static boolean isToken(String text) {
    return text.startsWith("ey") && text.indexOf('.') != text.lastIndexOf('.');
  }

  /// Returns the identity that `token` authenticates, or null if it is invalid.
  @Nullable Identity identify(String token);

  /// Returns the reason why `token` is invalid.
  String rejectionReason(String token);

  /// Starts a browser sign-in.
  ///
  /// @param redirectUri where the provider redirects the browser after the sign-in
  SignIn begin(URI redirectUri);

  /// Completes a browser sign-in and returns the user's token.
  ///
  /// @param redirectUri the URI that was passed to [#begin]
  /// @param memory the [SignIn#memory] that the browser kept
  /// @param state the `state` parameter of the provider's redirect
  /// @param code the authorization code to exchange for the token
  /// @throws ProblemException if a different browser started the sign-in, or the provider rejects
  ///   it
  String end(URI redirectUri, String memory, String state, String code);

  /// A sign-in in progress.
  ///
  /// @param page the provider's page to send the browser to
  /// @param memory a secret that the browser must keep until it is redirected back
  record SignIn(URI page, String memory) {}
}
