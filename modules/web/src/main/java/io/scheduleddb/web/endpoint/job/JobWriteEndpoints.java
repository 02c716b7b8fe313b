package io.scheduleddb.web.endpoint.job;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.JobService.Outlook;
import io.scheduleddb.api.service.JobService.Preview;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.RequestPath;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.JobForm;
import io.scheduleddb.web.job.JobWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The endpoints that create, cancel and delete a job.
public final class JobWriteEndpoints {
  /// The number of upcoming scheduled times in the response when a job is created or previewed with
  /// a dry run.
  static final int PREVIEWED = 5;

  private JobWriteEndpoints() {}

  public static ApiResponse create(ApiRequest exchange) {
    JobDraft draft;
    try {
      JobDraft read = JobForm.read(exchange.content().requiredText(), exchange.qualifiedKey());
      draft = PausedCreates.mark(exchange.qualified(read), exchange);
    } catch (ProblemException refusal) {
      throw exchange.unlessKeyIsRevoked(refusal);
    }
    if (exchange.query().bool("dry_run")) {
      return previewCreation(exchange, draft);
    }
    // A `SettingsCheck` doesn't cover the status of predecessors.
    if (draft.get(JobSchema.AFTER) != null) {
      exchange.catchUpForKey();
      return store(exchange, draft);
    }
    return exchange.withConfirmedKey(() -> store(exchange, draft));
  }

  private static ApiResponse previewCreation(ApiRequest exchange, JobDraft draft) {
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    review.check(draft);
    JobService.CreatePreview create =
        isStandIn(draft, scheduling)
            ? new JobService.CreatePreview(null, () -> scheduling.preview(draft, PREVIEWED))
            : scheduling.previewCreate(draft, PREVIEWED);
    if (!review.foundOwnJob(draft, create.found())) {
      review.previewed(draft, scheduling);
    }
    Preview preview = create.preview().get();
    review.previewedCreation(preview);
    return review.warned(preview(scheduling, preview));
  }

  private static ApiResponse store(ApiRequest exchange, JobDraft draft) {
    JobService scheduling = exchange.parts().scheduling();
    DraftReview review = new DraftReview(exchange);
    review.check(draft);
    Reply.Stored stored =
        review.created(scheduling.create(GeneratedIds.of(exchange, 1).mark(0, draft)));
    return review.warned(
        MinimalResponse.isPreferred(exchange) ? receipt(stored) : stored(scheduling, stored));
  }

  /// Returns whether a draft has the form in which `apply` and `import` preview the replacement of
  /// a job whose predecessors don't exist yet. Its ID may be in use.
  private static boolean isStandIn(JobDraft draft, JobService scheduling) {
    return (draft.get(JobSchema.MANUAL, false) && draft.get(JobSchema.MISFIRE_POLICY) != null)
        || dependentOf(draft, scheduling) != null;
  }

  /// Returns the dependent job that has the ID of a manual draft, or null.
  private static @Nullable Job dependentOf(JobDraft draft, JobService scheduling) {
    JobId id = draft.get(JobSchema.MANUAL, false) ? draft.id() : null;
    Job job = id == null ? null : JobReplaceEndpoints.find(id, scheduling, Consistency.LOCAL);
    return job != null && job.spec().schedule() instanceof Schedule.After ? job : null;
  }

  private static ApiResponse receipt(Reply.Stored stored) {
    JsonBuffer out = new JsonBuffer(128).open('{');
    JobWriter.writeReceipt(stored, out);
    JobWriter.writeHolder(stored, out);
    return respond(stored, out.close('}'));
  }

  /// Builds the response for a job that was stored, by this request or an earlier identical one.
  static ApiResponse stored(JobService scheduling, Reply.Stored stored) {
    JsonBuffer out = new JsonBuffer();
    Reply.Stored whole = scheduling.withWholeJob(stored);
    write(scheduling, whole, out);
    return respond(whole, out);
  }

  private static ApiResponse respond(Reply.Stored stored, JsonBuffer body) {
    return ApiResponse.json(stored.isNewToClient() ? Status.CREATED_201 : Status.OK_200, body)
        .creating(stored.created() ? 1 : 0)
        .with(etag(stored.job()))
        .with(location(stored.job().id()));
  }

  /// Writes a whole job as the body of [#stored] has it.
  static void write(JobService scheduling, Reply.Stored stored, JsonBuffer out) {
    PendingRetry retry = stored.created() ? null : scheduling.pendingRetry(stored.job());
    JobWriter.write(
        stored, outlook(scheduling, stored.job()), scheduling.health(stored.job()), retry, out);
  }

  /// Computes the job's upcoming scheduled times. If that is too expensive, computes only the next
  /// one instead of failing the request, because the job is already stored.
  private static Outlook outlook(JobService scheduling, Job job) {
    try {
      return scheduling.outlook(job, PREVIEWED);
    } catch (ProblemException e) {
      return WorkMeter.NONE.measure(() -> scheduling.outlook(job, 1));
    }
  }

  private static Header location(JobId id) {
    return HeaderValues.create(
        HeaderNames.LOCATION, RequestPath.to(id.namespace(), "/jobs/" + id.name()));
  }

  /// Builds the response of a dry run.
  static ApiResponse preview(JobService scheduling, Preview preview) {
    JsonBuffer out = new JsonBuffer().open('{').name("job").open('{');
    JobWriter.writeSpec(preview.spec(), out);
    JobWriter.writeOutlook(preview.spec(), preview.outlook(), out);
    out.close('}').name("next").open('[');
    preview.outlook().next().forEach(out::instant);
    out.close(']')
        .name("retry_summary")
        .text(scheduling.retrySummary(preview.spec(), preview.outlook().next()));
    return ApiResponse.ok(out.close('}'));
  }

  public static ApiResponse confirm(ApiRequest exchange) {
    List<String> keys =
        ControlForm.read(exchange.content().requiredText(), "idempotency_keys").keys;
    if (keys == null) {
      throw new ProblemException(Problem.field("/idempotency_keys", "is required"));
    }
    exchange
        .parts()
        .scheduling()
        .confirm(
            keys.stream()
                .map(key -> Objects.requireNonNull(LocalNames.key(key, exchange.namespace())))
                .toList());
    return ApiResponse.noContent();
  }

  public static ApiResponse cancel(ApiRequest exchange) {
    String reason = ControlForm.read(exchange.content().text(), "reason").reason;
    Map<JobId, JobId> ended =
        exchange.parts().scheduling().endedByDeleting(List.of(exchange.id()), _ -> false);
    Reply.Cancelled cancelled =
        exchange.parts().scheduling().cancel(exchange.id(), reason, exchange.ifMatch());
    InFlightAttempts inFlight = new InFlightAttempts(exchange);
    inFlight.add(cancelled);
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", cancelled.job().id().value(), out);
    out.name("status").text(inFlight.count(1) > 0 ? "in_flight" : "cancelled");
    JobWriter.writeState(cancelled.job(), out);
    return ApiResponse.ok(out.close('}'))
        .with(etag(cancelled.job()))
        .warning(JobWarnings.ofDeletion(ended, Set.of()));
  }

  public static ApiResponse delete(ApiRequest exchange) {
    Map<JobId, JobId> ended =
        exchange.parts().scheduling().endedByDeleting(List.of(exchange.id()), _ -> false);
    exchange.parts().scheduling().delete(exchange.id(), exchange.ifMatch());
    return ApiResponse.noContent().warning(JobWarnings.ofDeletion(ended, Set.of()));
  }

  /// Builds a response with the job and its `ETag`.
  public static ApiResponse job(JobService scheduling, Job job) {
    return job(scheduling, job, null, null);
  }

  static ApiResponse job(
      JobService scheduling,
      Job job,
      @Nullable String childKey,
      ExecutionProgress.@Nullable Suspended sleep) {
    return job(scheduling, job, scheduling.outlook(job, 0), childKey, sleep);
  }

  /// Builds the response to a patch. It has `next` only if the first time needs a reason.
  static ApiResponse patched(JobService scheduling, Job job) {
    Outlook outlook = job.spec().edit() == null ? null : outlook(scheduling, job);
    return outlook == null || outlook.reason() == null
        ? job(scheduling, job)
        : job(scheduling, job, outlook, null, null);
  }

  private static ApiResponse job(
      JobService scheduling,
      Job job,
      Outlook outlook,
      @Nullable String childKey,
      ExecutionProgress.@Nullable Suspended sleep) {
    JsonBuffer out = new JsonBuffer();
    JobWriter.write(
        job, outlook, scheduling.health(job), scheduling.pendingRetry(job), childKey, sleep, out);
    return ApiResponse.ok(out).with(etag(job));
  }

  static Header etag(Job job) {
    return HeaderValues.create(HeaderNames.ETAG, ApiRequest.tag(job));
  }
}
