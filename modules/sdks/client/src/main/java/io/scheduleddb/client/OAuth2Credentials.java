package io.scheduleddb.client;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The OAuth 2.0 client credentials that the server uses to get an access token for a receiver.
 *
 * <pre>{@code
 * NewJob job = NewJob.in(Duration.ofHours(1)).webhookUrl("https://billing.example.com/run");
 * job.oauth2(
 *     OAuth2Credentials.of("https://id.example.com/oauth2/token", "scheduler", "billing-client")
 *         .scope("invoices.write"));
 * }</pre>
 *
 * <p>This class is immutable: each setter returns a copy.
 */
public final class OAuth2Credentials {
  private final Map<String, Object> fields;

  private OAuth2Credentials(Map<String, Object> fields) {
    this.fields = fields;
  }

  /**
   * Creates credentials that are sent with HTTP Basic authentication.
   *
   * @param tokenUrl the URL of the provider's token endpoint
   * @param clientId the client ID at the provider
   * @param secretName the name of the stored secret that holds the client secret, not its value
   */
  public static OAuth2Credentials of(String tokenUrl, String clientId, String secretName) {
    return new OAuth2Credentials(Map.of())
        .with("token_url", tokenUrl)
        .with("client_id", clientId)
        .with("client_secret", "{secret:" + secretName + "}");
  }

  /** Requests these scopes. */
  public OAuth2Credentials scope(String... scopes) {
    return with("scope", String.join(" ", scopes));
  }

  /** Sends the {@code audience} parameter, which Auth0 requires. */
  public OAuth2Credentials audience(String audience) {
    return with("audience", audience);
  }

  /** Sends the {@code resource} parameter of RFC 8707. */
  public OAuth2Credentials resource(String resource) {
    return with("resource", resource);
  }

  /** Sends the client ID and secret in the request body instead of the header. */
  public OAuth2Credentials sentInBody() {
    return with("client_auth", "post");
  }

  OAuth2Credentials with(String name, String value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(name, value);
    return new OAuth2Credentials(more);
  }

  Map<String, Object> fields() {
    return new LinkedHashMap<>(fields);
  }
}
