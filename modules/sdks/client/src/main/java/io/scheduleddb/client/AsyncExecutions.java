package io.scheduleddb.client;

import io.scheduleddb.client.transaction.DirectSend;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous form of {@link Executions}. {@link AsyncJobs} describes how its futures behave.
 */
public final class AsyncExecutions {
  /** Stays below 15 seconds, a common response timeout of proxies. */
  private static final Duration LONGEST_POLL = Duration.ofSeconds(10);

  private final Requests requests;

  AsyncExecutions(Requests requests) {
    this.requests = requests;
  }

  /**
   * Fetches one page of {@link Executions#list}.
   *
   * @param cursor the previous page's {@link Page#nextCursor()}, or null for the first page
   */
  public CompletableFuture<Page<Execution>> page(
      ExecutionFilter filter, @Nullable String cursor, RequestOption... options) {
    ApiRequest request = ApiRequest.get("/executions");
    filter.apply(request);
    return requests.page(request.with(options), cursor, "executions", Execution::new);
  }

  /** Runs {@link Executions#get} asynchronously. */
  public CompletableFuture<Execution> get(String executionId, RequestOption... options) {
    return get(jobOf(executionId), executionId, options);
  }

  /** Runs {@link Executions#get} asynchronously. */
  public CompletableFuture<Execution> get(
      String jobId, String executionId, RequestOption... options) {
    return requests.send(
        ApiRequest.get("/jobs", jobId, "executions", executionId).with(options),
        response -> new Execution(response.json(), jobId));
  }

  /** Runs {@link Executions#steps} asynchronously. */
  public CompletableFuture<List<Step>> steps(String executionId, RequestOption... options) {
    return steps(jobOf(executionId), executionId, options);
  }

  /** Runs {@link Executions#steps} asynchronously. */
  public CompletableFuture<List<Step>> steps(
      String jobId, String executionId, RequestOption... options) {
    return requests.send(
        ApiRequest.get("/jobs", jobId, "executions", executionId, "steps").with(options),
        response -> response.json().objects("steps").stream().map(Step::new).toList());
  }

  /** Runs {@link Executions#await} asynchronously. */
  public CompletableFuture<Execution> await(String executionId, Duration timeout) {
    return await(jobOf(executionId), executionId, timeout);
  }

  /** Runs {@link Executions#await} asynchronously. */
  public CompletableFuture<Execution> await(String jobId, String executionId, Duration timeout) {
    CompletableFuture<Execution> result = new CompletableFuture<>();
    long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
    poll(requests.independent(), jobId, executionId, deadline, result);
    return result;
  }

  // The callback completes `result`, so the future that it returns can be ignored.
  @SuppressWarnings("FutureReturnValueIgnored")
  private static void poll(
      Requests requests,
      String jobId,
      String executionId,
      long deadline,
      CompletableFuture<Execution> result) {
    long leftMs = Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
    Duration wait = Duration.ofMillis(Math.min(leftMs, LONGEST_POLL.toMillis()));
    requests
        .send(
            ApiRequest.get("/jobs", jobId, "executions", executionId)
                .parameter("wait", wait)
                .longPoll(wait),
            response -> new Execution(response.json(), jobId))
        .whenComplete((execution, thrown) -> {
          if (thrown != null) {
            result.completeExceptionally(thrown);
          } else if (execution.outcome().isPresent() || deadline - System.nanoTime() <= 0) {
            result.complete(execution);
          } else if (!result.isCancelled()) {
            poll(requests, jobId, executionId, deadline, result);
          }
        });
  }

  /** Runs {@link Executions#sendEvent} asynchronously. */
  public CompletableFuture<Boolean> sendEvent(
      String executionId, String name, @Nullable Object value) {
    return sendEvent(jobOf(executionId), executionId, name, value);
  }

  /** Runs {@link Executions#sendEvent} asynchronously. */
  public CompletableFuture<Boolean> sendEvent(
      String jobId,
      String executionId,
      String name,
      @Nullable Object value,
      RequestOption... options) {
    ApiRequest request = ApiRequest.post("/jobs", jobId, "executions", executionId, "events");
    return sendEvent(requests, request.with(options), name, value);
  }

  static CompletableFuture<Boolean> sendEvent(
      Requests requests, ApiRequest request, String name, @Nullable Object value) {
    DirectSend.EVENT.report();
    Object json = Payloads.encode(value, requests.codec());
    return requests.send(
        request.field("name", name).field("value", json).repeatable(),
        // After a lost response, the stored value can be this call's own.
        response ->
            response.json().bool("applied").orElse(false)
                || (response.followsLostResponse()
                    && Objects.equals(response.json().value("value"), json)));
  }

  /** Runs {@link Executions#cancel} asynchronously. */
  public CompletableFuture<Execution> cancel(String executionId, RequestOption... options) {
    return cancel(jobOf(executionId), executionId, options);
  }

  /** Runs {@link Executions#cancel} asynchronously. */
  public CompletableFuture<Execution> cancel(
      String jobId, String executionId, RequestOption... options) {
    return requests.send(
        ApiRequest.post("/jobs", jobId, "executions", executionId, "cancel")
            .with(options)
            .repeatable(),
        response -> new Execution(response.json(), jobId));
  }

  /** Runs {@link Executions#redeliver} asynchronously. */
  public CompletableFuture<Occurrence> redeliver(String executionId, RequestOption... options) {
    return redeliver(jobOf(executionId), executionId, options);
  }

  /** Runs {@link Executions#redeliver} asynchronously. */
  public CompletableFuture<Occurrence> redeliver(
      String jobId, String executionId, RequestOption... options) {
    return requests.send(
        ApiRequest.post("/jobs", jobId, "executions", executionId, "redeliver")
            .with(options)
            .once(requests.timeLimit()),
        response -> new Occurrence(response.json()));
  }

  /** Runs {@link Executions#redeliverAll} asynchronously. */
  public CompletableFuture<BulkResult> redeliverAll(
      ExecutionFilter filter, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/executions/redeliver");
    filter.apply(request);
    // A retry would also redeliver the executions that have already run again and still match.
    return requests.sendLong(
        request.with(options), response -> new BulkResult(response.json(), "taken", "left"));
  }

  /** Runs {@link Executions#previewRedeliverAll} asynchronously. */
  public CompletableFuture<BulkResult> previewRedeliverAll(
      ExecutionFilter filter, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/executions/redeliver");
    filter.apply(request);
    return requests.sendLong(
        request.with(options).parameter("dry_run", true).repeatable(),
        response -> new BulkResult(response.json(), "taken", "left"));
  }

  /** Runs {@link Executions#retryAll} asynchronously. */
  public CompletableFuture<BulkResult> retryAll(ExecutionFilter filter, RequestOption... options) {
    return retry(ApiRequest.post("/executions/retry").with(options), filter);
  }

  /** Runs {@link Executions#previewRetryAll} asynchronously. */
  public CompletableFuture<BulkResult> previewRetryAll(
      ExecutionFilter filter, RequestOption... options) {
    return retry(
        ApiRequest.post("/executions/retry").with(options).parameter("dry_run", true).repeatable(),
        filter);
  }

  /** Returns the job in an execution ID. */
  private static String jobOf(String executionId) {
    if (!executionId.matches(".+@-?\\d+")) {
      throw new IllegalArgumentException(
          "\"" + executionId + "\" is not an execution ID, such as nightly@1767323046006");
    }
    String job = executionId.substring(0, executionId.lastIndexOf('@'));
    return job.replaceFirst("^.*%2F", "").replace("%2E", ".");
  }

  private CompletableFuture<BulkResult> retry(ApiRequest request, ExecutionFilter filter) {
    filter.apply(request);
    return requests.sendLong(request, response -> new BulkResult(response.json(), "taken", "left"));
  }
}
