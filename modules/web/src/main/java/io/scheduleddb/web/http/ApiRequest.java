package io.scheduleddb.web.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResourceName;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.SettingsCheck;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.access.AccessRights;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.binding.BoundServices;
import io.scheduleddb.web.binding.CallerIdentityCheck;
import io.scheduleddb.web.body.MemoryPool;
import io.scheduleddb.web.body.RequestContent;
import io.scheduleddb.web.json.Fingerprint;
import io.scheduleddb.web.observe.NodeLifecycle;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A request, as passed to an [Endpoint.Action].
///
/// @param names the values of the path variables
/// @param lifecycle the node's lifecycle state
/// @param handler provides the limits for reading the body
/// @param slot the request's place among those in flight
/// @param barrier delays the response until stopped work can no longer start
/// @param memory the request's heap reservation, held until the response is sent
/// @param rights the caller's permissions
/// @param in the request's namespace; null for all namespaces
public record ApiRequest(
    ServerRequest request,
    List<String> names,
    NodeLifecycle lifecycle,
    QueryParameters query,
    RequestHandler handler,
    RequestSlots.Slot slot,
    StopBarrier barrier,
    MemoryPool.Part memory,
    AccessRights rights,
    @Nullable NamespaceName in,
    Endpoint endpoint) {
  /// A job's entity tag, which contains its revision. The weak form (`W/`) is accepted too, because
  /// proxies that compress a response weaken its tag.
  private static final Pattern ETAG =
      Pattern.compile("(?:W/)?\"([0-9]{1,18})(?:\\.([0-9]{1,9}))?\"");

  private static final HeaderName IDEMPOTENCY_KEY = HeaderNames.create("Idempotency-Key");

  /// Returns the node's services, restricted to the caller's rights. Throws until the node is
  /// serving.
  public NodeServices parts() {
    NodeServices node = lifecycle.parts();
    if (node == null) {
      String waiting = lifecycle.waitingFor();
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          waiting == null
              ? "this node is starting"
              : lifecycle.cluster() == null
                  ? "this node is starting: " + waiting
                  : "this node is still forming a cluster: " + waiting);
    }
    Services all = node.services();
    Services seen = BoundServices.of(all, rights.qualified(queue -> qualified(queue, all)));
    return seen.equals(all) ? node : node.with(seen);
  }

  /// Returns the job service restricted to the caller's jobs, but without masking. Pass its jobs
  /// through [#shown] before they go into a response.
  public JobService unmaskedJobs() {
    Services all = Objects.requireNonNull(node(), "a node that is serving").services();
    return BoundServices.unmaskedJobs(all, rights.qualified(queue -> qualified(queue, all)));
  }

  /// Returns the check that the caller's jobs don't pose as those of another team or queue.
  public CallerIdentityCheck identityCheck() {
    NodeServices node = Objects.requireNonNull(node(), "a node that is serving");
    Services all = node.services();
    return new CallerIdentityCheck(all, rights, node.calls().audiences());
  }

  /// Returns the job as the caller may see it.
  public Job shown(Job job) {
    return BoundServices.shown(job, rights);
  }

  /// Returns the node's unrestricted services, or null until it is serving.
  public @Nullable NodeServices node() {
    return lifecycle.parts();
  }

  /// Returns the cluster service. Throws until the node's store is open.
  public ClusterService cluster() {
    ClusterService cluster = lifecycle.cluster();
    if (cluster == null) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node is starting");
    }
    return cluster;
  }

  /// Records this request in the audit log, if there is one. Use it for sensitive requests that
  /// change no stored data, such as backups.
  ///
  /// @param subject the name of the affected resource, if any
  public void note(@Nullable String subject) {
    if (AuditedRequest.CURRENT.isBound()) {
      AuditedRequest request = AuditedRequest.CURRENT.get();
      parts()
          .services()
          .audit()
          .note(List.of(new AuditEntry(request, subject, AuditEntry.Result.DONE, 1)));
    }
  }

  /// Returns the request path.
  public String path() {
    return Routes.path(request.prologue().uriPath().rawPath());
  }

  /// Returns the server's external URL with a trailing slash. If the host is unknown, returns only
  /// the path, or over TLS a URL with the placeholder host `localhost`.
  public URI publicRoot() {
    Header root = HeaderValues.create(HeaderNames.LOCATION, "/");
    URI seen = URI.create(handler.links().seenBy(request.headers(), root).get());
    boolean secure = seen.getScheme() == null && request.isSecure();
    return secure ? URI.create("https://localhost" + seen.getPath()) : seen;
  }

  public RequestContent content() {
    return new RequestContent(
        request, this::contentType, handler.bodies(), handler.folder(), memory);
  }

  public boolean isHead() {
    return request.prologue().method().text().equals("HEAD");
  }

  /// Returns the precondition in `If-Match`.
  public Precondition ifMatch() {
    String tag = header(HeaderNames.IF_MATCH);
    if (tag == null) {
      return Precondition.none();
    }
    if (tag.equals("*")) {
      return new Precondition.Present();
    }
    Matcher revision = ETAG.matcher(tag);
    if (!revision.matches()) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST, "If-Match must be * or one ETag of a job, such as \"7\"");
    }
    return new Precondition.Revision(Long.parseLong(revision.group(1)));
  }

  /// Returns a job's `ETag`. Besides the revision, the tag includes the number of consecutive
  /// failures, which can change while the revision stays the same. `If-Match` compares only the
  /// revision.
  public static String tag(Job job) {
    int failures = job.streak().failures();
    return "\"" + job.revision() + (failures == 0 ? "" : "." + failures) + "\"";
  }

  /// Returns whether the client's copy of the job is current: `If-None-Match` is `*` or lists the
  /// job's tag.
  public boolean isCachedByClient(Job job) {
    if (!request.headers().contains(HeaderNames.IF_NONE_MATCH)) {
      return false;
    }
    String tags = String.join(",", request.headers().values(HeaderNames.IF_NONE_MATCH));
    return tags.strip().equals("*")
        || (!hasNewerHealth(job)
            && ETAG.matcher(tags).results().anyMatch(tag -> tag.group().endsWith(tag(job))));
  }

  /// Returns whether a job's health may have changed since its revision, which its tag doesn't
  /// show.
  private static boolean hasNewerHealth(Job job) {
    HealthRecord health = job.healthRecord();
    return health.stall() != null
        || (health.lastSuccess() != null && health.lastSuccess().isAfter(job.updatedAt()));
  }

  /// Like [#ifMatch], but also accepts `If-None-Match: *`, which allows only creating the job.
  public Precondition ifMatchOrAbsent() {
    String none = header(HeaderNames.IF_NONE_MATCH);
    if (none == null) {
      return ifMatch();
    }
    if (!none.equals("*") || header(HeaderNames.IF_MATCH) != null) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "If-None-Match must be * and can't be combined with If-Match");
    }
    return new Precondition.Absent();
  }

  /// Returns the request's namespace. Must not be called for a request across all namespaces.
  public NamespaceName namespace() {
    return Objects.requireNonNull(in, "a request about all namespaces");
  }

  /// Qualifies a name with the request's namespace, or with every namespace if the request spans
  /// all of them.
  public Set<String> qualified(String local) {
    return qualified(local, parts().services());
  }

  private Set<String> qualified(String local, Services services) {
    return in != null
        ? Set.of(in.qualify(local))
        : EveryNamespace.qualify(local, services.namespaces());
  }

  /// Throws if the request's namespace doesn't exist.
  void requireNamespace() {
    if (in != null && !in.isDefault()) {
      try {
        parts().services().namespaces().require(in);
      } catch (ProblemException refusal) {
        throw unlessKeyIsRevoked(refusal);
      }
    }
  }

  /// Returns `refusal` once the caller's key is confirmed, so that a revoked key learns nothing
  /// from it.
  public ProblemException unlessKeyIsRevoked(ProblemException refusal) {
    if (rights.key() != null && refusal.problem().kind() != Problem.Kind.UNAVAILABLE) {
      catchUp(Consistency.LINEARIZABLE);
    }
    return refusal;
  }

  /// Qualifies the names in `draft` with the request's namespace.
  public JobDraft qualified(JobDraft draft) {
    return LocalNames.qualified(draft, namespace());
  }

  /// Returns the qualified form of the name in the path. An invalid name results in 404.
  ///
  /// @param kind the resource type, for the error message
  public String name(String kind) {
    if (!ResourceName.isValid(rawId())) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "invalid " + kind + " name: it must match " + ResourceName.PATTERN);
    }
    return namespace().qualify(rawId());
  }

  /// Returns the `Location` header for a path within the request's namespace.
  public Header location(String local) {
    return HeaderValues.create(HeaderNames.LOCATION, RequestPath.to(namespace(), local));
  }

  /// Returns the idempotency key with this request's fingerprint, or null if the client sent no
  /// key.
  public @Nullable IdempotencyKey key(String body) {
    String value = qualifiedKey();
    return value == null ? null : new IdempotencyKey(value, Fingerprint.of(path(), body));
  }

  private String contentType() {
    String type = header(HeaderNames.CONTENT_TYPE);
    return type == null ? "" : type;
  }

  /// Returns the value of a single-valued header, or null if it is absent.
  public @Nullable String header(HeaderName name) {
    if (!request.headers().contains(name)) {
      return null;
    }
    if (request.headers().get(name).valueCount() > 1) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the request has more than one " + name.defaultCase() + " header");
    }
    return request.headers().get(name).get().strip();
  }

  /// Returns the first path variable.
  public String rawId() {
    return names.getFirst();
  }

  /// Returns the job ID in the path. An invalid ID results in 404.
  public JobId id() {
    String rawId = rawId();
    if (!NameSyntax.JOB.allows(rawId)) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "invalid job ID: it must match " + NameSyntax.JOB.pattern());
    }
    return new JobId(namespace().qualify(rawId));
  }

  /// Waits until this node has caught up to the requested consistency, then reserves memory for the
  /// read and its response. Returns [Consistency#LOCAL] for the caller to read with, because the
  /// local store is now recent enough.
  public Consistency awaitConsistency() {
    catchUp(query.consistency());
    memory.reserve(RequestMemory.READING);
    return Consistency.LOCAL;
  }

  /// Waits for `signal` as a long poll, which counts against its own limit and has no memory
  /// reservation. Returns false if `timeout` passes first, the client disconnects or the node
  /// stops. Read the body before, and reserve memory again afterward. The caller's key is checked
  /// again after the wait.
  ///
  /// @throws ProblemException if this node can't take another long poll, or has lost its leader
  public boolean await(CompletableFuture<?> signal, Duration timeout) {
    return await(signal, timeout, 0);
  }

  /// Like [#await(CompletableFuture, Duration)], for a request whose parsed body takes `bodyBytes`.
  public boolean await(CompletableFuture<?> signal, Duration timeout, long bodyBytes) {
    memory.keep(0);
    // A header is kept both as bytes and as text.
    long keptBytes = bodyBytes + 2L * request.query().rawValue().length();
    for (Header header : request.headers()) {
      keptBytes +=
          256L * header.valueCount() + 2L * (header.name().length() + header.values().length());
    }
    boolean signalled =
        slot.await(signal, timeout, keptBytes, endpoint.permission() == Permission.WORK);
    confirmKey();
    return signalled;
  }

  /// Waits until this node has caught up to `wanted`, and then checks the caller's key again.
  public void catchUp(Consistency wanted) {
    try {
      parts().replicator().readable(wanted).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
    confirmKey();
  }

  /// Catches up and checks the caller's key again, if it is a stored API key.
  public void catchUpForKey() {
    if (rights.key() != null) {
      catchUp(Consistency.LINEARIZABLE);
      requireNamespace();
    }
  }

  /// Runs `write` as if after [#catchUpForKey], but usually leaves that to a [SettingsCheck]. If
  /// `write` is refused before it reaches the log, it is repeated after catching up. It must
  /// therefore have no other effect than one command, and must always submit that.
  public <T> T withConfirmedKey(Supplier<T> write) {
    SettingsCheck check = rights.key() == null ? null : parts().replicator().beginSettingsCheck();
    if (check != null) {
      // The first checks preceded the check's index.
      confirmKey();
      requireNamespace();
      try {
        return check.during(write::get);
      } catch (ProblemException refusal) {
        // After `UNAVAILABLE`, the command may still take effect.
        if (check.hasPassed() || refusal.problem().kind() == Problem.Kind.UNAVAILABLE) {
          throw refusal;
        }
      }
    }
    catchUpForKey();
    return write.get();
  }

  /// Authorizes a stored API key again. At the first check, this node may not yet have applied a
  /// deletion or rotation of the key.
  public void confirmKey() {
    if (rights.key() != null) {
      var _ = handler.control().admit(request, endpoint.route(), null, endpoint.permission(), in);
    }
  }

  /// Returns `Idempotency-Key`, qualified with the namespace, or null if it is absent.
  public @Nullable String qualifiedKey() {
    return LocalNames.key(idempotencyKey(), namespace());
  }

  /// Returns `Idempotency-Key`, which may be a structured-field string (`"abc"`) or unquoted.
  public @Nullable String idempotencyKey() {
    String value = header(IDEMPOTENCY_KEY);
    if (value == null) {
      return null;
    }
    boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
    String key = quoted ? value.substring(1, value.length() - 1) : value;
    boolean plain = key.chars().allMatch(c -> c >= ' ' && c < 0x7f && c != '"' && c != '\\');
    if (key.isBlank() || key.length() > 255 || !plain) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "Idempotency-Key must be 1 to 255 printable ASCII characters, without quotes or backslashes");
    }
    return key;
  }
}
