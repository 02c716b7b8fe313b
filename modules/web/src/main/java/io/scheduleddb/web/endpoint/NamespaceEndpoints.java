package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.api.service.NamespaceService.Details;
import io.scheduleddb.web.access.AccessRights;
import io.scheduleddb.web.binding.SecretWarnings;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.endpoint.common.OverdueWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.resource.NamespaceFields;
import io.scheduleddb.web.resource.NotificationFields;
import io.scheduleddb.web.resource.RateFields;
import java.time.Instant;

/// The endpoints that manage namespaces.
public final class NamespaceEndpoints {
  private NamespaceEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    NamespaceName name = name(exchange);
    NamespaceFields fields = NamespaceFields.read(exchange.content().text(), name.value());
    exchange.parts().services().notifications().check(fields.notifications());
    SecretWarnings secrets = new SecretWarnings(exchange.parts().services().secrets(), name);
    secrets.check(fields.notifications());
    Reply.NamespaceStored stored =
        namespaces(exchange).put(name, fields.quota(), fields.notifications());
    JsonBuffer out = new JsonBuffer();
    write(stored.namespace(), exchange.rights(), out.open('{'));
    return ApiResponse.json(stored.created() ? Status.CREATED_201 : Status.OK_200, out.close('}'))
        .with(exchange.location("/namespaces/" + name))
        .warning(secrets.warnings())
        .warning(new OverdueWarnings(exchange).ofDefaults(fields.notifications(), null));
  }

  /// Responds immediately. The contents of a large namespace are deleted in the background.
  public static ApiResponse delete(ApiRequest exchange) {
    boolean gone = namespaces(exchange).delete(name(exchange), exchange.query().bool("force"));
    return gone
        ? ApiResponse.noContent()
        : ApiResponse.json(
            Status.ACCEPTED_202,
            new JsonBuffer()
                .open('{')
                .name("name")
                .text(exchange.rawId())
                .name("deleting")
                .bool(true)
                .close('}'));
  }

  public static ApiResponse get(ApiRequest exchange) {
    NamespaceName name = name(exchange);
    if (!exchange.rights().mayEnter(name)) {
      throw new ProblemException(Problem.namespaceNotFound(name));
    }
    JsonBuffer out = new JsonBuffer();
    write(
        namespaces(exchange).namespace(name, exchange.awaitConsistency()), exchange.rights(), out);
    return ApiResponse.ok(out);
  }

  /// Lists the namespaces that the caller can access.
  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    var consistency = exchange.awaitConsistency();
    String after = Cursor.text(query);
    Page<Details> page =
        exchange.rights().mayEnter(null)
            ? namespaces(exchange).namespaces(after, limit, consistency)
            : NamespacePages.named(
                namespaces(exchange), exchange.rights().namespaces(), after, limit, consistency);
    return ListResponse.named(
        exchange,
        "namespaces",
        page,
        (shown, out) -> write(shown, exchange.rights(), out),
        shown -> shown.namespace().name().value());
  }

  private static NamespaceService namespaces(ApiRequest exchange) {
    return exchange.parts().services().namespaces();
  }

  private static NamespaceName name(ApiRequest exchange) {
    if (!NamespaceName.isValid(exchange.rawId())) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "invalid namespace name: it must match " + NamespaceName.PATTERN);
    }
    return new NamespaceName(exchange.rawId());
  }

  private static void write(Details shown, AccessRights rights, JsonBuffer out) {
    write(shown.namespace(), rights, out.open('{'));
    out.name("jobs").number(shown.jobs());
    if (shown.recordBytes() != null) {
      out.name("record_bytes").number(shown.recordBytes());
    }
    out.name("bytes").number(shown.usage().total()).name("bytes_by_kind").open('{');
    for (Usage.Kind kind : Usage.Kind.values()) {
      out.name(kind.text()).number(shown.usage().bytes(kind));
    }
    out.close('}').close('}');
  }

  private static void write(Namespace namespace, AccessRights rights, JsonBuffer out) {
    Quota quota = namespace.quota();
    out.name("name").text(namespace.name().value());
    if (quota.maxJobs() > 0) {
      out.name("max_jobs").number(quota.maxJobs());
    }
    if (quota.maxBytes() > 0) {
      out.name("max_bytes").number(quota.maxBytes());
    }
    RateFields.write("create_rate", quota.createRate(), out);
    RateFields.write("call_rate", quota.callRate(), out);
    if (quota.concurrency() > 0) {
      out.name("concurrency").number(quota.concurrency());
    }
    // Mask the rules' credentials for a key that covers only some jobs, because it can't read the
    // notification jobs that contain the same credentials either.
    boolean seesCredentials = rights.seesHeaders() && !rights.binding().isBound();
    NotificationFields.write(
        seesCredentials
            ? namespace.notifications()
            : NotificationMask.of(namespace.notifications()),
        out);
    if (namespace.deleting()) {
      out.name("deleting").bool(true);
    }
    if (!namespace.createdAt().equals(Instant.EPOCH)) {
      out.name("created_at").instant(namespace.createdAt());
      out.name("updated_at").instant(namespace.updatedAt());
    }
  }
}
