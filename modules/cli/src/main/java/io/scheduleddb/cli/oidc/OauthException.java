package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.CliException;

/// An error response from an identity provider (RFC 6749, section 5.2).
final class OauthException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String code;

  /// @param code the error code, such as `invalid_grant`
  /// @param description the human-readable description; may be empty
  OauthException(String code, String description) {
    super(description.isEmpty() ? code : description, null, false, false);
    this.code = code;
  }

  String code() {
    return code;
  }

  /// Converts this error to a message that includes advice for the user.
  CliException explained(OidcClient client) {
    String advice =
        switch (code) {
          case "unauthorized_client", "unsupported_grant_type", "invalid_client" ->
              ". \"%s\" (OIDC_CLI_CLIENT_ID) must be a public client with the device authorization grant enabled"
                  .formatted(client.clientId());
          case "invalid_scope" -> ". The server's OIDC_SCOPES are \"%s\"".formatted(client.scope());
          default -> "";
        };
    String message = String.valueOf(getMessage()).replaceFirst("\\.+$", "");
    return new CliException(
        CliException.REFUSED,
        "%s rejected the request: %s%s".formatted(client.issuer(), message, advice));
  }
}
