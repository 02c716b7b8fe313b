package io.scheduleddb.web.job;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.util.List;

/// Keeps a caller who may not see a job's credentials from sending them to a receiver of their own.
public final class MaskedPatchCheck {
  private MaskedPatchCheck() {}

  /// Throws if a patch moves the call to another origin and keeps a confidential header that it
  /// doesn't set itself.
  ///
  /// @param patched the result of applying `patch` to `before`
  public static void require(JobSpec before, String patch, JobDraft patched) {
    String url = patched.get(JobSchema.WEBHOOK_URL, "");
    if (url.isEmpty()
        || (before.target().isCalled()
            && HttpUrl.of(url).hasOriginOf(HttpUrl.of(before.target().url())))) {
      return;
    }
    List<String> kept =
        patched.get(JobSchema.WEBHOOK_HEADERS, List.of()).stream()
            .filter(Target.Header::isConfidential)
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
}
