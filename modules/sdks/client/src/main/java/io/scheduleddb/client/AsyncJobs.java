package io.scheduleddb.client;

import io.scheduleddb.client.transaction.DirectSend;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous form of {@link Jobs}.
 *
 * <p>No method blocks a thread. If the blocking method would throw an {@link ApiException} or a
 * {@link NoAnswerException}, the future completes exceptionally with that exception. Cancelling a
 * future aborts its request, but the server may already have applied the request.
 */
public final class AsyncJobs {
  private static final String JOBS = "/jobs";

  /** After this time, a finished job may be purged, and its ID no longer identifies a retry. */
  private static final Duration SHORTEST_RETENTION = Duration.ofMinutes(1);

  private final Requests requests;
  private final CreateOrder order;

  AsyncJobs(Requests requests, boolean combinesCreates) {
    this.requests = requests;
    this.order = new CreateOrder(requests, new CreateBatcher(requests, combinesCreates));
  }

  /** Runs {@link Jobs#create} asynchronously. */
  public CompletableFuture<Job> create(NewJob job, RequestOption... options) {
    return create(job, /* isAwaited= */ false, options);
  }

  CompletableFuture<Job> create(NewJob job, boolean isAwaited, RequestOption... options) {
    DirectSend.JOB.report();
    var fields = job.fields(requests.codec());
    ApiRequest request =
        ApiRequest.post(JOBS).body(fields).with(options).once(requests.timeLimit());
    return order.create(CreateOrder.keys(List.of(fields)), request, isAwaited);
  }

  /** Runs {@link Jobs#enqueue} asynchronously. */
  public CompletableFuture<EnqueuedJob> enqueue(NewJob job, RequestOption... options) {
    return enqueue(job, /* isAwaited= */ false, options);
  }

  CompletableFuture<EnqueuedJob> enqueue(NewJob job, boolean isAwaited, RequestOption... options) {
    DirectSend.JOB.report();
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(job.fields(requests.codec()));
    ApiRequest request =
        ApiRequest.post(JOBS).body(fields).with(options).minimal(true).repeatable();
    // Only a key distinguishes a retry from another call with the same ID or unique key.
    if (fields.get("id") != null
        || fields.get("unique_key") != null
        || request.timeLimitOr(requests.timeLimit()).compareTo(SHORTEST_RETENTION) > 0) {
      request.once(requests.timeLimit());
    }
    // With a key, a repeated call must have the same body.
    if (request.key() == null) {
      fields.put("id", JobIds.next());
      request.generatedIds("1");
    }
    if (!Schedules.isIn(fields)) {
      fields.putAll(Schedules.in(Duration.ZERO));
    }
    return Requests.map(
        order.create(CreateOrder.keys(List.of(fields)), request, isAwaited), EnqueuedJob::new);
  }

  /** Runs {@link Jobs#preview} asynchronously. */
  public CompletableFuture<List<Instant>> preview(NewJob job, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS)
            .parameter("dry_run", true)
            .body(job.fields(requests.codec()))
            .with(options)
            .repeatable(),
        response -> response.json().strings("next").stream().map(Instant::parse).toList());
  }

  /** Runs {@link Jobs#createAll} asynchronously. */
  public CompletableFuture<BatchResult> createAll(
      Collection<NewJob> jobs, RequestOption... options) {
    return sendBatch(ApiRequest.post("/jobs/batch").with(options), jobs);
  }

  /** Runs {@link Jobs#createAllOrNone} asynchronously. */
  public CompletableFuture<BatchResult> createAllOrNone(
      Collection<NewJob> jobs, RequestOption... options) {
    return sendBatch(ApiRequest.post("/jobs/batch").parameter("atomic", true).with(options), jobs);
  }

  private CompletableFuture<BatchResult> sendBatch(ApiRequest request, Collection<NewJob> jobs) {
    DirectSend.JOB.report();
    var fields = jobs.stream().map(job -> job.fields(requests.codec())).toList();
    return order.send(
        CreateOrder.keys(fields),
        request.body(fields).once(requests.longTimeLimit()),
        batch -> requests.sendLong(batch, AsyncJobs::result));
  }

  private static BatchResult result(ApiResponse response) {
    return new BatchResult(response.json());
  }

  /** Runs {@link Jobs#get} asynchronously. */
  public CompletableFuture<Job> get(String id, RequestOption... options) {
    return requests.send(ApiRequest.get(JOBS, id).with(options), AsyncJobs::job);
  }

  /** Runs {@link Jobs#find} asynchronously. */
  public CompletableFuture<Optional<Job>> find(String id, RequestOption... options) {
    return requests.send(
        ApiRequest.get(JOBS, id).with(options).maybeMissing(),
        response -> response.status() == 200 ? Optional.of(job(response)) : Optional.empty());
  }

  /**
   * Fetches one page of {@link Jobs#list(JobFilter, RequestOption...)}.
   *
   * @param cursor the previous page's {@link Page#nextCursor()}, or null for the first page
   */
  public CompletableFuture<Page<Job>> page(
      JobFilter filter, @Nullable String cursor, RequestOption... options) {
    ApiRequest request = ApiRequest.get(JOBS);
    filter.apply(request);
    return requests.page(request.with(options), cursor, "jobs", Job::new);
  }

  /** Runs {@link Jobs#next} asynchronously. */
  public CompletableFuture<List<Instant>> next(String id, int count, RequestOption... options) {
    return requests.send(
        ApiRequest.get(JOBS, id, "next").parameter("count", count).with(options),
        response ->
            response.json().objects("next").stream()
                .map(each -> each.instant("scheduled_at").orElseThrow())
                .toList());
  }

  /** Runs {@link Jobs#replace} asynchronously. */
  public CompletableFuture<Job> replace(String id, NewJob job, RequestOption... options) {
    DirectSend.JOB.report();
    var fields = job.fields(requests.codec());
    return order.send(
        CreateOrder.keys(List.of(fields)),
        ApiRequest.put(JOBS, id).body(fields).with(options).once(requests.timeLimit()),
        request -> requests.send(request, AsyncJobs::job));
  }

  /** Runs {@link Jobs#change} asynchronously. */
  public CompletableFuture<Job> change(String id, JobChange change, RequestOption... options) {
    return requests.send(
        ApiRequest.patch(JOBS, id)
            .body(change.fields(requests.codec()))
            .with(options)
            .once(requests.timeLimit()),
        AsyncJobs::job);
  }

  /** Runs {@link Jobs#pause(String, RequestOption...)} asynchronously. */
  public CompletableFuture<Job> pause(String id, RequestOption... options) {
    return act(id, "pause", options);
  }

  /** Runs {@link Jobs#pause(String, Duration, RequestOption...)} asynchronously. */
  public CompletableFuture<Job> pause(String id, Duration span, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, "pause")
            .field("until", span.toString())
            .with(options)
            .repeatable(),
        AsyncJobs::job);
  }

  /** Runs {@link Jobs#resume(String, RequestOption...)} asynchronously. */
  public CompletableFuture<Job> resume(String id, RequestOption... options) {
    return act(id, "resume", options);
  }

  /** Runs {@link Jobs#resume(String, MisfirePolicy, RequestOption...)} asynchronously. */
  public CompletableFuture<Job> resume(String id, MisfirePolicy policy, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, "resume")
            .field("misfire_policy", EnumNames.of(policy))
            .with(options)
            .repeatable(),
        AsyncJobs::job);
  }

  /** Runs {@link Jobs#acknowledge} asynchronously. */
  public CompletableFuture<Job> acknowledge(String id, RequestOption... options) {
    return act(id, "acknowledge", options);
  }

  private CompletableFuture<Job> act(String id, String action, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, action).with(options).repeatable(), AsyncJobs::job);
  }

  /** Runs {@link Jobs#trigger} asynchronously. */
  public CompletableFuture<Occurrence> trigger(String id, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, "trigger").with(options).once(requests.timeLimit()),
        response -> new Occurrence(response.json()));
  }

  /** Runs {@link Jobs#triggerWith} asynchronously. */
  public CompletableFuture<Occurrence> triggerWith(
      String id, Object payload, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, "trigger")
            .field("payload", Payloads.encode(payload, requests.codec()))
            .with(options)
            .once(requests.timeLimit()),
        response -> new Occurrence(response.json()));
  }

  /** Runs {@link Jobs#sendEvent} asynchronously. */
  public CompletableFuture<Boolean> sendEvent(
      String id, String name, @Nullable Object value, RequestOption... options) {
    return AsyncExecutions.sendEvent(
        requests, ApiRequest.post(JOBS, id, "events").with(options), name, value);
  }

  /** Runs {@link Jobs#graph(String, RequestOption...)} asynchronously. */
  public CompletableFuture<JobGraph> graph(String id, RequestOption... options) {
    return requests.send(
        ApiRequest.get(JOBS, id, "graph").with(options), response -> new JobGraph(response.json()));
  }

  /** Runs {@link Jobs#graph(String, Instant, RequestOption...)} asynchronously. */
  public CompletableFuture<JobGraph> graph(
      String id, Instant scheduledAt, RequestOption... options) {
    return requests.send(
        ApiRequest.get(JOBS, id, "graph").parameter("scheduled_at", scheduledAt).with(options),
        response -> new JobGraph(response.json()));
  }

  /** Runs {@link Jobs#retry} asynchronously. */
  public CompletableFuture<Job> retry(String id, RequestOption... options) {
    return requests.send(
        ApiRequest.post(JOBS, id, "retry").with(options).once(requests.timeLimit()),
        AsyncJobs::job);
  }

  /** Runs {@link Jobs#cancel} asynchronously. */
  public CompletableFuture<Cancellation> cancel(String id, RequestOption... options) {
    DirectSend.JOB.report();
    return requests.send(
        ApiRequest.post(JOBS, id, "cancel").with(options).repeatable(),
        response -> new Cancellation(response.json()));
  }

  /** Runs {@link Jobs#delete} asynchronously. */
  public CompletableFuture<Boolean> delete(String id, RequestOption... options) {
    return requests.delete(ApiRequest.delete(JOBS, id).with(options));
  }

  /**
   * Fetches one page of {@link Jobs#executions}.
   *
   * @param cursor the previous page's {@link Page#nextCursor()}, or null for the first page
   */
  public CompletableFuture<Page<Execution>> executions(
      String id, @Nullable String cursor, RequestOption... options) {
    return requests.page(
        ApiRequest.get(JOBS, id, "executions").with(options),
        cursor,
        "executions",
        json -> new Execution(json, id));
  }

  /** Runs {@link Jobs#changeAll} asynchronously. */
  public CompletableFuture<BulkResult> changeAll(
      JobFilter filter, BulkAction action, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/jobs/bulk").field("action", EnumNames.of(action));
    filter.apply(request);
    if (action.isRepeatable()) {
      request.repeatable();
    }
    return requests.sendLong(
        request.with(options), response -> new BulkResult(response.json(), "done", "refused"));
  }

  /** Runs {@link Jobs#previewChangeAll} asynchronously. */
  public CompletableFuture<BulkResult> previewChangeAll(
      JobFilter filter, BulkAction action, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/jobs/bulk").field("action", EnumNames.of(action));
    filter.apply(request);
    return requests.sendLong(
        request.with(options).parameter("dry_run", true).repeatable(),
        response -> new BulkResult(response.json(), "done", "refused"));
  }

  private static Job job(ApiResponse response) {
    return new Job(response.json(), response.status());
  }
}
