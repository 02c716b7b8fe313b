package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.job.JobFields;
import io.scheduleddb.web.job.JobForm;
import io.scheduleddb.web.job.JobPatch;
import io.scheduleddb.web.job.MaskedPatchCheck;
import io.scheduleddb.web.json.Fingerprint;
import io.scheduleddb.web.json.ObjectReader;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `PUT` and `PATCH /jobs/{id}`.
public final class JobReplaceEndpoints {
  /// The maximum number of times that a patch is tried while the job keeps changing concurrently.
  /// Every execution of a recurring job changes the job.
  private static final int MAX_TRIES = 10;

  /// A patch holds the current job three times: as text, as a map and as a parsed form.
  static final int PATCH_MEMORY_BYTES = 2 * RequestMemory.READING;

  /// The refusals that can depend on the job's current state.
  private static final Set<Problem.Kind> STATE_CHECKS =
      Set.of(Problem.Kind.PRECONDITION_FAILED, Problem.Kind.INVALID_REQUEST);

  private JobReplaceEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    JobId id = exchange.id();
    String body = exchange.content().requiredText();
    JobDraft draft =
        DeclarationRequests.classified(
            PausedCreates.mark(draft(body, id, JobFields.READER_IGNORING_READ_ONLY), exchange),
            exchange);
    Precondition expected = exchange.ifMatchOrAbsent();
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    review.check(draft);
    IdempotencyKey key = exchange.key(body);
    if (exchange.query().bool("dry_run")) {
      JobService.Preview preview =
          scheduling.previewReplacement(draft, key, expected, JobWriteEndpoints.PREVIEWED);
      Job current = find(id, scheduling, Consistency.LOCAL);
      if (current != null) {
        review.previewedReplacement(current, preview);
      } else {
        review.previewedCreation(preview);
      }
      return review
          .warned(JobWriteEndpoints.preview(scheduling, preview))
          .warning(DeclarationRequests.warnings(preview, current))
          .warning(
              current == null && draft.isPaused()
                  ? List.of()
                  : JobWarnings.ofIgnoredPause(body, current));
    }
    review.replacing(id);
    Reply.Stored stored = once(scheduling, key, () -> scheduling.replace(draft, key, expected));
    review.replaced(stored, scheduling);
    return review
        .warned(JobWriteEndpoints.stored(scheduling, stored))
        .warning(JobWarnings.ofIgnoredPause(body, stored.job()));
  }

  static @Nullable Job find(JobId id, JobService jobs, Consistency consistency) {
    try {
      return jobs.job(id, consistency);
    } catch (ProblemException refusal) {
      if (refusal.problem().kind() != Problem.Kind.NOT_FOUND) {
        throw refusal;
      }
      return null;
    }
  }

  /// Runs a replacement. A repeated request can fail a check that its first attempt passed, such as
  /// `If-Match`, because that attempt changed the job. It then gets the current job instead.
  private static Reply.Stored once(
      JobService scheduling, @Nullable IdempotencyKey key, Supplier<Reply.Stored> replacement) {
    try {
      return replacement.get();
    } catch (ProblemException refusal) {
      boolean dependsOnState = STATE_CHECKS.contains(refusal.problem().kind());
      Job job = key != null && dependsOnState ? scheduling.storedBy(key) : null;
      if (job == null) {
        throw refusal;
      }
      return new Reply.Stored(job, false);
    }
  }

  private static JobDraft draft(String body, JobId id, ObjectReader<JobForm> reader) {
    return LocalNames.qualified(JobForm.read(body, id.name(), reader), id.namespace());
  }

  public static ApiResponse patch(ApiRequest exchange) {
    JobId id = exchange.id();
    String patch = exchange.content().mergePatch();
    exchange.memory().reserve(PATCH_MEMORY_BYTES);
    Precondition expected = exchange.ifMatch();
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    IdempotencyKey key = patchKey(exchange, patch);
    Reply.Stored stored =
        once(
            exchange.unmaskedJobs(),
            key,
            () -> patched(exchange, id, key, expected, _ -> patch, review::checkPatched));
    review.replaced(stored, exchange.unmaskedJobs());
    Job job = exchange.unmaskedJobs().withWholeJob(stored).job();
    return review
        .warned(JobWriteEndpoints.patched(scheduling, exchange.shown(job)))
        .warning(JobPatch.warnings(patch));
  }

  private static @Nullable IdempotencyKey patchKey(ApiRequest exchange, String patch) {
    String key = exchange.qualifiedKey();
    if (key == null) {
      return null;
    }
    JobPatch.requireObject(patch);
    return new IdempotencyKey(key, Fingerprint.ofPatch(exchange.path(), patch));
  }

  /// Applies the merge patch that `patch` computes from the current job, and returns the unmasked
  /// result.
  ///
  /// @param check inspects the current job and the patched one, before that is stored
  static Reply.Stored patched(
      ApiRequest exchange,
      JobId id,
      @Nullable IdempotencyKey key,
      Precondition expected,
      Function<Job, String> patch,
      BiConsumer<Job, JobDraft> check) {
    JobService scheduling = exchange.unmaskedJobs();
    for (int tries = 1; ; tries++) {
      Job job = scheduling.job(id, Consistency.LINEARIZABLE);
      Problem violation = expected.violation(id, job);
      if (violation != null) {
        throw new ProblemException(violation);
      }
      String changes = patch.apply(job);
      JobDraft draft = patchedDraft(exchange, job, changes);
      check.accept(job, draft);
      try {
        Precondition unchanged = new Precondition.Revision(job.revision()).pinnedTo(job);
        return scheduling.replace(draft, key, unchanged);
      } catch (ProblemException refusal) {
        boolean modified = refusal.problem().kind() == Problem.Kind.PRECONDITION_FAILED;
        if (!modified || expected instanceof Precondition.Revision || tries == MAX_TRIES) {
          throw refusal;
        }
      }
    }
  }

  /// Throws the refusal that [#patched] would get.
  static void previewPatch(
      ApiRequest exchange, JobId id, Function<Job, String> patch, BiConsumer<Job, JobDraft> check) {
    JobService scheduling = exchange.unmaskedJobs();
    Job job = scheduling.job(id, Consistency.LOCAL);
    String changes = patch.apply(job);
    JobDraft draft = patchedDraft(exchange, job, changes);
    check.accept(job, draft);
    var _ = scheduling.previewReplacement(draft, Precondition.none(), 1);
  }

  private static JobDraft patchedDraft(ApiRequest exchange, Job job, String changes) {
    List<JobField<?>> derived = exchange.unmaskedJobs().derivedRetryFields(job.spec());
    String patched = JobPatch.apply(changes, job.spec(), derived);
    JobDraft draft = draft(patched, job.id(), JobFields.READER);
    if (!exchange.rights().seesHeaders()) {
      MaskedPatchCheck.require(exchange.shown(job).spec(), changes, draft);
    }
    return draft;
  }
}
