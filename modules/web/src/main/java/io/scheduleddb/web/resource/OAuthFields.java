package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.OAuthClient.Authentication;
import io.scheduleddb.api.secret.SecretText;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.Map;
import java.util.Set;

/// Parses and writes `oauth2`, the client credentials of a job or queue.
public final class OAuthFields {
  private static final int MAX_LENGTH = 1024;

  private static final Map<String, Authentication> METHODS =
      Map.of("basic", Authentication.BASIC, "post", Authentication.POST);

  private static final ObjectReader<OAuthFields> READER =
      new ObjectReader<>(
          Map.of(
              "token_url", field(OAuthFields::url, (f, v) -> f.tokenUrl = v),
              "client_id", field(OAuthFields::text, (f, v) -> f.clientId = v),
              "client_secret", field(OAuthFields::secret, (f, v) -> f.clientSecret = v),
              "client_auth", field(in -> Scalars.choice(in, METHODS), (f, v) -> f.method = v),
              "scope", field(OAuthFields::text, (f, v) -> f.scope = v),
              "audience", field(OAuthFields::text, (f, v) -> f.audience = v),
              "resource", field(OAuthFields::text, (f, v) -> f.resource = v),
              "origin", field(OAuthFields::origin, (f, v) -> f.origin = v)),
          Set.of());

  private String tokenUrl = "";
  private String clientId = "";
  private String clientSecret = "";
  private Authentication method = Authentication.BASIC;
  private String scope = "";
  private String audience = "";
  private String resource = "";
  private String origin = "";

  private OAuthFields() {}

  /// @param ofQueue whether the settings belong to a queue, which must name the receivers' origin
  public static OAuthClient read(JsonInput in, boolean ofQueue) {
    Scalars.expect(in, Event.START_OBJECT, "an object with token_url, client_id and client_secret");
    OAuthFields fields = new OAuthFields();
    READER.readInside(in, fields);
    return fields.client(ofQueue);
  }

  private OAuthClient client(boolean ofQueue) {
    FieldErrors errors = new FieldErrors();
    require("token_url", tokenUrl, "is required", errors);
    require("client_id", clientId, "is required", errors);
    require("client_secret", clientSecret, "is required", errors);
    if (ofQueue) {
      require(
          "origin",
          origin,
          "is required for a queue: name the receiver that may get the token, such as"
              + " https://api.example.com",
          errors);
    } else if (!origin.isEmpty()) {
      errors.add(
          "origin", new InvalidFieldException("is only for queues; a job's token goes to its URL"));
    }
    errors.throwInside();
    return new OAuthClient(
        tokenUrl, clientId, clientSecret, method, scope, audience, resource, origin);
  }

  private static void require(String name, String value, String message, FieldErrors errors) {
    if (value.isEmpty()) {
      errors.add(name, new InvalidFieldException(message));
    }
  }

  private static String url(JsonInput in) {
    return withoutSecret(UrlField.read(in));
  }

  private static String origin(JsonInput in) {
    String url = url(in);
    if (!HttpUrl.of(url).target().equals("/")) {
      throw new InvalidFieldException(
          "must have only a scheme, a host and a port, such as https://api.example.com");
    }
    return url;
  }

  private static String text(JsonInput in) {
    return withoutSecret(Scalars.word(in, MAX_LENGTH));
  }

  private static String withoutSecret(String text) {
    if (SecretText.hasSecret(text)) {
      throw new InvalidFieldException("can't refer to a secret; only client_secret can");
    }
    return text;
  }

  /// Parses `client_secret`, which must refer to a stored secret. The error message omits the
  /// invalid value, because that is probably the secret itself.
  private static String secret(JsonInput in) {
    String text = Scalars.word(in, MAX_LENGTH);
    if (!text.matches("\\{secret:[^{}]*}") || !SecretText.hasSecret(text)) {
      throw new InvalidFieldException(
          "must refer to a stored secret, as {secret:NAME}; store its value with PUT /secrets/NAME");
    }
    return text;
  }

  public static void write(String name, OAuthClient client, JsonBuffer out) {
    out.name(name).open('{').name("token_url").text(client.tokenUrl());
    out.name("client_id").text(client.clientId()).name("client_secret").text(client.clientSecret());
    out.name("client_auth").text(Scalars.word(client.authentication()));
    writeIfSet("scope", client.scope(), out);
    writeIfSet("audience", client.audience(), out);
    writeIfSet("resource", client.resource(), out);
    writeIfSet("origin", client.origin(), out);
    out.close('}');
  }

  private static void writeIfSet(String name, String value, JsonBuffer out) {
    if (!value.isEmpty()) {
      out.name(name).text(value);
    }
  }
}
