package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates jobs, and looks after them.
 *
 * <p>Each method throws an {@link ApiException} when the server refuses, and a {@link
 * NoAnswerException} when no node answers in time or the thread is interrupted. What may be
 * repeated safely is repeated until then.
 */
public final class Jobs {
  private final AsyncJobs async;

  Jobs(AsyncJobs async) {
    this.async = async;
  }

  /** The same without waiting. */
  public AsyncJobs async() {
    return async;
  }

  /**
   * Creates a job. Although the request may be sent several times, there is one job: each call has
   * an idempotency key.
   */
  public Job create(NewJob job, RequestOption... options) {
    return Requests.await(async.create(job, options));
  }

  /** When such a job would be due next; five times at most. Nothing is created. */
  public List<Instant> preview(NewJob job, RequestOption... options) {
    return Requests.await(async.preview(job, options));
  }

  /**
   * Creates up to 10 000 jobs at once. One that is refused doesn't keep the others from being
   * stored: look at {@link BatchResult#refusals()}.
   */
  public BatchResult createAll(Collection<NewJob> jobs, RequestOption... options) {
    return Requests.await(async.createAll(jobs, options));
  }

  /** Creates all of these jobs, or none when one is refused. */
  public BatchResult createAllOrNone(Collection<NewJob> jobs, RequestOption... options) {
    return Requests.await(async.createAllOrNone(jobs, options));
  }

  /** Shows a job; status 404 when there is none. */
  public Job get(String id, RequestOption... options) {
    return Requests.await(async.get(id, options));
  }

  /** Shows a job, if there is one. */
  public Optional<Job> find(String id, RequestOption... options) {
    return Requests.await(async.find(id, options));
  }

  /**
   * Lists jobs in the order of their creation. The stream asks for a page at a time, whenever it
   * needs one.
   */
  public Stream<Job> list(JobFilter filter, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.page(filter, cursor, options)));
  }

  /** Shows when a job is due next. */
  public List<Instant> next(String id, int count, RequestOption... options) {
    return Requests.await(async.next(id, count, options));
  }

  /** Puts a job in the place of the one with this id, or creates it. */
  public Job replace(String id, NewJob job, RequestOption... options) {
    return Requests.await(async.replace(id, job, options));
  }

  /** Changes some fields of a job. */
  public Job change(String id, JobChange change, RequestOption... options) {
    return Requests.await(async.change(id, change, options));
  }

  /** Has a job make no calls until it is resumed. */
  public Job pause(String id, RequestOption... options) {
    return Requests.await(async.pause(id, options));
  }

  /** Has a job make no calls for a time. */
  public Job pause(String id, Duration span, RequestOption... options) {
    return Requests.await(async.pause(id, span, options));
  }

  /** Lets a paused job go on. */
  public Job resume(String id, RequestOption... options) {
    return Requests.await(async.resume(id, options));
  }

  /** Makes a call now, beside the schedule. */
  public Occurrence trigger(String id, RequestOption... options) {
    return Requests.await(async.trigger(id, options));
  }

  /** Ends a job and keeps its history. No call of it begins after this. */
  public Cancellation cancel(String id, RequestOption... options) {
    return Requests.await(async.cancel(id, options));
  }

  /**
   * Removes a job and its history.
   *
   * @return whether there was one
   */
  public boolean delete(String id, RequestOption... options) {
    return Requests.await(async.delete(id, options));
  }

  /** Shows what a job did, the newest first. The stream asks for a page whenever it needs one. */
  public Stream<Execution> executions(String id, RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.executions(id, cursor, options)));
  }

  /**
   * Does one thing to the jobs that a filter finds, which needs a condition; to 1000 at most, and
   * {@link BulkResult#nextCursor()} says where to go on.
   */
  public BulkResult changeAll(JobFilter filter, BulkAction action, RequestOption... options) {
    return Requests.await(async.changeAll(filter, action, options));
  }

  /**
   * Returns the result that {@link #changeAll} would have now, without changing any job. Requires a
   * server of release 1.1 or later.
   */
  public BulkResult previewChangeAll(
      JobFilter filter, BulkAction action, RequestOption... options) {
    return Requests.await(async.previewChangeAll(filter, action, options));
  }
}
