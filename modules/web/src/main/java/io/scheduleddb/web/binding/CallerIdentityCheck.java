package io.scheduleddb.web.binding;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Schedule;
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
  private static final String SIGNS = "signs its calls with a secret";
  private static final String SENDS_TOKEN = "sends an OAuth token with its calls";

  /// Throws a [ProblemException] unless the caller may store the job.
  public void require(JobDraft draft) {
    requireOwnNamespace(draft);
    String audience = draft.get(JobSchema.OIDC_AUDIENCE);
    if (audience != null) {
      requireAudience(draft, audience);
    }
    String queue = draft.get(JobSchema.QUEUE);
    if (queue != null && isUnlisted()) {
      // Triggers and predecessors supply parts of the body, so `manual` and `after` must stay too.
      requireQueueSignature(draft, queue);
      requireQueueToken(draft, queue);
    }
  }

  /// Throws a [ProblemException] unless the caller may trigger the job with this payload.
  public void requireForTrigger(JobSpec spec, String payload) {
    NamespaceName own = spec.id().namespace();
    // The job can get a raw body before the execution starts or is redelivered, so the payload is
    // checked whatever the job sends now.
    NamespaceName claimed = foreignNamespace(BodyClaim.ofRaw(payload), own);
    if (claimed != null) {
      throw impersonation("/payload", claimed, own, "nest the payload in an object");
    }
    String queue = spec.placement().queue();
    // The creator of a manual job delegates its payload to the callers that may trigger it.
    if (queue != null && isUnlisted() && !(spec.schedule() instanceof Schedule.Manual)) {
      Queue settings = services.queues().settings(queue);
      if (settings.signingSecret() != null) {
        throw mustList(queue, SIGNS);
      }
      if (settings.oauth() != null) {
        throw mustList(queue, SENDS_TOKEN);
      }
    }
  }

  /// Throws if the body would appear to come from another namespace.
  private void requireOwnNamespace(JobDraft draft) {
    NamespaceName claimed = foreignNamespace(BodyClaim.of(draft), draft.namespace());
    if (claimed != null
        && !keeps(
            draft,
            JobSchema.WEBHOOK_URL,
            JobSchema.WEBHOOK_BODY,
            JobSchema.PAYLOAD,
            JobSchema.PAYLOAD_BASE64)) {
      throw impersonation(
          draft.get(JobSchema.PAYLOAD) == null ? "/payload_base64" : "/payload",
          claimed,
          draft.namespace(),
          "nest the payload in an object, or send it in the envelope");
    }
  }

  /// Returns a namespace that a body claims but the caller may not use, or null. A `namespace`
  /// member that means something else, such as a Kubernetes namespace, is allowed.
  private @Nullable NamespaceName foreignNamespace(BodyClaim claim, NamespaceName own) {
    for (NamespaceName claimed : claim.namespaces()) {
      // Access to the claimed namespace isn't enough, because a pipeline may apply a team's files
      // with a key for all namespaces. The job must also be in the default namespace, which makes
      // it an operator's job.
      boolean allowed = claimed.equals(own) || (own.isDefault() && rights.mayEnter(claimed));
      if (!allowed && (claim.imitatesEnvelope() || (!claimed.isDefault() && exists(claimed)))) {
        return claimed;
      }
    }
    return null;
  }

  private static ProblemException impersonation(
      String pointer, NamespaceName claimed, NamespaceName own, String advice) {
    return new ProblemException(
        Problem.field(
            pointer,
            "could be mistaken for a call from namespace \"%s\", but the job is in \"%s\": %s"
                .formatted(claimed, own, advice)));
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
              ? "it covers only some jobs, but a token for oidc_audience represents the whole namespace"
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

  /// Returns whether the key is restricted to some jobs, but not by a list of queues.
  private boolean isUnlisted() {
    return rights.binding().isBound() && rights.binding().queues().isEmpty();
  }

  /// Throws if the queue signs its calls and the key doesn't list the queue. Listing the queue in a
  /// key deliberately allows the key's jobs to be signed with the queue's secret.
  private void requireQueueSignature(JobDraft draft, String queue) {
    if (services.queues().settings(queue).signingSecret() != null
        && !keeps(
            draft,
            JobSchema.QUEUE,
            JobSchema.MANUAL,
            JobSchema.AFTER,
            JobSchema.WEBHOOK_URL,
            JobSchema.WEBHOOK_BODY,
            JobSchema.PAYLOAD,
            JobSchema.PAYLOAD_BASE64)) {
      throw mustList(queue, SIGNS);
    }
  }

  /// Throws if the queue sends an OAuth token and the key doesn't list the queue. Listing the queue
  /// in a key deliberately allows the key's jobs to use the queue's token.
  private void requireQueueToken(JobDraft draft, String queue) {
    if (services.queues().settings(queue).oauth() != null
        && !keeps(
            draft,
            JobSchema.QUEUE,
            JobSchema.MANUAL,
            JobSchema.AFTER,
            JobSchema.WEBHOOK_URL,
            JobSchema.WEBHOOK_METHOD,
            JobSchema.WEBHOOK_HEADERS,
            JobSchema.WEBHOOK_BODY,
            JobSchema.PAYLOAD,
            JobSchema.PAYLOAD_BASE64)) {
      throw mustList(queue, SENDS_TOKEN);
    }
  }

  private static ProblemException mustList(String queue, String reason) {
    return BoundJobs.forbidden(
        "queue \"%s\" %s, so the key must list it in queues"
            .formatted(NamespaceName.local(queue), reason));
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
    if (field == JobSchema.MANUAL) {
      return draft.get(JobSchema.MANUAL, false) ? true : null;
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
