package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Recognizes the `PUT` requests that are [declarations][Declarations].
final class DeclarationRequests {
  private static final List<JobField<?>> RECURRING =
      List.of(
          JobSchema.CRON_EXPRESSION,
          JobSchema.INTERVAL,
          JobSchema.FIXED_DELAY,
          JobSchema.RRULE,
          JobSchema.MANUAL);

  private DeclarationRequests() {}

  /// Returns the draft, as a declaration if it is recurring or comes from `apply`. Every release of
  /// `apply` creates a job with both `If-None-Match` and a key, and never with a relative time.
  static JobDraft classified(JobDraft draft, ApiRequest exchange) {
    boolean isRelative = draft.get(JobSchema.DELAY) != null && draft.get(JobSchema.AFTER) == null;
    boolean isApplied =
        draft.get(JobSchema.LABELS, Map.of()).containsKey(Declarations.SET_LABEL)
            || (exchange.ifMatchOrAbsent() instanceof Precondition.Absent
                && exchange.idempotencyKey() != null);
    return (isApplied && !isRelative)
            || RECURRING.stream().anyMatch(field -> draft.get(field) != null)
        ? draft.asDeclaration()
        : draft;
  }

  /// Returns a warning if the new or changed schedule of a dry run has ended.
  static List<String> warnings(JobService.Preview preview, @Nullable Job stored) {
    JobSpec spec = preview.spec();
    boolean isNew = stored == null || !spec.isDueAs(stored.spec());
    return isNew && spec.schedule().hasInstants() && preview.outlook().next().isEmpty()
        ? List.of(endedWarning(spec.id()))
        : List.of();
  }

  static String endedWarning(JobId id) {
    return "job %s won't run, because its schedule has already ended; give it a later time, or remove it"
        .formatted(id.name());
  }
}
