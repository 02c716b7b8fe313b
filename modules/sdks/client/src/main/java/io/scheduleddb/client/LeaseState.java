package io.scheduleddb.client;

import io.scheduleddb.client.text.ErrorText;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lease whose handler is running, shared by the handler and the background threads.
 *
 * <p>The handler's thread is interrupted only while this object's lock is held and the thread is
 * registered, so an interrupt never reaches the next job that the thread runs.
 */
final class LeaseState {
  private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The lease began before it arrived here, so the server can report its timeout slightly early.
   */
  private static final long TRANSIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** How long before its timeout committed work is reported, so that the lease is still valid. */
  private static final long REPORT_MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long intervalNanos;

  private final long stopTimeoutNanos;
  private final boolean hasShutdownReturns;
  private final boolean isLeasedAsLast;

  /** The number of this attempt since the execution last made progress. */
  private final long attemptInBudget;

  private final long startedAt = System.nanoTime();

  /** Null if the server doesn't accept logs and stack traces. */
  private final @Nullable AttemptDetails details;

  private final Set<Thread> branchThreads = new HashSet<>();

  private long workTimeoutNanos;
  private boolean isTimeoutShortened;
  private boolean isRetryForbidden;
  private boolean isBudgetReset;
  private boolean isFailureFinal;
  private @Nullable String failedStep;
  private boolean isTimedOutEarly;
  private long stoppedAt;
  private boolean isHangReported;
  private boolean isAbandoned;
  private boolean completesIfStopped;

  /** Whether the lease's last report was sent while the handler was running. */
  private boolean isReportedEarly;

  private @Nullable LeaseReport earlySuspension;
  private String token;
  private long lastHeartbeat = System.nanoTime();
  private @Nullable Thread thread;
  private @Nullable Thread workThread;
  private @Nullable StopReason stopReason;
  private boolean isLost;
  private @Nullable Double progress;
  private @Nullable String message;
  private @Nullable Object checkpoint;
  private @Nullable Object result;
  private boolean hasNewProgress;
  private boolean hasNewCheckpoint;

  /** Whether the server may lack the checkpoint or may have missed the last heartbeat. */
  private boolean isUnconfirmed;

  LeaseState(JsonObject lease, Duration heartbeatInterval, Duration stopTimeout) {
    this.token = lease.string("token").orElseThrow();
    this.workTimeoutNanos =
        lease.duration("work_timeout").map(Duration::toNanos).orElse(Long.MAX_VALUE);
    this.stopTimeoutNanos = TimeUnit.NANOSECONDS.convert(stopTimeout);
    this.hasShutdownReturns = lease.integer("shutdown_returns").orElse(0L) > 0;
    this.isLeasedAsLast = lease.bool("last_attempt").orElse(false);
    this.attemptInBudget =
        lease
            .integer("failures")
            .map(count -> count + 1)
            .or(() -> lease.integer("attempt"))
            .orElse(1L);
    this.details = lease.value("max_log_bytes") == null ? null : new AttemptDetails();
    this.intervalNanos = heartbeatInterval.toNanos();
  }

  synchronized String token() {
    return token;
  }

  /** Continues the work under a later attempt's token, and returns false if it is too late. */
  synchronized boolean adopt(String laterToken) {
    if (stopReason != null) {
      return false;
    }
    token = laterToken;
    isUnconfirmed = true;
    return true;
  }

  /** Registers the current thread as the handler's, and returns false if it must not start. */
  synchronized boolean begin() {
    thread = stopReason == null ? Thread.currentThread() : null;
    return thread != null;
  }

  /** Unregisters the handler's thread and returns the final report. */
  synchronized LeaseReport end(@Nullable Throwable failure, @Nullable LeaseReport suspension) {
    thread = null;
    boolean isInterrupted = Thread.interrupted() && stopReason != null;
    if (suspension != null) {
      return suspension.with("log", details == null ? null : details.briefLog());
    }
    if ((failure == null && !isInterrupted)
        || (completesIfStopped && stopReason != null)
        || isReportedEarly) {
      return completion();
    }
    Throwable cause =
        failure != null
            ? failure
            : new InterruptedException("the handler returned with its interrupt flag set");
    LeaseReport report =
        failureReport(cause)
            .with("step", failedStep)
            .with("result", result)
            .with("checkpoint", checkpoint);
    return details == null ? report : details.addTo(report, cause);
  }

  /** Names the step that has caused the attempt's failure, and can rule out a retry. */
  synchronized void describeFailure(@Nullable String step, boolean isFinal) {
    failedStep = step;
    isFailureFinal |= isFinal;
  }

  private LeaseReport completion() {
    return LeaseReport.complete(token)
        .with("result", result)
        .with("log", details == null ? null : details.briefLog());
  }

  /**
   * Returns a report once, which shows where an abandoned handler hangs. It waits for the end of
   * the lease, because it would otherwise start a retry while the work is running.
   */
  synchronized @Nullable LeaseReport takeHangReport() {
    if (!isAbandoned
        || !isLost
        || isHangReported
        || isReportedEarly
        || thread == null
        || details == null) {
      return null;
    }
    isHangReported = true;
    return details.addTo(
        LeaseReport.fail(token, new JobFailedException("the handler was abandoned")), null);
  }

  synchronized void completeIfStopped(boolean enabled) {
    completesIfStopped = enabled;
  }

  /** Ends the lease without the handler, whose try ignores its stop signal. */
  synchronized void suspendEarly(LeaseReport report) {
    earlySuspension = report.with("log", details == null ? null : details.briefLog());
  }

  synchronized boolean isSuspendedEarly() {
    return earlySuspension != null;
  }

  /**
   * Returns a report once, if the handler may outlast the lease, and its work is committed or its
   * try is given up.
   */
  synchronized @Nullable LeaseReport takeEarlyReport() {
    if (isReportedEarly || thread == null) {
      return null;
    } else if (earlySuspension != null) {
      isReportedEarly = true;
      return earlySuspension;
    }
    isReportedEarly = completesIfStopped && (isAbandoned || isLost || isAboutToTimeOut());
    return isReportedEarly ? completion() : null;
  }

  synchronized boolean isReportedEarly() {
    return isReportedEarly;
  }

  synchronized void shortenWorkTimeout(Duration timeout) {
    isTimeoutShortened = timeout.toNanos() < workTimeoutNanos;
    workTimeoutNanos = Math.min(workTimeoutNanos, timeout.toNanos());
  }

  /** Returns whether the handler has timed out, and the server is about to notice that too. */
  synchronized boolean isExpiring() {
    return isTimedOut() && !isTimeoutShortened;
  }

  synchronized void forbidRetry() {
    isRetryForbidden = true;
  }

  long attemptInBudget() {
    return attemptInBudget;
  }

  synchronized void budgetWasReset() {
    isBudgetReset = true;
  }

  /** Returns whether a failure would end the execution. A reset doesn't help a first attempt. */
  synchronized boolean isLastAttempt() {
    return (isLeasedAsLast || isRetryForbidden) && !(isBudgetReset && attemptInBudget > 1);
  }

  synchronized Duration workTimeout() {
    return Duration.ofNanos(workTimeoutNanos);
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startedAt);
  }

  /** Returns whether there is just enough time left for a report. */
  private boolean isAboutToTimeOut() {
    return System.nanoTime() - startedAt
        >= workTimeoutNanos - Math.min(REPORT_MARGIN_NANOS, workTimeoutNanos / 4);
  }

  private LeaseReport failureReport(Throwable failure) {
    boolean controlsRetry =
        failure instanceof JobFailedException e && (e.isPermanent() || e.retryDelay().isPresent());
    if (stopReason != StopReason.SHUTDOWN || controlsRetry) {
      boolean isRateLimited = failure instanceof JobFailedException e && e.isRateLimited();
      LeaseReport report =
          LeaseReport.fail(
              token,
              isFailureFinal && controlsRetry
                  ? JobFailedException.permanent(String.valueOf(failure.getMessage()))
                  : failure);
      if (isTimeoutShortened && isTimedOut()) {
        report.with(
            "error",
            "the handler exceeded its workTimeout of " + Duration.ofNanos(workTimeoutNanos));
      }
      return report.with(
          "final",
          isFailureFinal || (isRetryForbidden && isLastAttempt() && !isRateLimited) ? true : null);
    }
    Throwable reported =
        failure instanceof JobFailedException
            ? failure
            : new JobFailedException("the worker shut down: " + ErrorText.summary(failure));
    return LeaseReport.fail(token, reported).with("shutdown", hasShutdownReturns ? true : null);
  }

  synchronized void stop(StopReason reason) {
    if (stopReason == null) {
      stopReason = reason;
      stoppedAt = System.nanoTime();
      if (thread != null) {
        if (details != null && reason == StopReason.LEASE_LOST) {
          details.stoppedAt(stack("The handler's stack when its lease ended"));
        }
        thread.interrupt();
        branchThreads.forEach(Thread::interrupt);
      }
    }
  }

  /** Stops the handler shortly before its work timeout. */
  synchronized void timeOut() {
    isTimedOutEarly |= stopReason == null;
    stop(StopReason.LEASE_LOST);
  }

  /** Lets a stop interrupt the current thread too, and returns the action that undoes that. */
  synchronized Runnable addBranchThread() {
    Thread branch = Thread.currentThread();
    branchThreads.add(branch);
    if (stopReason != null) {
      branch.interrupt();
    }
    return () -> {
      synchronized (this) {
        branchThreads.remove(branch);
      }
    };
  }

  /** Stops the handler if the response to a report asks for that. */
  void obey(JsonObject result) {
    result
        .string("stop")
        .ifPresent(
            word -> stop(word.equals("replaced") ? StopReason.REPLACED : StopReason.CANCELLED));
  }

  /** Stops the handler and the heartbeats, unless the token has been replaced. */
  synchronized void lose(String rejectedToken) {
    if (token.equals(rejectedToken)) {
      isLost = true;
      stop(StopReason.LEASE_LOST);
    }
  }

  /** Returns why the handler must stop, and stops it first if its work timeout has passed. */
  synchronized @Nullable StopReason stopReason() {
    if (thread != null && System.nanoTime() - startedAt >= workTimeoutNanos) {
      stop(StopReason.LEASE_LOST);
    }
    return stopReason;
  }

  synchronized boolean isTimedOut() {
    return stopReason() == StopReason.LEASE_LOST
        && (isTimedOutEarly || stoppedAt - startedAt >= workTimeoutNanos - TRANSIT_NANOS);
  }

  /** Returns how long ago the stop timeout ended, or a negative number if it hasn't. */
  synchronized long overdueSeconds() {
    return stopReason() == null
        ? -1
        : Duration.ofNanos(System.nanoTime() - stoppedAt - stopTimeoutNanos).toSeconds();
  }

  /** Enforces both timeouts, and returns true once, when the handler must be abandoned. */
  synchronized boolean abandonIfOverdue() {
    boolean isDue = !isAbandoned && overdueSeconds() >= 0;
    isAbandoned |= isDue;
    // The server doesn't know the handler's own timeout, and would keep the lease open.
    isLost |= isDue && isTimeoutShortened && isTimedOut();
    return isDue;
  }

  /** Returns an exception whose stack trace shows what the handler is doing. */
  synchronized Throwable stack(String heading) {
    return new HandlerStack(heading, workThread == null ? thread : workThread);
  }

  synchronized void workThread(@Nullable Thread other) {
    workThread = other;
  }

  /** Returns the next heartbeat, or null if none is due. */
  synchronized @Nullable LeaseReport takeHeartbeat(long now) {
    long elapsed = now - lastHeartbeat;
    boolean isDue =
        elapsed >= intervalNanos
            || isUnconfirmed
            || hasNewCheckpoint
            || hasNewProgress && elapsed >= PROGRESS_INTERVAL_NANOS;
    if (isLost || !isDue) {
      return null;
    }
    LeaseReport heartbeat =
        LeaseReport.heartbeat(token)
            .with("progress", progress)
            .with("message", message)
            .with("log", details == null ? null : details.takeLog(isUnconfirmed))
            .with("checkpoint", hasNewCheckpoint || isUnconfirmed ? checkpoint : null);
    lastHeartbeat = now;
    hasNewProgress = false;
    hasNewCheckpoint = false;
    isUnconfirmed = false;
    return heartbeat;
  }

  synchronized void requestHeartbeat() {
    isUnconfirmed = true;
  }

  synchronized void progress(double fraction) {
    progress = fraction;
    hasNewProgress = true;
  }

  synchronized void message(String text) {
    message = text;
    hasNewProgress = true;
  }

  synchronized void log(String line) {
    if (details != null) {
      details.log(line);
      hasNewProgress = true;
    }
  }

  synchronized void saveCheckpoint(@Nullable Object json) {
    checkpoint = json;
    hasNewCheckpoint = true;
  }

  synchronized @Nullable Object checkpoint() {
    return checkpoint;
  }

  synchronized void result(@Nullable Object json) {
    result = json;
  }
}
