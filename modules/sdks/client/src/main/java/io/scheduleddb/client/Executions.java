package io.scheduleddb.client;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
   * Returns an execution.
   *
   * @throws ApiException with status 404 if the execution does not exist
   */
  public Execution get(String jobId, String executionId, RequestOption... options) {
    return Requests.await(async.get(jobId, executionId, options));
  }

  /** Returns the execution with this ID. */
  public Execution get(String executionId, RequestOption... options) {
    return Requests.await(async.get(executionId, options));
  }

  /** Returns the current state of a listed execution, with its result and logs. */
  public Execution get(Execution execution, RequestOption... options) {
    return get(execution.jobId().orElseThrow(), execution.executionId(), options);
  }

  /** Returns the steps, sleeps and groups of children of an execution, oldest first. */
  public List<Step> steps(String jobId, String executionId, RequestOption... options) {
    return Requests.await(async.steps(jobId, executionId, options));
  }

  /** Returns the steps of the execution with this ID, oldest first. */
  public List<Step> steps(String executionId, RequestOption... options) {
    return Requests.await(async.steps(executionId, options));
  }

  /**
   * Waits until an execution has finished, or until the timeout has passed.
   *
   * @return the execution, which has no {@link Execution#outcome()} if it is still open
   */
  public Execution await(String jobId, String executionId, Duration timeout) {
    return Requests.await(async.await(jobId, executionId, timeout));
  }

  /**
   * Waits for a triggered or redelivered execution, like {@link #await(String, String, Duration)}.
   */
  public Execution await(Occurrence started, Duration timeout) {
    return await(started.jobId(), started.executionId(), timeout);
  }

  /** Waits for the execution with this ID, like {@link #await(String, String, Duration)}. */
  public Execution await(String executionId, Duration timeout) {
    return Requests.await(async.await(executionId, timeout));
  }

  /** Waits for a listed execution, like {@link #await(String, String, Duration)}. */
  public Execution await(Execution execution, Duration timeout) {
    return await(execution.jobId().orElseThrow(), execution.executionId(), timeout);
  }

  /**
   * Sends an event to one execution, as {@link JobHandle#sendEvent} does.
   *
   * @return false if the name already had a value, or the {@link RequestOption#eventId} is known
   */
  public boolean sendEvent(
      String jobId,
      String executionId,
      String name,
      @Nullable Object value,
      RequestOption... options) {
    return Requests.await(async.sendEvent(jobId, executionId, name, value, options));
  }

  /** Sends an event to the execution with this ID. Returns false if the name had a value. */
  public boolean sendEvent(String executionId, String name, @Nullable Object value) {
    return Requests.await(async.sendEvent(executionId, name, value));
  }

  /** Cancels a listed execution that is open. */
  public Execution cancel(Execution execution, RequestOption... options) {
    return cancel(execution.jobId().orElseThrow(), execution.executionId(), options);
  }

  /** Cancels the open execution with this ID. The job keeps its schedule. */
  public Execution cancel(String executionId, RequestOption... options) {
    return Requests.await(async.cancel(executionId, options));
  }

  /**
   * Cancels one open execution. The job keeps its schedule.
   *
   * @throws ApiException with status 409 if the execution has finished or has not started
   */
  public Execution cancel(String jobId, String executionId, RequestOption... options) {
    return Requests.await(async.cancel(jobId, executionId, options));
  }

  /**
   * Runs a finished execution again, with the same ID.
   *
   * @param executionId the execution's {@link Execution#executionId()}
   * @return the reopened execution
   * @throws ApiException if the execution does not exist or is still open
   */
  public Occurrence redeliver(String jobId, String executionId, RequestOption... options) {
    return Requests.await(async.redeliver(jobId, executionId, options));
  }

  /** Runs the finished execution with this ID again. */
  public Occurrence redeliver(String executionId, RequestOption... options) {
    return Requests.await(async.redeliver(executionId, options));
  }

  /** Runs a listed execution again. */
  public Occurrence redeliver(Execution execution, RequestOption... options) {
    return redeliver(execution.jobId().orElseThrow(), execution.executionId(), options);
  }

  /**
   * Redelivers up to 1,000 executions that match a filter, except those of one-time jobs that have
   * completed since. If more match, continue with {@link BulkResult#nextCursor()}.
   */
  public BulkResult redeliverAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.redeliverAll(filter, options));
  }

  /**
   * Returns the result that {@link #redeliverAll} would have now, without redelivering anything.
   */
  public BulkResult previewRedeliverAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.previewRedeliverAll(filter, options));
  }

  /**
   * Starts the pending retries of up to 250 executions now. The filter must have no outcome. If
   * more match, continue with {@link BulkResult#nextCursor()}.
   */
  public BulkResult retryAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.retryAll(filter, options));
  }

  /** Returns the result that {@link #retryAll} would have now, without retrying anything. */
  public BulkResult previewRetryAll(ExecutionFilter filter, RequestOption... options) {
    return Requests.await(async.previewRetryAll(filter, options));
  }
}
