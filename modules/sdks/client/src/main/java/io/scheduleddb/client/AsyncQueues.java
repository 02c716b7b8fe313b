package io.scheduleddb.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The asynchronous form of {@link Queues}. {@link AsyncJobs} describes how its futures behave. */
public final class AsyncQueues {
  private static final String QUEUES = "/queues";

  private final Requests requests;

  AsyncQueues(Requests requests) {
    this.requests = requests;
  }

  /** Runs {@link Queues#get} asynchronously. */
  public CompletableFuture<Queue> get(String name, RequestOption... options) {
    return requests.send(ApiRequest.get(QUEUES, name).with(options), AsyncQueues::queue);
  }

  /**
   * Fetches one page of {@link Queues#list}.
   *
   * @param cursor the previous page's {@link Page#nextCursor()}, or null for the first page
   */
  public CompletableFuture<Page<Queue>> page(@Nullable String cursor, RequestOption... options) {
    return requests.page(ApiRequest.get(QUEUES).with(options), cursor, "queues", Queue::new);
  }

  /** Runs {@link Queues#set} asynchronously. */
  public CompletableFuture<Queue> set(String name, QueueLimits limits, RequestOption... options) {
    ApiRequest request = ApiRequest.put(QUEUES, name);
    limits.apply(request);
    return requests.send(request.with(options), AsyncQueues::queue);
  }

  /** Runs {@link Queues#update} asynchronously. */
  public CompletableFuture<Queue> update(
      String name, QueueLimits changes, RequestOption... options) {
    ApiRequest request = ApiRequest.patch(QUEUES, name);
    changes.apply(request);
    return requests.send(request.with(options), AsyncQueues::queue);
  }

  /** Runs {@link Queues#pause} asynchronously. */
  public CompletableFuture<Queue> pause(String name, RequestOption... options) {
    return act(name, "pause", options);
  }

  /** Runs {@link Queues#resume} asynchronously. */
  public CompletableFuture<Queue> resume(String name, RequestOption... options) {
    return act(name, "resume", options);
  }

  private CompletableFuture<Queue> act(String name, String action, RequestOption... options) {
    return requests.send(
        ApiRequest.post(QUEUES, name, action).with(options).repeatable(), AsyncQueues::queue);
  }

  /** Runs {@link Queues#delete} asynchronously. */
  public CompletableFuture<Boolean> delete(String name, RequestOption... options) {
    return requests.delete(ApiRequest.delete(QUEUES, name).with(options));
  }

  /**
   * Runs one step of {@link Queues#empty} or, with {@code dryRun}, of {@link Queues#previewEmpty}.
   *
   * @param cursor the previous step's {@link BulkResult#nextCursor()}, or null for the first step
   */
  public CompletableFuture<BulkResult> emptyStep(
      String name, boolean dryRun, @Nullable String cursor, RequestOption... options) {
    ApiRequest request =
        ApiRequest.post(QUEUES, name, "empty")
            .with(options)
            .parameter("dry_run", dryRun)
            .repeatable();
    return requests.sendLong(
        cursor == null ? request : request.parameter("cursor", cursor),
        response -> new BulkResult(response.json(), "cancelled", "left"));
  }

  private static Queue queue(ApiResponse response) {
    return new Queue(response.json());
  }
}
