package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads and manages jobs.
 *
 * <p>Every method throws an {@link ApiException} if the server rejects the request, and a {@link
 * NoAnswerException} if no node responds within the time limit or the thread is interrupted.
 * Requests that are safe to repeat are retried until that limit.
 */
public final class Jobs {
  private final AsyncJobs async;

  Jobs(AsyncJobs async) {
    this.async = async;
  }

  /** Returns the asynchronous form of these methods. */
  public AsyncJobs async() {
    return async;
  }

  /**
   * Creates a job. The request carries an idempotency key, so retries never create a duplicate.
   * Concurrent calls are combined into batches, but each call keeps its own result and key.
   *
   * @param job the schedule and settings of the job
   * @return the stored job, including its generated ID if none was set
   * @throws ApiException if a field is invalid, or a different job has the same ID
   */
  public Job create(NewJob job, RequestOption... options) {
    return Requests.await(async.create(job, /* isAwaited= */ true, options));
  }

  /**
   * Creates a job at a lower cost than {@link #create}, and returns only its ID.
   *
   * <p>Unless you set an ID, a unique key or an idempotency key, the client generates the ID. The
   * server recognizes a retry by that ID, so retries create one job, provided that no caller
   * deletes or replaces the job before this method returns.
   *
   * @param job typically starts with {@link NewJob#now}; without a schedule, it runs now
   * @throws ApiException if a field is invalid, or a different job has the same ID
   */
  public EnqueuedJob enqueue(NewJob job, RequestOption... options) {
    return Requests.await(async.enqueue(job, /* isAwaited= */ true, options));
  }

  /**
   * Validates a job without creating it.
   *
   * @return up to five of the job's upcoming scheduled times
   */
  public List<Instant> preview(NewJob job, RequestOption... options) {
    return Requests.await(async.preview(job, options));
  }

  /**
   * Creates up to 10,000 jobs in one request. A rejected job does not prevent the others from being
   * stored, so check {@link BatchResult#refusals()}.
   *
   * @return one result per job, in the same order
   */
  public BatchResult createAll(Collection<NewJob> jobs, RequestOption... options) {
    return Requests.await(async.createAll(jobs, options));
  }

  /** Creates jobs atomically: if any job is rejected, none is stored. */
  public BatchResult createAllOrNone(Collection<NewJob> jobs, RequestOption... options) {
    return Requests.await(async.createAllOrNone(jobs, options));
  }

  /**
   * Returns a job.
   *
   * @throws ApiException with status 404 if the job does not exist
   */
  public Job get(String id, RequestOption... options) {
    return Requests.await(async.get(id, options));
  }

  /** Returns a job, or empty if it does not exist. */
  public Optional<Job> find(String id, RequestOption... options) {
    return Requests.await(async.find(id, options));
  }

  /** Lists the jobs that match a filter, in creation order. The stream fetches pages lazily. */
  public Stream<Job> list(JobFilter filter, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.page(filter, cursor, options)));
  }

  /**
   * Returns a job's upcoming scheduled times.
   *
   * @param count the maximum number of times to return
   */
  public List<Instant> next(String id, int count, RequestOption... options) {
    return Requests.await(async.next(id, count, options));
  }

  /**
   * Replaces the job with this ID, or creates it if it does not exist. Fields that {@code job} does
   * not set return to their defaults.
   *
   * @return the stored job
   */
  public Job replace(String id, NewJob job, RequestOption... options) {
    return Requests.await(async.replace(id, job, options));
  }

  /**
   * Updates the fields that {@code change} sets, and leaves the others unchanged.
   *
   * @return the updated job
   * @see RequestOption#ifRevision
   */
  public Job change(String id, JobChange change, RequestOption... options) {
    return Requests.await(async.change(id, change, options));
  }

  /**
   * Pauses a job until it is resumed. The pause holds everything that isn't running, including
   * retries.
   *
   * @return the paused job
   */
  public Job pause(String id, RequestOption... options) {
    return Requests.await(async.pause(id, options));
  }

  /**
   * Pauses a job temporarily.
   *
   * @param span the time after which the job resumes automatically
   * @return the paused job
   */
  public Job pause(String id, Duration span, RequestOption... options) {
    return Requests.await(async.pause(id, span, options));
  }

  /**
   * Resumes a paused job, or restarts a cancelled recurring job at its next time. By default, the
   * job's {@link MisfirePolicy} decides which scheduled times of the pause still run.
   *
   * @return the resumed job
   */
  public Job resume(String id, RequestOption... options) {
    return Requests.await(async.resume(id, options));
  }

  /**
   * Resumes a paused job, and overrides its misfire policy for this pause.
   *
   * @param policy which scheduled times of the pause still run
   * @return the resumed job
   */
  public Job resume(String id, MisfirePolicy policy, RequestOption... options) {
    return Requests.await(async.resume(id, policy, options));
  }

  /**
   * Ends the failure of a recurring or manual job that someone has handled by hand, and resolves
   * its alert. The next failure is reported again.
   *
   * @return the job, which is now healthy
   */
  public Job acknowledge(String id, RequestOption... options) {
    return Requests.await(async.acknowledge(id, options));
  }

  /**
   * Runs a job now, or after its open executions. A recurring job gets an extra execution with a
   * new {@code webhook-id}, and its schedule is unchanged. A one-time job starts its pending
   * execution or retry instead, if it has one.
   *
   * @return the execution that runs
   */
  public Occurrence trigger(String id, RequestOption... options) {
    return Requests.await(async.trigger(id, options));
  }

  /**
   * Runs a job like {@link #trigger}, with this payload instead of the job's.
   *
   * @return the new execution, which {@link Executions#await} can wait for
   */
  public Occurrence triggerWith(String id, Object payload, RequestOption... options) {
    return Requests.await(async.triggerWith(id, payload, options));
  }

  /**
   * Sends an event to a one-time job, as {@link JobHandle#sendEvent} does. For a recurring job, use
   * {@link Executions#sendEvent}.
   *
   * @return false if the name already had a value, or the {@link RequestOption#eventId} is known
   */
  public boolean sendEvent(
      String id, String name, @Nullable Object value, RequestOption... options) {
    return Requests.await(async.sendEvent(id, name, value, options));
  }

  /** Returns the newest run of all jobs that are connected to this job by dependencies. */
  public JobGraph graph(String id, RequestOption... options) {
    return Requests.await(async.graph(id, options));
  }

  /** Returns one run of all jobs that are connected to this job by dependencies. */
  public JobGraph graph(String id, Instant scheduledAt, RequestOption... options) {
    return Requests.await(async.graph(id, scheduledAt, options));
  }

  /**
   * Starts the job's pending retries now. This creates no execution: the call keeps its {@code
   * webhook-id} and counts as one of the job's attempts.
   *
   * @param id the job's id
   * @param options options for this request
   * @return the job
   * @throws ApiException with status 409 if the job isn't waiting for a retry
   */
  public Job retry(String id, RequestOption... options) {
    return Requests.await(async.retry(id, options));
  }

  /**
   * Cancels a job and keeps its history. No call of the job starts after this method returns.
   *
   * @return a result that indicates whether a call was already in flight
   */
  public Cancellation cancel(String id, RequestOption... options) {
    return Requests.await(async.cancel(id, options));
  }

  /**
   * Deletes a job and its history.
   *
   * @return whether the job existed
   */
  public boolean delete(String id, RequestOption... options) {
    return Requests.await(async.delete(id, options));
  }

  /** Lists a job's executions, newest first. The stream fetches pages lazily. */
  public Stream<Execution> executions(String id, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.executions(id, cursor, options)));
  }

  /**
   * Applies an action to up to 1,000 jobs that match a filter. If more match, continue with {@link
   * BulkResult#nextCursor()}.
   *
   * @param filter must have at least one condition
   * @return the number of jobs changed and rejected
   */
  public BulkResult changeAll(JobFilter filter, BulkAction action, RequestOption... options) {
    return Requests.await(async.changeAll(filter, action, options));
  }

  /** Returns the result that {@link #changeAll} would have now, without changing any job. */
  public BulkResult previewChangeAll(
      JobFilter filter, BulkAction action, RequestOption... options) {
    return Requests.await(async.previewChangeAll(filter, action, options));
  }
}
