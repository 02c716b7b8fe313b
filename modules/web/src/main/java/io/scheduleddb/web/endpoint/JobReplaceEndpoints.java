package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.job.JobFields;
import io.scheduleddb.web.job.JobForm;
import io.scheduleddb.web.job.JobPatch;
import io.scheduleddb.web.job.MaskedPatchCheck;
import io.scheduleddb.web.json.ObjectReader;
import java.util.function.Consumer;
import java.util.function.Function;

/// `PUT` and `PATCH /jobs/{id}`.
public final class JobReplaceEndpoints {
  /// The maximum number of times that a patch is tried while the job keeps changing concurrently.
  /// Every execution of a recurring job changes the job.
  private static final int MAX_TRIES = 10;

  private JobReplaceEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    JobDraft draft =
        draft(
            exchange.content().requiredText(), exchange.id(), JobFields.READER_IGNORING_READ_ONLY);
    Precondition expected = exchange.ifMatchOrAbsent();
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    review.check(draft);
    if (exchange.query().bool("dry_run")) {
      return review.warned(
          JobWriteEndpoints.preview(
              scheduling.previewReplacement(draft, expected, JobWriteEndpoints.PREVIEWED)));
    }
    return review.warned(JobWriteEndpoints.stored(scheduling, scheduling.replace(draft, expected)));
  }

  private static JobDraft draft(String body, JobId id, ObjectReader<JobForm> reader) {
    return LocalNames.qualified(JobForm.read(body, id.name(), reader), id.namespace());
  }

  public static ApiResponse patch(ApiRequest exchange) {
    JobId id = exchange.id();
    String patch = exchange.content().mergePatch();
    // A patch needs extra memory, because it holds the current job three times: as text, as a map
    // and as a parsed form.
    exchange.memory().reserve(2 * RequestMemory.READING);
    Precondition expected = exchange.ifMatch();
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    Job job = patched(exchange, id, expected, _ -> patch, review::check);
    return review.warned(JobWriteEndpoints.job(scheduling, exchange.shown(job)));
  }

  /// Applies the merge patch that `patch` computes from the current job, and returns the unmasked
  /// result.
  ///
  /// @param check inspects the patched job before it is stored
  static Job patched(
      ApiRequest exchange,
      JobId id,
      Precondition expected,
      Function<Job, String> patch,
      Consumer<JobDraft> check) {
    JobService scheduling = exchange.unmaskedJobs();
    for (int tries = 1; ; tries++) {
      Job job = scheduling.job(id, Consistency.LINEARIZABLE);
      Problem violation = expected.violation(id, job);
      if (violation != null) {
        throw new ProblemException(violation);
      }
      String changes = patch.apply(job);
      JobDraft draft = draft(JobPatch.apply(changes, job.spec()), id, JobFields.READER);
      if (!exchange.rights().seesHeaders()) {
        MaskedPatchCheck.require(exchange.shown(job).spec(), changes, draft);
      }
      check.accept(draft);
      try {
        Precondition unchanged = new Precondition.Revision(job.revision()).pinnedTo(job);
        return scheduling.replace(draft, unchanged).job();
      } catch (ProblemException refusal) {
        boolean modified = refusal.problem().kind() == Problem.Kind.PRECONDITION_FAILED;
        if (!modified || expected instanceof Precondition.Revision || tries == MAX_TRIES) {
          throw refusal;
        }
      }
    }
  }
}
