package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a pass needs from its worker. Only {@link #send} blocks. */
public interface PassHost {
  /** Sends a report under the lease, repeats it during an outage, and returns the response. */
  Map<String, ?> send(String subject, Map<String, Object> report) throws InterruptedException;

  /** Ends the lease with a suspension, although the handler is still running. */
  void suspendEarly(Map<String, Object> report);

  /** Adds a line to the attempt's log. */
  void log(String line);

  /** Warns once per handler and topic. The predicate completes "The handler". */
  void warn(String topic, String predicate);

  /** Lets a stop interrupt the current thread too, and returns the action that undoes that. */
  Runnable addBranchThread();

  /** Stops the handler as its work timeout would. */
  void timeOut();

  boolean isStopped();

  Duration workTimeout();

  /** Returns the time since the lease began. */
  Duration elapsed();

  boolean isLastAttempt();

  void budgetWasReset();

  /** Sets the fields {@code step} and {@code final} for the report of a failure. */
  void describeFailure(@Nullable String step, boolean isFinal);

  RuntimeException newFailure(String message, boolean isFinal);

  RuntimeException newStepFailure(String step, String reason);

  Error newSuspension();

  boolean isSuspension(Throwable error);

  boolean isFinal(Throwable error);

  boolean isRateLimit(Throwable error);

  /** Returns whether an exception is the library's own, so that no try has failed. */
  boolean isUncounted(Throwable error);

  /** Returns the text with which an exception would fail an attempt. */
  String reasonOf(Throwable error);

  Optional<Duration> retryDelay(Throwable error);
}
