package io.scheduleddb.client;

import java.util.stream.Stream;

/**
 * Lists and redelivers executions across all jobs. For a single job, see {@link Jobs#executions}.
 *
 * <pre>{@code
 * ExecutionFilter failures = new ExecutionFilter().label("customer", "42");
 * client.executions().list(failures).forEach(System.out::println);
 * client.executions().redeliverAll(failures);
 * }</pre>
 */
public final class Executions {
  private final AsyncExecutions async;

  Executions(AsyncExecutions async) {
    this.async = async;
  }

  /** Returns the asynchronous form of these methods. */
  public AsyncExecutions async() {
    return async;
  }

  /** Lists finished executions, newest first. The stream fetches pages lazily. */
  public Stream<Execution> list(ExecutionFilter filter, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.page(filter, cursor, options)));
  }

  /**
   * Runs a finished execution again, with the same {@code webhook-id}.
   *
   * @param webhookId the execution's {@link Execution#webhookId()}
   * @return the reopened execution
   * @throws ApiException if the execution does not exist or is still open
   */
  public Occurrence redeliver(String jobId, String webhookId, RequestOption... options) {
    return Requests.await(async.redeliver(jobId, webhookId, options));
  }

  /**
   * Redelivers up to 1,000 executions that match a filter. If more match, continue with {@link
   * BulkResult#nextCursor()}.
   */
  public BulkResult redeliverAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.redeliverAll(filter, options));
  }

  /**
   * Returns the result that {@link #redeliverAll} would have now, without redelivering anything.
   * Requires a server of release 1.1 or later.
   */
  public BulkResult previewRedeliverAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.previewRedeliverAll(filter, options));
  }
}
