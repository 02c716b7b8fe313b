package io.scheduleddb.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous form of {@link Executions}. {@link AsyncJobs} describes how its futures behave.
 */
public final class AsyncExecutions {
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

  /** Runs {@link Executions#redeliver} asynchronously. */
  public CompletableFuture<Occurrence> redeliver(
      String jobId, String webhookId, RequestOption... options) {
    return requests.send(
        ApiRequest.post("/jobs", jobId, "executions", webhookId, "redeliver").with(options).once(),
        response -> new Occurrence(response.json()));
  }

  /** Runs {@link Executions#redeliverAll} asynchronously. */
  public CompletableFuture<BulkResult> redeliverAll(
      ExecutionFilter filter, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/executions/redeliver");
    filter.apply(request);
    // Safe to repeat, because the server skips executions that were already reopened.
    return requests.sendLong(
        request.with(options).repeatable(),
        response -> new BulkResult(response.json(), "taken", "left"));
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
}
