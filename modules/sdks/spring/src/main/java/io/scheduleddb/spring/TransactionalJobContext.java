package io.scheduleddb.spring;

import io.scheduleddb.client.AnyEvent;
import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.Predecessor;
import io.scheduleddb.client.StepScope;
import io.scheduleddb.client.StopReason;
import io.scheduleddb.client.Task;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The context that annotated methods get. Its checkpoints are part of the current transaction, and
 * its steps can have their own.
 */
final class TransactionalJobContext implements JobContext {
  private final JobContext job;
  private final PayloadCodec codec;
  private final TransactionalCheckpoints checkpoints;
  private final StepRunner steps;

  TransactionalJobContext(JobContext job, PayloadCodec codec, StepRunner steps) {
    this.steps = steps;
    this.job = job;
    this.codec = codec;
    this.checkpoints = new TransactionalCheckpoints(job);
  }

  @Override
  public void saveCheckpoint(Object value) {
    saveCheckpointJson(
        value instanceof JsonObject ? value.toString() : convert(() -> codec.toJson(value)));
  }

  @Override
  public void saveCheckpointJson(String json) {
    checkpoints.save(json);
  }

  @Override
  @SuppressWarnings("unchecked") // A cast with the class would fail for a primitive type.
  public <T> Optional<T> checkpoint(Class<T> type) {
    String json = checkpoints.uncommitted().orElse(null);
    if (json == null) {
      return job.checkpoint(type);
    }
    return convert(() ->
        Optional.ofNullable(
            (T) (type == JsonObject.class ? JsonObject.parse(json) : codec.fromJson(json, type))));
  }

  @Override
  public Optional<String> checkpointJson() {
    return checkpoints.uncommitted().or(job::checkpointJson);
  }

  private static <T> T convert(Callable<T> conversion) {
    try {
      return conversion.call();
    } catch (Exception e) {
      throw new IllegalArgumentException("cannot convert the checkpoint: " + e.getMessage(), e);
    }
  }

  @Override
  public @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    StepTransaction.requireNone("step(\"" + name + "\")");
    return steps.run(job, new StepRunner.Call(name, type, work, scope));
  }

  @Override
  public @Nullable Object tryStep(
      String name, Type type, int attempts, Duration backoff, Callable<?> work, StepScope scope)
      throws Exception {
    StepTransaction.requireNone("tryStep(\"" + name + "\")");
    var retry = new StepRunner.Retry(attempts, backoff);
    return steps.run(job, new StepRunner.Call(name, type, work, scope, retry));
  }

  @Override
  public <T extends @Nullable Object> List<T> all(
      int concurrency, List<? extends Callable<T>> branches) throws Exception {
    StepTransaction.requireNone("all()");
    return job.all(concurrency, branches);
  }

  @Override
  public boolean changed(String name) {
    return job.changed(name);
  }

  @Override
  public void retire(Pattern names) {
    job.retire(names);
  }

  @Override
  public void sleep(String name, Duration duration) {
    StepTransaction.requireNone("sleep(\"" + name + "\")");
    job.sleep(name, duration);
  }

  @Override
  public void sleepUntil(String name, Instant time) {
    StepTransaction.requireNone("sleepUntil(\"" + name + "\")");
    job.sleepUntil(name, time);
  }

  @Override
  public void snooze(Duration delay) {
    StepTransaction.requireNone("snooze()");
    job.snooze(delay);
  }

  @Override
  public ChildGroup childrenAllowingIncomplete(
      String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    StepTransaction.requireNone("children(\"" + name + "\")");
    return job.childrenAllowingIncomplete(name, jobs, timeout);
  }

  @Override
  public <P extends @Nullable Object, R extends @Nullable Object> R call(
      String name, Task<P, R> task, P payload) {
    StepTransaction.requireNone("call(\"" + name + "\")");
    return job.call(name, task, payload);
  }

  @Override
  public <T> EventResult<T> waitForEvent(String name, Type type, Duration timeout) {
    StepTransaction.requireNone("waitForEvent(\"" + name + "\")");
    return job.waitForEvent(name, type, timeout);
  }

  @Override
  public AnyEvent waitForAny(String name, List<String> events, Duration timeout) {
    StepTransaction.requireNone("waitForAny(\"" + name + "\")");
    return job.waitForAny(name, events, timeout);
  }

  @Override
  public AnyEvent waitForAny(String name, List<String> events, Instant deadline) {
    StepTransaction.requireNone("waitForAny(\"" + name + "\")");
    return job.waitForAny(name, events, deadline);
  }

  @Override
  public String idempotencyKey(String step) {
    return job.idempotencyKey(step);
  }

  @Override
  public boolean isSuspended() {
    return job.isSuspended();
  }

  @Override
  public String jobId() {
    return job.jobId();
  }

  @Override
  public String handler() {
    return job.handler();
  }

  @Override
  public String webhookId() {
    return job.webhookId();
  }

  @Override
  public Instant scheduledAt() {
    return job.scheduledAt();
  }

  @Override
  public Optional<Instant> movedFrom() {
    return job.movedFrom();
  }

  @Override
  public int attempt() {
    return job.attempt();
  }

  @Override
  public boolean isLastAttempt() {
    return job.isLastAttempt();
  }

  @Override
  public int priority() {
    return job.priority();
  }

  @Override
  public Optional<String> concurrencyKey() {
    return job.concurrencyKey();
  }

  @Override
  public long fence() {
    return job.fence();
  }

  @Override
  public Optional<String> traceparent() {
    return job.traceparent();
  }

  @Override
  public List<Predecessor> predecessors() {
    return job.predecessors();
  }

  @Override
  public @Nullable Object payload() {
    return job.payload();
  }

  @Override
  public @Nullable Object payload(Type type) {
    return job.payload(type);
  }

  @Override
  public String payloadJson() {
    return job.payloadJson();
  }

  @Override
  public void progress(double fraction) {
    job.progress(fraction);
  }

  @Override
  public void progress(String message) {
    job.progress(message);
  }

  @Override
  public void log(String line) {
    job.log(line);
  }

  @Override
  public void workThread(@Nullable Thread thread) {
    job.workThread(thread);
  }

  @Override
  public void result(Object value) {
    job.result(value);
  }

  @Override
  public void result(Object value, Type type) {
    job.result(value, type);
  }

  @Override
  public void resultJson(String json) {
    job.resultJson(json);
  }

  @Override
  public Optional<StopReason> stopReason() {
    return job.stopReason();
  }

  @Override
  public void throwIfStopped() throws InterruptedException {
    job.throwIfStopped();
  }

  @Override
  public void completeIfStopped(boolean enabled) {
    job.completeIfStopped(enabled);
  }

  @Override
  public boolean isTimedOut() {
    return job.isTimedOut();
  }

  @Override
  public Runnable prepareCheckpoint(Object value) {
    return job.prepareCheckpoint(value);
  }

  @Override
  public Runnable prepareCheckpointJson(String json) {
    return job.prepareCheckpointJson(json);
  }

  @Override
  public String toString() {
    return job.toString();
  }
}
