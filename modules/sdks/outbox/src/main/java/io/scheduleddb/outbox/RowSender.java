package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.AsyncJobs;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies rows to the cluster. Each row can be applied any number of times.
 *
 * <p>A job that a later row cancels or replaces must not run in between, which it would after an
 * outage. Its row can't just be dropped either, because an earlier request for it may be delayed in
 * the network. Such a row therefore sends a substitute, which makes that request fail: a
 * placeholder before a cancellation, and the final job before a replacement.
 */
final class RowSender {
  private static final Set<JobStatus> FINISHED =
      Set.of(JobStatus.COMPLETED, JobStatus.FAILED, JobStatus.TIMEOUT, JobStatus.CANCELLED);

  private final ScheduledDbClient client;
  private final AsyncJobs jobs;
  private final Deliveries deliveries;
  private final Set<Runnable> cancellations = ConcurrentHashMap.newKeySet();
  private final Set<Long> createdRows = ConcurrentHashMap.newKeySet();
  private final RowLocks locks;
  private volatile boolean isAborted;

  RowSender(ScheduledDbClient client, Deliveries deliveries, RowLocks locks) {
    this.locks = locks;
    this.deliveries = deliveries;
    this.client = client;
    jobs = client.jobs().async();
  }

  /** Starts the row's requests. The future succeeds if the row can be deleted. */
  CompletableFuture<?> send(OutboxRow row) {
    FieldRules.check("id", row.jobId());
    if (row.operation() == Operation.CANCEL) {
      return cancel(deliveries.resolve(row.jobId()));
    }
    JsonObject job = row.job();
    if (row.isCancelledLater()) {
      return sendPlaceholder(row, job);
    }
    Optional<JsonObject> replacement = row.replacement();
    if (replacement.isEmpty()) {
      return store(row, job);
    }
    // With 422, the row was applied before. A replacement that is invalid supersedes nothing.
    return ifRefused(
        tracked(() ->
            jobs.replace(
                row.jobId(),
                OutboxJobs.substitute(job, replacement.get()),
                key(row),
                trace(row.laterReplacement()))),
        problem -> problem.status() == 422 ? done() : store(row, job));
  }

  /** Creates all jobs of a {@linkplain KeyRuns run} or none. */
  CompletableFuture<?> sendRun(List<OutboxRow> run) {
    StringJoiner body = new StringJoiner(",", "[", "]");
    for (OutboxRow row : run) {
      JsonObject job = row.job();
      if (!row.jobId().equals(job.value("id"))) {
        throw new IllegalArgumentException("only the job's ID can identify a repeated row");
      }
      body.add(NewJob.fromJson(job).toJson(PayloadCodec.plain()).toString());
    }
    // The client's own method for batches would wait for room, and delay cancellations.
    ApiRequest request =
        ApiRequest.post("/jobs/batch").parameter("atomic", true).bodyJson(body.toString());
    trace(run.get(0).body()).apply(request);
    return tracked(() -> client.sendAsync(request.repeatable()))
        .thenAccept(response -> {
          List<JsonObject> results = response.json().objects("results");
          for (int i = 0; i < results.size(); i++) {
            if (results.get(i).integer("status").orElse(0L) == 201) {
              deliveries.record(run.get(i), new Job(results.get(i)));
              createdRows.add(run.get(i).id());
            }
          }
        });
  }

  /** Returns whether this sender's request for a create was answered with 201. */
  boolean hasCreated(OutboxRow row) {
    return createdRows.contains(row.id());
  }

  /** Like {@link #send} for a replacement, but fails unless the job exists. */
  CompletableFuture<?> replaceExisting(OutboxRow row) {
    FieldRules.check("id", row.jobId());
    JsonObject job = row.job();
    NewJob sent =
        row.replacement()
            .map(last -> OutboxJobs.substitute(job, last))
            .orElseGet(() -> NewJob.fromJson(job));
    RequestOption ifExists = request -> request.header("If-Match", "*");
    String body = row.laterReplacement() == null ? row.body() : row.laterReplacement();
    // Only the ordinary request revives a cancelled job. It repeats this one, which has its key.
    return tracked(() -> jobs.replace(row.jobId(), sent, key(row), trace(body), ifExists))
        .thenCompose(stored ->
            stored.status() == JobStatus.CANCELLED ? CompletableFuture.allOf(send(row)) : done());
  }

  /** Also succeeds if there is no room, because the cancellation must not wait for that. */
  private CompletableFuture<?> sendPlaceholder(OutboxRow row, JsonObject job) {
    if (job.value("unique_key") != null && OutboxJobs.isProvisional(row.jobId())) {
      OutboxRelay.LOG.log(
          Level.WARNING,
          "The job \"%s\" was cancelled before it was sent. If another job holds its unique key, that one is not cancelled"
              .formatted(row.jobId()));
    }
    NewJob placeholder = OutboxJobs.placeholder(job);
    CompletableFuture<Job> request =
        row.operation() == Operation.REPLACE
            ? tracked(() -> jobs.replace(row.jobId(), placeholder, key(row)))
            : tracked(() -> jobs.create(placeholder));
    return CompletableFuture.allOf(request)
        .exceptionallyCompose(thrown ->
            cause(thrown) instanceof ApiException problem
                    && Refusal.of(problem) != Refusal.TEMPORARY
                ? done()
                : CompletableFuture.failedFuture(thrown));
  }

  private CompletableFuture<?> cancel(String id) {
    return ifRefused(
        tolerating(tracked(() -> jobs.cancel(id)), Refusal.FINISHED),
        problem ->
            Refusal.of(problem) == Refusal.NO_SUCH_JOB
                ? warnIfJobMayRun(id)
                : CompletableFuture.failedFuture(problem));
  }

  /** Warns if a job that a cancellation hasn't found may have another ID, or be hidden. */
  private CompletableFuture<?> warnIfJobMayRun(String id) {
    if (OutboxJobs.isProvisional(id)) {
      OutboxRelay.LOG.log(
          Level.WARNING,
          "Cancelling the job \"%s\" had no effect: it was deleted, or never existed because another job held its unique key. To get that job's ID, use enqueue, and call id() after the commit"
              .formatted(id));
      return done();
    }
    return tracked(() -> client.sendAsync(ApiRequest.get("/session")))
        .thenAccept(session -> {
          if (Boolean.TRUE.equals(session.json().value("bound"))) {
            OutboxRelay.LOG.log(
                Level.WARNING,
                "Cancelling the job \"%s\" had no effect: it doesn't exist, or the API key's restrictions hide it"
                    .formatted(id));
          }
        })
        .exceptionally(onlyForTheWarning -> null);
  }

  /** Stops all requests, so that none is retried after its row has been unlocked. */
  void abort() {
    isAborted = true;
    cancellations.forEach(Runnable::run);
  }

  /** Starts a request, unless another sender may already have sent this row and later ones. */
  private <T> CompletableFuture<T> tracked(Supplier<CompletableFuture<T>> starter) {
    if (isAborted || locks.mayHaveExpired()) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    CompletableFuture<T> request = starter.get();
    Runnable cancellation = () -> request.cancel(true);
    cancellations.add(cancellation);
    if (isAborted) {
      cancellation.run();
    }
    return request.whenComplete((result, thrown) -> cancellations.remove(cancellation));
  }

  private CompletableFuture<?> store(OutboxRow row, JsonObject fields) {
    NewJob job = NewJob.fromJson(fields);
    if (row.operation() == Operation.REPLACE) {
      return replace(row, job);
    }
    CompletableFuture<Job> created =
        tracked(() -> jobs.create(job, key(row), trace(row.body())))
            .thenApply(stored -> {
              deliveries.record(row, stored);
              if (stored.wasCreated()) {
                createdRows.add(row.id());
              }
              return stored;
            });
    return tolerating(
        row.operation() == Operation.CREATE_IF_ABSENT
            ? tolerating(created, Refusal.ID_TAKEN)
            : ifRefused(
                created.thenAccept(stored -> warnIfFinished(row, stored)),
                problem -> repeat(row, problem)),
        Refusal.PURGED,
        Refusal.APPLIED_AND_DELETED);
  }

  /** Succeeds if the conflict is with a job that the same call created at another time. */
  private CompletableFuture<?> repeat(OutboxRow row, ApiException conflict) {
    if (Refusal.of(conflict) != Refusal.ID_TAKEN) {
      return CompletableFuture.failedFuture(conflict);
    }
    CompletableFuture<?> compared =
        tracked(() -> jobs.get(row.jobId()))
            .thenCompose(stored -> {
              CompletableFuture<?> match = CompletableFuture.failedFuture(conflict);
              for (NewJob earlier : OutboxJobs.earlierForms(row.job(), row.written(), stored)) {
                match = ifRefused(match, different -> tracked(() -> jobs.create(earlier)));
              }
              return match.thenRun(() -> warnIfFinished(row, stored));
            });
    return compared.exceptionallyCompose(thrown -> {
      if (!(cause(thrown) instanceof ApiException problem)) {
        return CompletableFuture.failedFuture(thrown);
      }
      if (problem.status() == 403) {
        OutboxRelay.LOG.log(
            Level.WARNING,
            "Can't tell whether outbox row %d repeats an earlier create: %s"
                .formatted(row.id(), problem.detail()));
        return CompletableFuture.failedFuture(conflict);
      }
      return CompletableFuture.failedFuture(Refusal.of(problem).isPermanent() ? conflict : problem);
    });
  }

  /**
   * Replaces a job. The server keeps a job cancelled if its schedule is the same, so a recurring
   * one is then resumed. A one-time job gets its time back only by being created again.
   */
  private CompletableFuture<?> replace(OutboxRow row, NewJob job) {
    RequestOption secondKey = RequestOption.idempotencyKey(row.key() + "-again");
    Supplier<CompletableFuture<Void>> recreate =
        () ->
            tolerating(
                tracked(() -> jobs.replace(row.jobId(), job, secondKey, trace(row.body()))),
                Refusal.APPLIED_AND_DELETED);
    Supplier<CompletableFuture<Void>> startOver =
        () -> tracked(() -> jobs.delete(row.jobId())).thenCompose(deleted -> recreate.get());
    return ifRefused(
        tracked(() -> jobs.replace(row.jobId(), job, key(row), trace(row.body())))
            .thenCompose(stored -> {
              if (stored.status() != JobStatus.CANCELLED) {
                return done();
              }
              return stored.isRecurring() ? resume(stored) : startOver.get();
            }),
        // An earlier attempt may have ended between the deletion and the second request.
        problem ->
            Refusal.of(problem) == Refusal.APPLIED_AND_DELETED
                ? recreate.get()
                : returnsToCancelledTime(row, problem)
                    .thenCompose(returns ->
                        returns ? startOver.get() : CompletableFuture.failedFuture(problem)));
  }

  /**
   * Restarts a cancelled job. The revision keeps a delayed request from undoing a later
   * cancellation. If it has changed, the row is sent again.
   */
  private CompletableFuture<Void> resume(Job cancelled) {
    RequestOption unchanged = RequestOption.ifRevision(cancelled.revision());
    return CompletableFuture.allOf(tracked(() -> jobs.resume(cancelled.id(), unchanged)));
  }

  /**
   * Returns whether a refused row gives a cancelled job a time for which it was cancelled without
   * running. The job may have lost that time only to a placeholder.
   */
  private CompletableFuture<Boolean> returnsToCancelledTime(OutboxRow row, ApiException refusal) {
    Instant due = OutboxJobs.due(row.job());
    if (refusal.status() != 409 || due == null) {
      return CompletableFuture.completedFuture(false);
    }
    ApiRequest execution = ApiRequest.get("/jobs", row.jobId(), "executions", due.toString());
    return tracked(() -> client.sendAsync(execution))
        .thenCombine(
            tracked(() -> jobs.get(row.jobId())),
            (found, stored) ->
                stored.status() == JobStatus.CANCELLED
                    && "cancelled".equals(found.json().value("outcome"))
                    && found.json().objects("attempts").isEmpty())
        .exceptionallyCompose(thrown ->
            cause(thrown) instanceof ApiException problem && problem.status() <= 404
                ? CompletableFuture.completedFuture(false)
                : CompletableFuture.failedFuture(thrown));
  }

  /** A row that is resent after a crash finds its own job, which must not be run again. */
  private static void warnIfFinished(OutboxRow row, Job job) {
    boolean isEarlierJob =
        !row.key().startsWith(Confirmations.PREFIX) && job.createdAt().isBefore(row.written());
    if (isEarlierJob && FINISHED.contains(job.status()) && !job.isDuplicate()) {
      OutboxRelay.LOG.log(
          Level.WARNING,
          "Creating the job \"%s\" had no effect, because it is already %s; use replace to run it again"
              .formatted(job.id(), job.status()));
    }
  }

  /** Uses the writer's span, because the relay may run inside an unrelated request. */
  private static RequestOption trace(@Nullable String body) {
    return RequestOption.traceparent(TraceSuffix.read(body));
  }

  private static RequestOption key(OutboxRow row) {
    return RequestOption.idempotencyKey(row.key());
  }

  private static CompletableFuture<Void> tolerating(
      CompletableFuture<?> request, Refusal... harmless) {
    return ifRefused(
        request,
        problem ->
            List.of(harmless).contains(Refusal.of(problem))
                ? done()
                : CompletableFuture.failedFuture(problem));
  }

  /** Continues with {@code next} if the server refuses the request for good. */
  private static CompletableFuture<Void> ifRefused(
      CompletableFuture<?> request, Function<ApiException, CompletableFuture<?>> next) {
    return CompletableFuture.allOf(request)
        .exceptionallyCompose(thrown ->
            cause(thrown) instanceof ApiException problem && Refusal.of(problem).isPermanent()
                ? CompletableFuture.allOf(next.apply(problem))
                : CompletableFuture.failedFuture(thrown));
  }

  private static @Nullable Throwable cause(@Nullable Throwable thrown) {
    return thrown instanceof CompletionException ? thrown.getCause() : thrown;
  }

  private static CompletableFuture<Void> done() {
    return CompletableFuture.allOf();
  }
}
