package io.scheduleddb.client;

import java.util.stream.Stream;

/** Manages queues, which limit the combined concurrency and rate of their jobs' calls. */
public final class Queues {
  private final AsyncQueues async;

  Queues(AsyncQueues async) {
    this.async = async;
  }

  /** Returns the asynchronous form of these methods. */
  public AsyncQueues async() {
    return async;
  }

  /** Returns a queue. Queues exist implicitly, so this succeeds for any valid name. */
  public Queue get(String name, RequestOption... options) {
    return Requests.await(async.get(name, options));
  }

  /** Lists queues by name. The stream fetches pages lazily. */
  public Stream<Queue> list(RequestOption... options) {
    return Page.stream(cursor -> Requests.await(async.page(cursor, options)));
  }

  /** Replaces the limits of a queue. */
  public Queue set(String name, QueueLimits limits, RequestOption... options) {
    return Requests.await(async.set(name, limits, options));
  }

  /**
   * Changes the given limits of a queue, and keeps the others. To remove one, {@linkplain
   * QueueLimits#set set} it to null.
   */
  public Queue update(String name, QueueLimits changes, RequestOption... options) {
    return Requests.await(async.update(name, changes, options));
  }

  /** Pauses a queue. None of its calls start until it is resumed. */
  public Queue pause(String name, RequestOption... options) {
    return Requests.await(async.pause(name, options));
  }

  /** Resumes a paused queue. */
  public Queue resume(String name, RequestOption... options) {
    return Requests.await(async.resume(name, options));
  }

  /**
   * Deletes a queue's settings. Its jobs stay in the queue, without limits.
   *
   * @return whether the queue had settings
   */
  public boolean delete(String name, RequestOption... options) {
    return Requests.await(async.delete(name, options));
  }

  /**
   * Cancels the executions that wait in a queue. Recurring jobs keep their schedules, and
   * executions that are running, in backoff or not yet due are not affected.
   *
   * @return the number of cancelled executions
   */
  public long empty(String name, RequestOption... options) {
    return emptyInSteps(name, false, options);
  }

  /** Returns the number of executions that {@link #empty} would cancel now. */
  public long previewEmpty(String name, RequestOption... options) {
    return emptyInSteps(name, true, options);
  }

  private long emptyInSteps(String name, boolean dryRun, RequestOption... options) {
    long cancelled = 0;
    String cursor = null;
    do {
      BulkResult step = Requests.await(async.emptyStep(name, dryRun, cursor, options));
      cancelled += step.done();
      cursor = step.nextCursor().orElse(null);
    } while (cursor != null);
    return cancelled;
  }
}
