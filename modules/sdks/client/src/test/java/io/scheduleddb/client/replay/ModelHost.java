package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The worker of one pass. It can be killed at a request, which the server may or may not apply. */
final class ModelHost implements PassHost {
  final List<String> warnings = new CopyOnWriteArrayList<>();
  final CompletableFuture<Map<String, Object>> earlySuspension = new CompletableFuture<>();
  volatile String failedStep;
  volatile boolean isFailureFinal;
  volatile boolean isKilled;
  private final ModelServer server;
  private final Duration workTimeout;
  private final Set<Thread> threads = new HashSet<>(Set.of(Thread.currentThread()));
  private final long startedAt = System.nanoTime();
  private final AtomicInteger movesLeft;
  private volatile boolean isStopped;

  static class Final extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Final(String message) {
      super(message);
    }
  }

  static final class StepFailed extends Final {
    private static final long serialVersionUID = 1L;

    StepFailed(String step, String reason) {
      super(step + " failed: " + reason);
    }
  }

  static final class RateLimit extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  static final class Suspension extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** Creates a worker that dies after a number of moves. A request and its response are two. */
  ModelHost(ModelServer server, Duration workTimeout, int moves) {
    this.server = server;
    this.workTimeout = workTimeout;
    movesLeft = new AtomicInteger(moves);
  }

  @Override
  public Map<String, ?> send(String subject, Map<String, Object> report)
      throws InterruptedException {
    move();
    Map<String, ?> response = server.apply(report);
    move();
    return response;
  }

  private void move() throws InterruptedException {
    if (movesLeft.getAndDecrement() <= 0) {
      isKilled = true;
      throw new InterruptedException("killed");
    }
  }

  @Override
  public void suspendEarly(Map<String, Object> report) {
    earlySuspension.complete(report);
  }

  @Override
  public void log(String line) {}

  @Override
  public void warn(String topic, String predicate) {
    warnings.add(predicate);
  }

  @Override
  public synchronized Runnable addBranchThread() {
    threads.add(Thread.currentThread());
    return () -> {};
  }

  @Override
  public synchronized void timeOut() {
    isStopped = true;
    threads.forEach(Thread::interrupt);
  }

  @Override
  public boolean isStopped() {
    return isStopped || isKilled;
  }

  @Override
  public Duration workTimeout() {
    return workTimeout;
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startedAt);
  }

  @Override
  public boolean isLastAttempt() {
    return server.isLastAttempt();
  }

  @Override
  public void budgetWasReset() {}

  @Override
  public void describeFailure(String step, boolean isFinal) {
    failedStep = step;
    isFailureFinal = isFinal;
  }

  @Override
  public RuntimeException newFailure(String message, boolean isFinal) {
    return isFinal ? new Final(message) : new IllegalStateException(message);
  }

  @Override
  public RuntimeException newStepFailure(String step, String reason) {
    return new StepFailed(step, reason);
  }

  @Override
  public Error newSuspension() {
    return new Suspension();
  }

  @Override
  public boolean isSuspension(Throwable error) {
    return error instanceof Suspension;
  }

  @Override
  public boolean isFinal(Throwable error) {
    return error instanceof Final;
  }

  @Override
  public boolean isRateLimit(Throwable error) {
    return error instanceof RateLimit;
  }

  @Override
  public boolean isUncounted(Throwable error) {
    return false;
  }

  @Override
  public String reasonOf(Throwable error) {
    return String.valueOf(error.getMessage());
  }

  @Override
  public Optional<Duration> retryDelay(Throwable error) {
    return Optional.empty();
  }
}
