package io.scheduleddb.web.endpoint;

import static io.scheduleddb.web.json.Scalars.field;

import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.access.SignInClient;
import io.scheduleddb.web.access.AccessControl;
import io.scheduleddb.web.access.AccessRights;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.access.SessionCookie;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Signs users in to the dashboard, with an API key or through an identity provider.
///
/// @param identityProvider null if no identity provider is configured
/// @param version the program version
/// @param restricted whether only local clients, or those with a certificate, can connect
public record SessionEndpoints(
    AccessControl control,
    @Nullable IdentityProvider identityProvider,
    String node,
    String version,
    boolean restricted) {
  private static final int MAX_KEY_LENGTH = 512;
  private static final int MAX_FIELD_LENGTH = 4_096;

  /// The sign-in request: an API key, or the values that the identity provider returned to the
  /// browser.
  private static final class Form {
    private @Nullable String key;
    private @Nullable String code;
    private @Nullable String state;
    private @Nullable String memory;
    private @Nullable String returnUrl;
  }

  private static final ObjectReader<Form> READER =
      new ObjectReader<>(
          Map.of(
              "key", word(MAX_KEY_LENGTH, (form, value) -> form.key = value),
              "code", word(MAX_FIELD_LENGTH, (form, value) -> form.code = value),
              "state", word(MAX_FIELD_LENGTH, (form, value) -> form.state = value),
              "memory", word(MAX_FIELD_LENGTH, (form, value) -> form.memory = value),
              "return_url", word(MAX_FIELD_LENGTH, (form, value) -> form.returnUrl = value)),
          Set.of());

  private static ObjectReader.FieldReader<Form> word(
      int maxLength, BiConsumer<Form, String> setter) {
    return field(in -> Scalars.word(in, maxLength), setter);
  }

  /// `GET /session`: returns the caller's identity and permissions.
  public ApiResponse show(ApiRequest exchange) {
    return respond(control.rights(exchange.request(), "GET /session"));
  }

  private ApiResponse respond(@Nullable AccessRights rights) {
    JsonBuffer out = new JsonBuffer().open('{').name("node_id").text(node);
    out.name("version").text(version).name("auth").text(Scalars.word(control.mode()));
    if (!restricted && control.mode() != AccessMode.REQUIRED) {
      out.name("open_to_network").bool(true);
    }
    SignInClient client = identityProvider == null ? null : identityProvider.signInClient();
    if (client != null) {
      write(client, out.name("identity_provider"));
    }
    out.name("signed_in").bool(rights != null && !rights.isAnyone());
    if (rights != null) {
      out.name("name").text(rights.name()).name("scopes").open('[');
      for (Scope scope : Scope.values()) {
        if (rights.scopes().contains(scope)) {
          out.text(scope.text());
        }
      }
      out.close(']').name("bound").bool(rights.binding().isBound());
      out.name("namespaces").open('[');
      rights.namespaces().forEach(out::text);
      out.close(']');
      out.name("sees_cluster").bool(control.allows(rights, Permission.OVERVIEW));
      out.name("manages_cluster").bool(control.allows(rights, Permission.CLUSTER));
      out.maybeText("no_role_reason", rights.noRoleReason());
    }
    return ApiResponse.ok(out.close('}'));
  }

  private static void write(SignInClient client, JsonBuffer out) {
    out.open('{').name("issuer").text(client.issuer()).name("client_id").text(client.clientId());
    out.name("scope").text(String.join(" ", client.scopes()));
    out.name("cli_client_id").text(client.cliClientId());
    out.maybeText("cli_client_secret", client.cliClientSecret());
    out.close('}');
  }

  /// `POST /session/sign-in`: returns the URL of the identity provider's sign-in page.
  public ApiResponse begin(ApiRequest exchange) {
    Form form = new Form();
    FieldErrors errors = new FieldErrors();
    READER.readBody(exchange.content().requiredText(), form, errors);
    errors.require("return_url", form.returnUrl);
    errors.refuse();
    IdentityProvider.SignIn begun = provider().begin(returnUrl(form));
    return ApiResponse.ok(
        new JsonBuffer()
            .open('{')
            .name("url")
            .text(begun.page().toString())
            .name("memory")
            .text(begun.memory())
            .close('}'));
  }

  private IdentityProvider provider() {
    if (identityProvider == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "no identity provider is configured: sign in with an API key");
    }
    return identityProvider;
  }

  private static URI returnUrl(Form form) {
    try {
      URI url = new URI(String.valueOf(form.returnUrl));
      if (url.getHost() != null && String.valueOf(url.getScheme()).startsWith("http")) {
        return url;
      }
    } catch (URISyntaxException e) {
      // Reported below.
    }
    throw new ProblemException(
        Problem.Kind.INVALID_REQUEST, "return_url must be the dashboard's URL");
  }

  /// Returns the API key in the form, or exchanges its authorization code for a token.
  private String key(Form form, FieldErrors errors) {
    if (form.code == null) {
      errors.require("key", form.key);
      errors.refuse();
      return String.valueOf(form.key);
    }
    errors.require("state", form.state);
    errors.require("memory", form.memory);
    errors.require("return_url", form.returnUrl);
    errors.refuse();
    return provider()
        .end(
            returnUrl(form),
            String.valueOf(form.memory),
            String.valueOf(form.state),
            String.valueOf(form.code));
  }

  /// `POST /session`: signs in.
  public ApiResponse open(ApiRequest exchange) {
    Form form = new Form();
    FieldErrors errors = new FieldErrors();
    READER.readBody(exchange.content().requiredText(), form, errors);
    String key = key(form, errors);
    AccessRights rights = control.signIn(key, exchange.request(), "POST /session");
    if (rights == null) {
      throw new ProblemException(
          Problem.Kind.UNAUTHORIZED, "invalid API key: it is mistyped, expired or deleted");
    }
    return respond(rights)
        .with(cookie(SessionCookie.opening(key, exchange.request(), exchange.publicRoot())));
  }

  /// `DELETE /session`: signs out.
  public ApiResponse close(ApiRequest exchange) {
    return ApiResponse.noContent()
        .with(cookie(SessionCookie.closing(exchange.request(), exchange.publicRoot())));
  }

  private static io.helidon.http.Header cookie(List<String> values) {
    return HeaderValues.create(HeaderNames.SET_COOKIE, values);
  }
}
