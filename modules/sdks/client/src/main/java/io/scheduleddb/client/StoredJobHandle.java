package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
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

  private static final long POLL_GRACE_MS = 250;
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

  /**
   * A request whose unique key was held.
   *
   * @param isOwn whether the receipt shows the requested queue and handler
   */
  record Duplicate(boolean isOwn) {}

  private final Requests requests;
  private final Jobs jobs;
  private final Task<?, R> task;
  private final String id;
  private final @Nullable Duplicate duplicate;

  /** The scheduled time of a new job, until the first wait has tried it. */
  private volatile @Nullable Instant expectedAt;

  /** Returns or throws the outcome of the latest read. It is null if that job was unfinished. */
  private volatile @Nullable Supplier<R> lastOutcome;

  StoredJobHandle(
      Requests requests,
      Jobs jobs,
      Task<?, R> task,
      String id,
      @Nullable Duplicate duplicate,
      @Nullable Instant expectedAt) {
    this.expectedAt = expectedAt;
    this.requests = requests;
    this.jobs = jobs;
    this.task = task;
    this.id = id;
    this.duplicate = duplicate;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public boolean isDuplicate() {
    return duplicate != null;
  }

  @Override
  public R result(Duration timeout) {
    ResultDeadline deadline = new ResultDeadline(timeout, requests.timeLimit());
    for (long pauseMs = 1; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      long polledAt = System.nanoTime();
      try {
        Optional<Execution> expected = pollExpected(deadline);
        if (expected.isPresent()) {
          return completedWith(expected.get());
        }
        Job first = read(deadline);
        // A cancelled job's attempt can still complete, even between these requests.
        boolean isCancelled = first.status() == JobStatus.CANCELLED;
        Optional<Instant> stopping = isCancelled ? stillOpen(deadline) : Optional.empty();
        Job job = isCancelled ? read(deadline) : first;
        Outcome status = FINISHED.get(job.status());
        if (status != null && stopping.isEmpty()) {
          Execution last = latest(deadline).flatMap(due -> execution(due, deadline)).orElse(null);
          lastOutcome = () -> resultOf(job, status, last);
          return resultOf(job, status, last);
        }
        lastOutcome = null;
        Optional<Instant> current = stopping.or(job::nextDue).or(() -> latest(deadline));
        if (deadline.leftMs() == 0) {
          Optional<Execution> open = current.flatMap(due -> execution(due, deadline));
          throw new ResultTimeoutException(id, timeout, state(job, open) + lastError(open));
        }
        Optional<Execution> completed = current.flatMap(due -> poll(due, deadline));
        if (completed.isPresent()) {
          return completedWith(completed.get());
        }
      } catch (ApiException | NoAnswerException e) {
        if (e instanceof ApiException refusal && isMissing(refusal)) {
          return remembered(refusal);
        }
        if (!isOutage(e)) {
          throw e;
        }
        if (deadline.leftMs() <= pauseMs) {
          pause(deadline.leftMs());
          throw new ResultTimeoutException(id, timeout, "in an unknown state: " + e.getMessage());
        }
      }
      // A poll returns at once if there is no open execution, as while predecessors are running.
      long spentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - polledAt);
      pause(Math.min(deadline.leftMs(), pauseMs - spentMs));
    }
  }

  private Optional<Execution> pollExpected(ResultDeadline deadline) {
    Instant due = expectedAt;
    expectedAt = null;
    return due == null || deadline.leftMs() == 0 ? Optional.empty() : poll(due, deadline);
  }

  private R completedWith(Execution execution) {
    Supplier<R> outcome = () -> task.resultOf(execution.json(), requests.codec());
    lastOutcome = outcome;
    return outcome.get();
  }

  private static boolean isOutage(RuntimeException e) {
    return e instanceof ApiException refusal
        ? refusal.status() == 429 || refusal.status() >= 500
        : !Thread.currentThread().isInterrupted();
  }

  private static boolean isMissing(ApiException e) {
    return e.code() == ProblemCode.JOB_NOT_FOUND;
  }

  private R remembered(ApiException missing) {
    Supplier<R> outcome = lastOutcome;
    if (outcome == null) {
      throw missing.explained(
          "a job in an outbox isn't stored until it is sent, and a finished job is deleted when its retention ends");
    }
    return outcome.get();
  }

  private Job read(ResultDeadline deadline) {
    Job job = jobs.get(id, RequestOption.timeLimit(deadline.forRequest()));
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

  private R resultOf(Job job, Outcome status, @Nullable Execution last) {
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
  private Optional<Instant> latest(ResultDeadline deadline) {
    RequestOption limit = RequestOption.timeLimit(deadline.forRequest());
    return Requests.await(jobs.async().executions(id, null, limit)).items().stream()
        .max(Comparator.comparing(each -> each.recordedAt().orElse(Instant.MAX)))
        .map(Execution::scheduledAt);
  }

  /** Returns the time of an open execution. The history lacks one that is in its first attempt. */
  private Optional<Instant> stillOpen(ResultDeadline deadline) {
    ApiRequest request =
        ApiRequest.get("/executions")
            .parameter("job", id)
            .parameter("status", "open")
            .timeLimit(deadline.forRequest());
    return Requests.await(requests.send(request, ApiResponse::json)).objects("executions").stream()
        .findFirst()
        .map(json -> new Execution(json, id).scheduledAt());
  }

  /** Waits for an execution to end. An overdue poll is abandoned, and the next read tells why. */
  private Optional<Execution> poll(Instant due, ResultDeadline deadline) {
    long waitMs = Math.min(deadline.leftMs(), LONGEST_POLL_MS);
    Duration wait = Duration.ofMillis(waitMs);
    ApiRequest request = executionRequest(due).parameter("wait", wait).longPoll(wait);
    var answered = requests.independent().send(request, this::completion);
    try {
      return Requests.await(
          answered
              .copy()
              .completeOnTimeout(Optional.empty(), waitMs + POLL_GRACE_MS, TimeUnit.MILLISECONDS));
    } finally {
      answered.cancel(true);
    }
  }

  /** Returns the execution if its result is that of the job. */
  private Optional<Execution> completion(ApiResponse response) {
    if (response.status() != 200) {
      return Optional.empty();
    }
    JsonObject json = response.json();
    String handler = json.object("input").flatMap(input -> input.string("handler")).orElse("");
    return Boolean.TRUE.equals(json.value("completed_job")) && handler.equals(task.name())
        ? Optional.of(new Execution(json, id))
        : Optional.empty();
  }

  private ApiRequest executionRequest(Instant due) {
    return ApiRequest.get("/jobs", id, "executions", due.toString()).maybeMissing();
  }

  private Optional<Execution> execution(Instant due, ResultDeadline deadline) {
    ApiRequest request = executionRequest(due).timeLimit(deadline.forRequest());
    ApiResponse response = Requests.await(requests.send(request, Function.identity()));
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

  private static String lastError(Optional<Execution> current) {
    return current.stream()
        .flatMap(each -> each.attempts().stream())
        .flatMap(attempt -> attempt.errorMessage().stream())
        .reduce((earlier, later) -> later)
        .map(error -> "; its last error: " + error)
        .orElse("");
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
  public boolean sendEvent(String name, @Nullable Object value) {
    requireOwnJob();
    return jobs.sendEvent(id, name, value);
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value, String eventId) {
    requireOwnJob();
    return jobs.sendEvent(id, name, value, RequestOption.eventId(eventId));
  }

  @Override
  public void cancel() {
    try {
      requireOwnJob();
      jobs.cancel(id);
    } catch (ApiException e) {
      if (!e.type().endsWith("conflict") && !isMissing(e)) {
        throw e;
      }
    }
  }

  private void requireOwnJob() {
    if (duplicate != null && !duplicate.isOwn()) {
      throw new IllegalStateException(
          "the job \"%s\" holds the unique key, but has another queue or handler; expected a job of %s"
              .formatted(id, task));
    }
  }

  @Override
  public String toString() {
    return "job " + id;
  }
}
