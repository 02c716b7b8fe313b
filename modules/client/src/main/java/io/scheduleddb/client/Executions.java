package io.scheduleddb.client;

import java.util.stream.Stream;

/**
 * What became of due instants, over all jobs; for one job see {@link Jobs#executions}.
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

  /** The same without waiting. */
  public AsyncExecutions async() {
    return async;
  }

  /** Lists what is over, the newest first. The stream asks for a page whenever it needs one. */
  public Stream<Execution> list(ExecutionFilter filter, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.page(filter, cursor, options)));
  }

  /**
   * Tries an execution that is over once more, under the same {@code webhook-id}.
   *
   * @param webhookId see {@link Execution#webhookId()}
   */
  public Occurrence redeliver(String jobId, String webhookId, RequestOption... options) {
    return Requests.await(async.redeliver(jobId, webhookId, options));
  }

  /**
   * Tries everything that such a list shows once more; 1000 at most, and {@link
   * BulkResult#nextCursor()} says where to go on.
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
