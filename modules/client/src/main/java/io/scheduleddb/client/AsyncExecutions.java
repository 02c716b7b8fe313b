package io.scheduleddb.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What {@link Executions} does, without waiting for it; see {@link AsyncJobs}. */
public final class AsyncExecutions {
  private final Requests requests;

  AsyncExecutions(Requests requests) {
    this.requests = requests;
  }

  /**
   * One page of {@link Executions#list}.
   *
   * @param cursor names the page, as the one before has it; null: the first
   */
  public CompletableFuture<Page<Execution>> page(
      ExecutionFilter filter, @Nullable String cursor, RequestOption... options) {
    ApiRequest request = ApiRequest.get("/executions");
    filter.apply(request);
    return requests.page(request.with(options), cursor, "executions", Execution::new);
  }

  /** See {@link Executions#redeliver}. */
  public CompletableFuture<Occurrence> redeliver(
      String jobId, String webhookId, RequestOption... options) {
    return requests.send(
        ApiRequest.post("/jobs", jobId, "executions", webhookId, "redeliver").with(options).once(),
        response -> new Occurrence(response.json()));
  }

  /** See {@link Executions#redeliverAll}. */
  public CompletableFuture<BulkResult> redeliverAll(
      ExecutionFilter filter, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/executions/redeliver");
    filter.apply(request);
    // What is open by then isn't taken again.
    return requests.sendLong(
        request.with(options).repeatable(),
        response -> new BulkResult(response.json(), "taken", "left"));
  }

  /** See {@link Executions#previewRedeliverAll}. */
  public CompletableFuture<BulkResult> previewRedeliverAll(
      ExecutionFilter filter, RequestOption... options) {
    ApiRequest request = ApiRequest.post("/executions/redeliver");
    filter.apply(request);
    return requests.sendLong(
        request.with(options).parameter("dry_run", true).repeatable(),
        response -> new BulkResult(response.json(), "taken", "left"));
  }
}
