package io.scheduleddb.web.binding;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.access.AccessRights;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Prevents a job from impersonating another team or queue when it calls a receiver, whether
/// through its body, a token or a signature.
///
/// When a job is replaced, a rule is skipped if the fields that it concerns are unchanged. A team
/// can therefore still reschedule a job that an administrator set up.
///
/// @param services the unrestricted services
/// @param rights the caller's rights
public record CallerIdentityCheck(
    Services services, AccessRights rights, TokenAudiences audiences) {
  /// Throws a [ProblemException] unless the caller may store the job.
  public void require(JobDraft draft) {
    requireOwnNamespace(draft);
    String audience = draft.get(JobSchema.OIDC_AUDIENCE);
    if (audience != null) {
      requireAudience(draft, audience);
    }
    String queue = draft.get(JobSchema.QUEUE);
    if (queue != null && rights.binding().isBound()) {
      requireQueueSignature(draft, queue);
      requireQueueToken(draft, queue);
    }
  }

  /// Throws if the body would appear to come from another namespace. A `namespace` member that
  /// means something else, such as a Kubernetes namespace, is allowed.
  private void requireOwnNamespace(JobDraft draft) {
    BodyClaim claim = BodyClaim.of(draft);
    NamespaceName own = draft.namespace();
    for (NamespaceName claimed : claim.namespaces()) {
      // Access to the claimed namespace isn't enough, because a pipeline may apply a team's files
      // with a key for all namespaces. The job must also be in the default namespace, which makes
      // it an operator's job.
      boolean allowed = claimed.equals(own) || (own.isDefault() && rights.mayEnter(claimed));
      if (!allowed
          && (claim.imitatesEnvelope() || (!claimed.isDefault() && exists(claimed)))
          && !keeps(
              draft,
              JobSchema.WEBHOOK_URL,
              JobSchema.WEBHOOK_BODY,
              JobSchema.PAYLOAD,
              JobSchema.PAYLOAD_BASE64)) {
        throw new ProblemException(
            Problem.field(
                draft.get(JobSchema.PAYLOAD) == null ? "/payload_base64" : "/payload",
                ("would pass for a call from namespace \"%s\", but the job is in \"%s\": nest the"
                        + " payload in an object, or send it in the envelope")
                    .formatted(claimed, own)));
      }
    }
  }

  private boolean exists(NamespaceName name) {
    try {
      var _ = services.namespaces().namespace(name, Consistency.LOCAL);
      return true;
    } catch (ProblemException e) {
      return rethrowUnlessMissing(e);
    }
  }

  private void requireAudience(JobDraft draft, String audience) {
    NamespaceName namespace = draft.namespace();
    String reserved = audiences.rejectionReason(audience, namespace);
    if (reserved != null) {
      throw new ProblemException(Problem.Kind.FORBIDDEN, reserved);
    }
    boolean isBound = rights.binding().isBound();
    boolean allowed =
        !isBound
            && (namespace.isDefault()
                || rights.mayEnter(null)
                || audiences.isAssigned(audience, namespace)
                || namesReceiver(audience, draft.get(JobSchema.WEBHOOK_URL, "")));
    if (!allowed && !keeps(draft, JobSchema.WEBHOOK_URL, JobSchema.OIDC_AUDIENCE)) {
      throw BoundJobs.forbidden(
          isBound
              ? "it covers only some jobs, but a token for oidc_audience speaks for the whole namespace"
              : ("the oidc_audience \"%s\" must have the origin of webhook_url, unless TOKEN_AUDIENCES"
                      + " assigns it to namespace \"%s\"")
                  .formatted(audience, namespace));
    }
  }

  /// Returns whether `audience` matches the host or origin of `url`. If so, the token is sent only
  /// to the service that it is meant for, and the caller can't capture it.
  private static boolean namesReceiver(String audience, String url) {
    try {
      HttpUrl receiver = HttpUrl.of(url);
      return audience.equalsIgnoreCase(receiver.host())
          || HttpUrl.of(audience).hasOriginOf(receiver);
    } catch (IllegalArgumentException notAUrl) {
      return false;
    }
  }

  /// Throws if the queue signs its calls and the key doesn't list the queue. Listing the queue in a
  /// key deliberately allows the key's jobs to be signed with the queue's secret.
  private void requireQueueSignature(JobDraft draft, String queue) {
    if (rights.binding().queues().isEmpty()
        && services.queues().settings(queue).signingSecret() != null
        && !keeps(
            draft,
            JobSchema.QUEUE,
            JobSchema.WEBHOOK_URL,
            JobSchema.WEBHOOK_BODY,
            JobSchema.PAYLOAD,
            JobSchema.PAYLOAD_BASE64)) {
      throw BoundJobs.forbidden(
          "queue \"%s\" signs its calls with a secret, so the key must list it in queues"
              .formatted(NamespaceName.local(queue)));
    }
  }

  /// Throws if the queue sends an OAuth token and the key doesn't list the queue. Listing the queue
  /// in a key deliberately allows the key's jobs to use the queue's token.
  private void requireQueueToken(JobDraft draft, String queue) {
    if (rights.binding().queues().isEmpty()
        && services.queues().settings(queue).oauth() != null
        && !keeps(
            draft,
            JobSchema.QUEUE,
            JobSchema.WEBHOOK_URL,
            JobSchema.WEBHOOK_METHOD,
            JobSchema.WEBHOOK_HEADERS,
            JobSchema.WEBHOOK_BODY,
            JobSchema.PAYLOAD,
            JobSchema.PAYLOAD_BASE64)) {
      throw BoundJobs.forbidden(
          "queue \"%s\" sends an OAuth token with its calls, so the key must list it in queues"
              .formatted(NamespaceName.local(queue)));
    }
  }

  /// Returns whether the draft replaces a job that has the same values in `fields`.
  private boolean keeps(JobDraft draft, JobField<?>... fields) {
    JobId id = draft.id();
    if (id == null) {
      return false;
    }
    try {
      JobSpec stored = services.jobs().job(id, Consistency.LEADER).spec();
      return Stream.of(fields)
          .allMatch(field -> Objects.equals(value(draft, field), field.shown(stored)));
    } catch (ProblemException e) {
      return rethrowUnlessMissing(e);
    }
  }

  /// Returns a field of the draft as a stored job would show it.
  private static @Nullable Object value(JobDraft draft, JobField<?> field) {
    if (field == JobSchema.WEBHOOK_METHOD) {
      return draft.get(JobSchema.WEBHOOK_METHOD, "POST");
    }
    if (field == JobSchema.WEBHOOK_HEADERS) {
      return draft.get(JobSchema.WEBHOOK_HEADERS, List.of());
    }
    if (field != JobSchema.WEBHOOK_BODY) {
      return draft.get(field);
    }
    boolean isBinary = draft.get(JobSchema.PAYLOAD_BASE64) != null;
    return draft.get(JobSchema.WEBHOOK_BODY, isBinary ? Target.Body.RAW : Target.Body.ENVELOPE);
  }

  /// Returns false if `e` reports a missing resource, and otherwise rethrows it.
  private static boolean rethrowUnlessMissing(ProblemException e) {
    if (e.problem().kind() != Problem.Kind.NOT_FOUND) {
      throw e;
    }
    return false;
  }
}
