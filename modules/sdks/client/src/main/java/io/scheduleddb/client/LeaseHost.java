package io.scheduleddb.client;

import io.scheduleddb.client.replay.PassHost;
import io.scheduleddb.client.text.ErrorText;
import io.scheduleddb.client.transaction.UncountedFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connects a pass to its lease, and to the exceptions of the public API. */
record LeaseHost(String handler, LeaseState state, StepRequests requests, HandlerWarnings warnings)
    implements PassHost {
  @Override
  public Map<String, ?> send(String subject, Map<String, Object> report)
      throws InterruptedException {
    String named =
        report.get("waits") instanceof List<?> waits && !waits.isEmpty()
            ? LeaseReport.describeWaits(waits)
            : subject;
    return requests.store(named, LeaseReport.of(state.token(), report)).asMap();
  }

  @Override
  public void suspendEarly(Map<String, Object> report) {
    state.suspendEarly(LeaseReport.of(state.token(), report));
  }

  @Override
  public void log(String line) {
    state.log(line);
  }

  @Override
  public void warn(String topic, String predicate) {
    warnings.warnOnce(handler, topic, predicate);
  }

  @Override
  public boolean isStopped() {
    return state.stopReason() != null;
  }

  @Override
  public Runnable addBranchThread() {
    return state.addBranchThread();
  }

  @Override
  public void timeOut() {
    state.timeOut();
  }

  @Override
  public Duration workTimeout() {
    return state.workTimeout();
  }

  @Override
  public Duration elapsed() {
    return state.elapsed();
  }

  @Override
  public boolean isLastAttempt() {
    return state.isLastAttempt();
  }

  @Override
  public void budgetWasReset() {
    state.budgetWasReset();
  }

  @Override
  public void describeFailure(@Nullable String step, boolean isFinal) {
    state.describeFailure(step, isFinal);
  }

  @Override
  public RuntimeException newFailure(String message, boolean isFinal) {
    return isFinal ? JobFailedException.permanent(message) : new JobFailedException(message);
  }

  @Override
  public RuntimeException newStepFailure(String step, String reason) {
    return new StepFailedException(step, reason);
  }

  @Override
  public Error newSuspension() {
    return new JobSuspension();
  }

  @Override
  public boolean isSuspension(Throwable error) {
    return ErrorText.chain(error).stream().anyMatch(JobSuspension.class::isInstance);
  }

  @Override
  public boolean isFinal(Throwable error) {
    return (JobFailedException.unwrap(error) instanceof JobFailedException e && e.isPermanent())
        || ErrorText.chain(error).stream().anyMatch(LeaseHost::isOutcomeOfCall);
  }

  /** Returns whether a retry would get an exception again, so that wrapping it changes nothing. */
  private static boolean isOutcomeOfCall(Throwable error) {
    return error instanceof StepFailedException
        || error instanceof ChildrenFailedException
        || (error instanceof JobOutcomeException call && call.child().isPresent());
  }

  @Override
  public boolean isRateLimit(Throwable error) {
    return JobFailedException.unwrap(error) instanceof JobFailedException e && e.isRateLimited();
  }

  @Override
  public boolean isUncounted(Throwable error) {
    return UncountedFailure.isMarked(error);
  }

  @Override
  public String reasonOf(Throwable error) {
    return JobFailedException.unwrap(error) instanceof JobFailedException e
        ? String.valueOf(e.getMessage())
        : ErrorText.summary(error);
  }

  @Override
  public Optional<Duration> retryDelay(Throwable error) {
    return JobFailedException.unwrap(error) instanceof JobFailedException e
        ? e.retryDelay()
        : Optional.empty();
  }
}
