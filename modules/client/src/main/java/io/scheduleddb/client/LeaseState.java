package io.scheduleddb.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lease whose handler is running, shared by the handler and the heartbeat thread.
 *
 * <p>The handler's thread is interrupted only while this object's lock is held and the thread is
 * registered, so an interrupt never reaches the next job that the thread runs.
 */
final class LeaseState {
  private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long intervalNanos;
  private String token;
  private long lastHeartbeat = System.nanoTime();
  private @Nullable Thread thread;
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

  LeaseState(String token, Duration heartbeatInterval) {
    this.token = token;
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
  synchronized LeaseReport end(@Nullable Throwable failure) {
    thread = null;
    Thread.interrupted();
    if (failure == null) {
      return LeaseReport.complete(token).with("result", result);
    }
    Throwable reported =
        stopReason == StopReason.SHUTDOWN && !(failure instanceof JobFailedException)
            ? JobFailedException.retryAfter(Duration.ZERO, "the worker shut down: " + failure)
            : failure;
    return LeaseReport.fail(token, reported).with("result", result).with("checkpoint", checkpoint);
  }

  synchronized void stop(StopReason reason) {
    if (stopReason == null) {
      stopReason = reason;
      if (thread != null) {
        thread.interrupt();
      }
    }
  }

  /** Stops the handler and the heartbeats, unless the token has been replaced. */
  synchronized void lose(String rejectedToken) {
    if (token.equals(rejectedToken)) {
      isLost = true;
      stop(StopReason.LEASE_LOST);
    }
  }

  synchronized @Nullable StopReason stopReason() {
    return stopReason;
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
            .with("checkpoint", hasNewCheckpoint || isUnconfirmed ? checkpoint : null);
    lastHeartbeat = now;
    hasNewProgress = false;
    hasNewCheckpoint = false;
    isUnconfirmed = false;
    return heartbeat;
  }

  synchronized void heartbeatFailed() {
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
