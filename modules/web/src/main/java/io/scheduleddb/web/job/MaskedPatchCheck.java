package io.scheduleddb.web.job;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps a caller who may not see a job's credentials from sending them to a receiver of their own.
public final class MaskedPatchCheck {
  private MaskedPatchCheck() {}

  /// Throws if a patch moves the call to another origin and keeps a confidential header that it
  /// doesn't set itself.
  ///
  /// @param patched the result of applying `patch` to `before`
  public static void require(JobSpec before, String patch, JobDraft patched) {
    requireRule(JobSchema.ON_FAILURE, before, patch, patched);
    requireRule(JobSchema.ON_SUCCESS, before, patch, patched);
    String url = patched.get(JobSchema.WEBHOOK_URL, "");
    if (url.isEmpty()
        || (before.target().isCalled()
            && HttpUrl.of(url).hasOriginOf(HttpUrl.of(before.target().url())))) {
      return;
    }
    List<String> kept =
        patched.get(JobSchema.WEBHOOK_HEADERS, List.of()).stream()
            .filter(header -> header.isConfidential() || Notice.isJob(before.id()))
            .map(Target.Header::name)
            .filter(name -> !JobPatch.sets(patch, JobSchema.WEBHOOK_HEADERS.name(), name))
            .toList();
    if (!kept.isEmpty()) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "the new webhook_url would receive credentials that need the scope read: in the same patch, set or remove the webhook_headers "
              + String.join(", ", kept));
    }
  }

  private static void requireRule(
      JobField<NoticeRule> field, JobSpec before, String patch, JobDraft patched) {
    NoticeDestination from = called(field.of(before));
    NoticeDestination to = called(patched.get(field));
    if (from == null || to == null || HttpUrl.of(to.url()).hasOriginOf(HttpUrl.of(from.url()))) {
      return;
    }
    boolean keepsKey =
        to.routingKey() != null && !JobPatch.sets(patch, field.name(), "routing_key");
    boolean keepsHeader =
        to.headers().stream()
            .anyMatch(header -> !JobPatch.sets(patch, field.name(), "headers", header.name()));
    if (keepsKey || keepsHeader) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "the new url of %s would receive credentials that need the scope read: in the same patch, set or remove its headers and routing_key"
              .formatted(field));
    }
  }

  private static @Nullable NoticeDestination called(@Nullable NoticeRule rule) {
    return rule != null && rule.isCalled() ? rule.destination() : null;
  }
}
