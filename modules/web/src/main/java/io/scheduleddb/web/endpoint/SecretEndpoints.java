package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.SigningSecretText;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.SecretService;
import io.scheduleddb.web.binding.SecretUsage;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.json.NearNames;
import io.scheduleddb.web.resource.SecretForm;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// The endpoints under `/secrets`. No response contains a secret's value.
public final class SecretEndpoints {
  private SecretEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    String name = exchange.name("secret");
    SecretForm form = SecretForm.read(exchange.content().requiredText());
    Reply.SecretStored stored = secrets(exchange).put(name, form.value(), form.overlap());
    Status status = stored.created() ? Status.CREATED_201 : Status.OK_200;
    JsonBuffer out = new JsonBuffer();
    write(stored.secret(), out);
    String defect =
        form.value().startsWith(SigningSecretText.PREFIX)
            ? SigningSecretText.defect(form.value())
            : null;
    return ApiResponse.json(status, out)
        .with(exchange.location("/secrets/" + exchange.rawId()))
        .warning(
            defect == null ? List.of() : List.of("secret '" + exchange.rawId() + "' " + defect))
        .warning(stored.created() && form.overlap() != null ? misspelling(exchange) : List.of());
  }

  /// Returns a warning if a rotation has created a secret with nearly the name of another one.
  private static List<String> misspelling(ApiRequest exchange) {
    List<String> names =
        secrets(exchange)
            .secrets(exchange.namespace().qualify(""), ListResponse.MAX_LIMIT, Consistency.LOCAL)
            .items()
            .stream()
            .map(Secret::name)
            .filter(exchange.namespace()::has)
            .map(NamespaceName::local)
            .toList();
    String near = NearNames.nearest(exchange.rawId(), names);
    return near == null
        ? List.of()
        : List.of(
            "nothing was rotated, because secret %s is new; did you mean %s?"
                .formatted(exchange.rawId(), near));
  }

  public static ApiResponse delete(ApiRequest exchange) {
    String name = exchange.name("secret");
    SecretService secrets = secrets(exchange);
    // Reserve memory, because finding the jobs that use the secret reads pages of jobs.
    exchange.memory().reserve(RequestMemory.READING);
    secrets.delete(name);
    // Masking could hide a reference, so the search uses the unrestricted services.
    NodeServices node = Objects.requireNonNull(exchange.node());
    return ApiResponse.noContent()
        .warning(
            SecretUsage.warnings(name, node.services(), node.calls(), exchange.rights().mayRead()));
  }

  public static ApiResponse get(ApiRequest exchange) {
    JsonBuffer out = new JsonBuffer();
    write(secrets(exchange).secret(exchange.name("secret"), exchange.awaitConsistency()), out);
    return ApiResponse.ok(out);
  }

  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    var consistency = exchange.awaitConsistency();
    Page<Secret> page =
        NamespacePages.of(
            exchange.in(),
            Cursor.text(query),
            limit,
            (after, most) -> secrets(exchange).secrets(after, most, consistency),
            Secret::name);
    return ListResponse.named(exchange, "secrets", page, SecretEndpoints::write, Secret::name);
  }

  private static SecretService secrets(ApiRequest exchange) {
    return exchange.parts().services().secrets();
  }

  private static void write(Secret secret, JsonBuffer out) {
    LocalNames.write("name", secret.name(), out.open('{'));
    out.name("created_at").instant(secret.createdAt());
    out.name("updated_at").instant(secret.updatedAt());
    Instant overlapEnd = secret.values().size() > 1 ? secret.values().get(1).until() : null;
    out.maybeInstant("previous_valid_until", overlapEnd);
    out.close('}');
  }
}
