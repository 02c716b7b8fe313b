package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The handle of a job that is in the cluster.
 *
 * <p>A job can be moved, replaced or redelivered, so its status decides whether it has finished.
 * The long poll of its current execution only tells when to read it again.
 */
final class StoredJobHandle<R extends @Nullable Object> implements JobHandle<R> {
  /** Stays below 15 seconds, a common response timeout of proxies. */
  private static final long LONGEST_POLL_MS = 10_000;

  private static final long LONGEST_PAUSE_MS = 1000;
  private static final Map<JobStatus, Outcome> FINISHED =
      Map.of(
          JobStatus.COMPLETED,
          Outcome.COMPLETED,
          JobStatus.FAILED,
          Outcome.FAILED,
          JobStatus.TIMEOUT,
          Outcome.TIMEOUT,
          JobStatus.CANCELLED,
          Outcome.CANCELLED);

  private final Requests requests;
  private final Jobs jobs;
  private final Task<?, R> task;
  private final String id;
  private final boolean isDuplicate;

  StoredJobHandle(Requests requests, Jobs jobs, Task<?, R> task, String id, boolean isDuplicate) {
    this.requests = requests;
    this.jobs = jobs;
    this.task = task;
    this.id = id;
    this.isDuplicate = isDuplicate;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public boolean isDuplicate() {
    return isDuplicate;
  }

  @Override
  public R result(Duration timeout) {
    long start = System.nanoTime();
    long limitMs = Math.max(0, TimeUnit.MILLISECONDS.convert(timeout));
    for (long pauseMs = 1; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      Job job = read();
      Outcome status = FINISHED.get(job.status());
      if (status != null) {
        return resultOf(job, status);
      }
      long leftMs = Math.max(0, limitMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      long polledAt = System.nanoTime();
      Optional<Execution> current =
          job.nextDue()
              .or(this::latest)
              .flatMap(due -> execution(due, Math.min(leftMs, LONGEST_POLL_MS)));
      if (leftMs == 0) {
        throw new ResultTimeoutException(id, timeout, state(job, current));
      }
      // A poll returns at once if there is no open execution, as while predecessors are running.
      pause(
          Math.min(leftMs, pauseMs) - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - polledAt));
    }
  }

  private Job read() {
    Job job = jobs.get(id);
    String handler = job.handler().orElse("");
    if (!handler.equals(task.name())) {
      throw new IllegalStateException(
          "the job \"%s\" has the handler \"%s\"; expected a job of %s"
              .formatted(id, handler, task));
    }
    if (job.isRecurring() || job.isManual()) {
      throw new IllegalStateException(
          "the job \""
              + id
              + "\" is not a one-time job, so it has no single result; use executions().await");
    }
    return job;
  }

  private R resultOf(Job job, Outcome status) {
    Execution last = latest().flatMap(due -> execution(due, 0)).orElse(null);
    Outcome outcome = last == null ? null : last.outcome().orElse(null);
    // A job that was replaced and then cancelled still has the execution of its earlier version.
    boolean hasRun =
        outcome == Outcome.COMPLETED || outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT;
    if (last == null || outcome == null || (hasRun && status == Outcome.CANCELLED)) {
      throw status == Outcome.COMPLETED
          ? new IllegalStateException(
              "the job \"" + id + "\" has completed, but its result is no longer in the history")
          : new JobOutcomeException(job, status, null);
    }
    if (outcome != Outcome.COMPLETED) {
      throw new JobOutcomeException(job, outcome, last);
    }
    return task.resultOf(last.json(), requests.codec());
  }

  /** Returns the scheduled time of an open execution, or else of the one that ended last. */
  private Optional<Instant> latest() {
    return Requests.await(jobs.async().executions(id, null)).items().stream()
        .max(Comparator.comparing(each -> each.recordedAt().orElse(Instant.MAX)))
        .map(Execution::scheduledAt);
  }

  private Optional<Execution> execution(Instant due, long waitMs) {
    Duration wait = Duration.ofMillis(waitMs);
    ApiRequest request =
        ApiRequest.get("/jobs", id, "executions", due.toString())
            .parameter("wait", wait)
            .timeLimit(waitMs == 0 ? requests.timeLimit() : requests.timeLimitForWaiting(wait))
            .maybeMissing();
    ApiResponse response =
        Requests.await(requests.independent().send(request, Function.identity()));
    return response.status() == 200
        ? Optional.of(new Execution(response.json(), id))
        : Optional.empty();
  }

  private static String state(Job job, Optional<Execution> current) {
    Optional<JsonObject> json = current.map(Execution::json);
    return json.flatMap(each -> each.string("waiting_for"))
        .map(cause ->
            "waiting in the queue \"%s\" (waiting_for: %s)"
                .formatted(job.queue().orElse(""), cause))
        .or(() -> json.flatMap(each -> each.string("state")))
        .orElse(EnumNames.of(job.status()));
  }

  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw NoAnswerException.interrupted(e);
    }
  }

  @Override
  public void cancel() {
    try {
      jobs.cancel(id);
    } catch (ApiException e) {
      if (!e.type().endsWith("conflict")) {
        throw e;
      }
    }
  }

  @Override
  public String toString() {
    return "job " + id;
  }
}
