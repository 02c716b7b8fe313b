package io.scheduleddb.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the dashboard and the CLI need to know to sign a user in. All of it is public.
///
/// @param issuer the issuer URL that the provider puts in its tokens
/// @param clientId the dashboard's client ID at the provider
/// @param scopes the OAuth scopes to request
/// @param cliClientId the CLI's client ID, which may be the same as the dashboard's
/// @param cliClientSecret null unless the provider requires a secret even from programs that run on
///   users' machines, as Google does
public record SignInClient(
    String issuer,
    String clientId,
    List<String> scopes,
    String cliClientId,
    @Nullable String cliClientSecret) {
  public SignInClient {
    scopes = List.copyOf(scopes);
  }
}
