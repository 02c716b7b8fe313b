package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.replay.HandlerPass;
import io.scheduleddb.client.replay.HandlerThreads;
import io.scheduleddb.client.replay.Retries;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The context of a handler: the fields of its lease, and the lease's changing state. */
final class LeasedJob implements JobContext {
  private final JsonObject lease;
  private final PayloadCodec codec;
  private final LeaseState state;
  private final @Nullable StepOrigin origin;
  private volatile @Nullable LeaseSteps steps;
  private volatile boolean hasEnded;
  private volatile boolean hasReadLastAttempt;
  private final HandlerThreads threads = new HandlerThreads();

  /** Creates the context. The origin is null for a callback. */
  LeasedJob(JsonObject lease, PayloadCodec codec, LeaseState state, @Nullable StepOrigin origin) {
    this.lease = lease;
    this.codec = codec;
    this.origin = origin;
    this.state = state;
  }

  @Override
  public String jobId() {
    return lease.string("job_id").orElseThrow();
  }

  @Override
  public String handler() {
    return lease.string("handler").orElse("");
  }

  @Override
  public String webhookId() {
    return lease.string("execution_id").orElseThrow();
  }

  @Override
  public Instant scheduledAt() {
    return lease.instant("scheduled_at").orElseThrow();
  }

  @Override
  public Optional<Instant> movedFrom() {
    return lease.instant("moved_from");
  }

  @Override
  public int attempt() {
    return Math.toIntExact(lease.integer("attempt").orElseThrow());
  }

  @Override
  public boolean isLastAttempt() {
    LeaseSteps used = steps;
    hasReadLastAttempt = true;
    return used == null ? state.isLastAttempt() : used.pass().outcome().isLastAttempt();
  }

  @Override
  public int priority() {
    return lease.integer("priority").map(Math::toIntExact).orElse(JobContext.super.priority());
  }

  @Override
  public Optional<String> concurrencyKey() {
    return lease.string("concurrency_key");
  }

  @Override
  public long fence() {
    return lease.integer("fence").orElseThrow();
  }

  @Override
  public Optional<String> traceparent() {
    return lease.string("traceparent");
  }

  @Override
  public List<Predecessor> predecessors() {
    return lease.objects("after").stream().map(Predecessor::new).toList();
  }

  @Override
  public @Nullable Object payload() {
    return lease.value("data");
  }

  @Override
  public @Nullable Object payload(Type type) {
    return Payloads.decode(payload(), type, codec);
  }

  @Override
  public String payloadJson() {
    return JsonWriter.write(payload());
  }

  @Override
  public <T> Optional<T> checkpoint(Class<T> type) {
    return Optional.ofNullable(Payloads.<T>decode(latestCheckpoint(), type, codec));
  }

  @Override
  public Optional<String> checkpointJson() {
    return Optional.ofNullable(latestCheckpoint()).map(JsonWriter::write);
  }

  private @Nullable Object latestCheckpoint() {
    Object saved = state.checkpoint();
    return saved == null ? lease.value("checkpoint") : saved;
  }

  @Override
  public void saveCheckpoint(Object value) {
    prepareCheckpoint(value).run();
  }

  @Override
  public void saveCheckpointJson(String json) {
    prepareCheckpointJson(json).run();
  }

  @Override
  public Runnable prepareCheckpoint(Object value) {
    // The text is a copy, so the handler can go on changing the value.
    return prepareCheckpointJson(JsonWriter.write(Payloads.encode(value, codec)));
  }

  @Override
  public Runnable prepareCheckpointJson(String json) {
    Object checkpoint = LeaseReport.checkedCheckpoint(JsonReader.read(json));
    return () -> state.saveCheckpoint(checkpoint);
  }

  @Override
  public void progress(double fraction) {
    state.progress(LeaseReport.checkedProgress(fraction));
  }

  @Override
  public void progress(String message) {
    state.message(LeaseReport.shortenedMessage(message));
  }

  @Override
  public void log(String line) {
    state.log(String.valueOf(line));
  }

  @Override
  public void workThread(@Nullable Thread thread) {
    state.workThread(thread);
    threads.workThread(thread);
  }

  @Override
  public void result(Object value) {
    state.result(LeaseReport.shortenedResult(Payloads.encode(value, codec)));
  }

  @Override
  public void result(Object value, Type type) {
    state.result(LeaseReport.shortenedResult(Payloads.encodeChecked(value, type, codec)));
  }

  @Override
  public void resultJson(String json) {
    state.result(LeaseReport.shortenedResult(JsonReader.read(json)));
  }

  @Override
  public Optional<StopReason> stopReason() {
    return Optional.ofNullable(state.stopReason());
  }

  @Override
  public void completeIfStopped(boolean enabled) {
    state.completeIfStopped(enabled);
  }

  @Override
  public boolean isTimedOut() {
    return state.isTimedOut();
  }

  @Override
  public @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    return steps().step(name, type, work, scope);
  }

  @Override
  public @Nullable Object tryStep(
      String name, Type type, int attempts, Duration backoff, Callable<?> work, StepScope scope)
      throws Exception {
    return steps().tryStep(name, new Retries(attempts, backoff), type, work, scope);
  }

  @Override
  public <T extends @Nullable Object> List<T> all(
      int concurrency, List<? extends Callable<T>> branches) throws Exception {
    return steps().all(concurrency, branches);
  }

  @Override
  public boolean changed(String name) {
    return steps().pass().changed(name);
  }

  @Override
  public void retire(Pattern names) {
    steps().pass().retire(names.asPredicate());
  }

  @Override
  public String idempotencyKey(String step) {
    LeaseSteps used = steps;
    return used == null ? HandlerPass.firstKey(lease.asMap(), step) : used.pass().key(step);
  }

  @Override
  public void sleep(String name, Duration duration) {
    steps().waits().sleep(name, duration);
  }

  @Override
  public void sleepUntil(String name, Instant time) {
    steps().waits().sleepUntil(name, time);
  }

  @Override
  public void snooze(Duration delay) {
    steps().waits().snooze(delay);
  }

  @Override
  public ChildGroup childrenAllowingIncomplete(
      String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    return steps().waits().children(name, jobs, timeout);
  }

  @Override
  public <P extends @Nullable Object, R extends @Nullable Object> R call(
      String name, Task<P, R> task, P payload) {
    return steps().waits().call(name, task, payload);
  }

  @Override
  public <T> EventResult<T> waitForEvent(String name, Type type, Duration timeout) {
    return steps().waits().event(name, type, timeout);
  }

  @Override
  public AnyEvent waitForAny(String name, List<String> events, Duration timeout) {
    return steps().waits().anyEvent(name, events, timeout);
  }

  @Override
  public AnyEvent waitForAny(String name, List<String> events, Instant deadline) {
    return steps().waits().anyEvent(name, events, deadline);
  }

  @Override
  public boolean isSuspended() {
    LeaseSteps used = steps;
    return used != null && used.pass().outcome().isSuspended();
  }

  private synchronized LeaseSteps steps() {
    LeaseSteps used = steps;
    if (used == null) {
      if (hasEnded) {
        throw new IllegalStateException("the handler has already ended in " + this);
      }
      used = new LeaseSteps(lease, state, origin, threads);
      steps = used;
      if (hasReadLastAttempt) {
        // The pass must know what the handler was told before its first step.
        var _ = isLastAttempt();
      }
    }
    return used;
  }

  private synchronized void end() {
    hasEnded = true;
    LeaseSteps used = steps;
    if (used != null) {
      used.pass().end("the handler has already ended in " + this);
    }
  }

  /**
   * Runs the handler in its interceptors.
   *
   * @return the report of its wait, or null if it has finished
   */
  @Nullable LeaseReport run(List<HandlerInterceptor> interceptors, WorkHandler handler)
      throws Exception {
    try {
      if (origin != null) {
        origin.limits().apply(lease, this, state);
      }
      call(interceptors, handler, this);
    } finally {
      end();
    }
    LeaseSteps used = steps;
    rethrow(used == null ? null : used.pass().outcome().finish());
    LeaseReport suspension = used == null ? null : used.suspension();
    Object failedStep = lease.value("failed_step");
    if (suspension == null && used != null && used.pass().hasSkippedFailedStep()) {
      BackgroundLog.log(
          System.Logger.Level.WARNING,
          "The handler completed %s without reaching the step \"%s\", whose failure caused the retry. If a loop repeats that name over a list that has changed, items were skipped; put each item's ID in the name"
              .formatted(this, failedStep));
    }
    return suspension;
  }

  private void call(List<HandlerInterceptor> interceptors, WorkHandler handler, JobContext job)
      throws Exception {
    Runnable unbind = threads.bind();
    Throwable thrown = null;
    try {
      if (interceptors.isEmpty()) {
        handler.handle(job);
      } else {
        interceptors
            .get(0)
            .intercept(
                job, passed -> call(interceptors.subList(1, interceptors.size()), handler, passed));
      }
    } catch (Exception | Error e) {
      thrown = e;
    } finally {
      unbind.run();
    }
    LeaseSteps used = steps;
    rethrow(used == null ? thrown : used.pass().outcome().settle(thrown));
  }

  private static void rethrow(@Nullable Throwable failure) throws Exception {
    if (failure instanceof Error error) {
      throw error;
    } else if (failure instanceof Exception exception) {
      throw exception;
    }
  }

  /** Describes the attempt without its token. */
  @Override
  public String toString() {
    return "attempt "
        + attempt()
        + " of "
        + executionId()
        + " (job "
        + jobId()
        + (handler().isEmpty() ? "" : ", handler " + handler())
        + ")";
  }
}
