package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.web.access.KeyIssuingRules;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.resource.KeyForm;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// The endpoints under `/keys`.
public final class KeyEndpoints {
  private KeyEndpoints() {}

  public static ApiResponse create(ApiRequest exchange) {
    ApiKeyService.Draft draft =
        KeyForm.read(
            exchange.content().requiredText(),
            exchange.parts().clock().instant(),
            exchange.namespace());
    ApiKeyService.Issued issued = keys(exchange).create(rules(exchange).limited(draft));
    return ApiResponse.json(Status.CREATED_201, write(issued))
        .with(exchange.location("/keys/" + issued.key().id()))
        .warning(
            issued.key().binding().namespaces().stream()
                .filter(name -> !name.equals(KeyBinding.ALL) && isMissing(exchange, name))
                .map(name ->
                    "namespace " + name + " doesn't exist; the key covers it once it is created")
                .toList());
  }

  private static boolean isMissing(ApiRequest exchange, String namespace) {
    try {
      var _ =
          exchange
              .parts()
              .services()
              .namespaces()
              .namespace(new NamespaceName(namespace), Consistency.LOCAL);
      return false;
    } catch (ProblemException e) {
      // The key is stored, so no problem may fail the request.
      return e.problem().kind() == Problem.Kind.NOT_FOUND;
    }
  }

  public static ApiResponse rotate(ApiRequest exchange) {
    var overlap = KeyForm.readOverlap(exchange.content().text());
    ApiKey key = key(exchange, Consistency.LEADER);
    rules(exchange).requireRotatable(key);
    Instant expiry = key.expiresAt();
    boolean hasExpired = expiry != null && !expiry.isAfter(exchange.parts().clock().instant());
    return ApiResponse.ok(write(keys(exchange).rotate(key.id(), overlap)))
        .warning(
            hasExpired
                ? List.of(
                    "API key %s expired at %s, so its new token doesn't work; create another key"
                        .formatted(key.id(), expiry))
                : List.of());
  }

  public static ApiResponse delete(ApiRequest exchange) {
    keys(exchange).delete(id(exchange));
    return ApiResponse.noContent();
  }

  public static ApiResponse get(ApiRequest exchange) {
    JsonBuffer out = new JsonBuffer().open('{');
    write(key(exchange, exchange.awaitConsistency()), out);
    return ApiResponse.ok(out.close('}'));
  }

  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    Consistency consistency = exchange.awaitConsistency();
    Page<ApiKey> page =
        exchange.namespace().isDefault()
            ? keys(exchange).keys(Cursor.text(query), limit, consistency)
            : keys(exchange).keys(exchange.namespace(), Cursor.text(query), limit, consistency);
    return ListResponse.named(
        exchange, "keys", page, (key, out) -> write(key, out.open('{')).close('}'), ApiKey::id);
  }

  /// Returns whether `key` is visible in `namespace`. All keys are visible in the default
  /// namespace. Any other namespace shows only the keys that are restricted to exactly that
  /// namespace.
  private static boolean isIn(ApiKey key, NamespaceName namespace) {
    return namespace.isDefault() || key.binding().namespaces().equals(Set.of(namespace.value()));
  }

  /// Returns the key that the path names, if it is visible in the request's namespace.
  private static ApiKey key(ApiRequest exchange, Consistency consistency) {
    ApiKey key = keys(exchange).key(exchange.rawId(), consistency);
    if (!isIn(key, exchange.namespace())) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no API key " + key.id());
    }
    return key;
  }

  /// Returns the ID of the key to change, after checking that it is visible.
  private static String id(ApiRequest exchange) {
    return exchange.namespace().isDefault()
        ? exchange.rawId()
        : key(exchange, Consistency.LEADER).id();
  }

  private static KeyIssuingRules rules(ApiRequest exchange) {
    return KeyIssuingRules.of(exchange.rights(), keys(exchange));
  }

  private static ApiKeyService keys(ApiRequest exchange) {
    return exchange.parts().services().keys();
  }

  /// Writes a newly issued key. This is the only response that contains the full token.
  private static JsonBuffer write(ApiKeyService.Issued issued) {
    JsonBuffer out = new JsonBuffer().open('{').name("key").text(issued.token().text());
    write(issued.key(), out);
    return out.close('}');
  }

  private static JsonBuffer write(ApiKey key, JsonBuffer out) {
    out.name("id").text(key.id()).name("name").text(key.name());
    out.name("prefix").text(KeyToken.PREFIX + key.id());
    out.name("scopes").open('[');
    for (Scope scope : Scope.values()) {
      if (key.scopes().contains(scope)) {
        out.text(scope.text());
      }
    }
    out.close(']').name("queues").open('[');
    key.binding().queues().forEach(out::text);
    out.close(']').name("labels").open('{');
    key.binding().labels().forEach((name, value) -> out.name(name).text(value));
    out.close('}');
    if (!key.binding().namespaces().isEmpty()) {
      out.name("namespaces").open('[');
      key.binding().namespaces().forEach(out::text);
      out.close(']');
    }
    out.name("created_at").instant(key.createdAt());
    out.maybeInstant("expires_at", key.expiresAt());
    out.maybeInstant("last_used_at", key.lastUsedAt());
    KeySecret previous = key.secrets().get(Math.min(1, key.secrets().size() - 1));
    out.maybeInstant("previous_valid_until", previous.until());
    return out;
  }
}
