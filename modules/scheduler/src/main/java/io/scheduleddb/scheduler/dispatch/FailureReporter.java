package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Logs executions that failed permanently or keep failing, and jobs that the server pauses because
/// their receiver is gone or their time zone is unknown. Also reports the executions that are
/// missed because of overload.
///
/// A receiver that is down causes thousands of these events. For each kind, the first few in a time
/// window are logged individually, and the rest as a count. The jobs' histories still record every
/// event.
public final class FailureReporter {
  private final Window failures =
      new Window("deliveries-failed", "further failed executions were not logged individually");
  private final Window delays =
      new Window("deliveries-failing", "further failing executions were not logged individually");
  private final Window pauses =
      new Window("jobs-paused", "further paused jobs were not logged individually");

  private final Window notifications =
      new Window(
          "notifications-failed", "further failed notifications were not logged individually");

  private final Telemetry.Deliveries telemetry;

  /// The executions that were missed because of overload and aren't logged yet.
  private long missed;

  private Instant missedLoggedAt = Instant.EPOCH;

  public FailureReporter(Telemetry.Deliveries telemetry) {
    this.telemetry = telemetry;
  }

  /// Counts executions that are missed because of overload.
  void overloaded(int executions) {
    telemetry.missedInOverload(executions);
    missed += executions;
  }

  /// Logs a finished attempt if it is a final or persistent failure.
  void ended(Job job, SlotEntry entry, Attempt attempt, Verdict verdict, Instant now) {
    if (verdict instanceof Verdict.Retry(Instant at)
        && isLastQuickAttempt(job, entry)
        && delays.tryAcquire(now)) {
      about("delivery-failing", job, entry, attempt, null)
          .with("next_attempt", at)
          .warn("an execution keeps failing and will be retried later");
    }
    if (verdict instanceof Verdict.Final(Outcome outcome, String reason) && isFailure(outcome)) {
      if (failures.tryAcquire(now)) {
        about("delivery-failed", job, entry, attempt, outcome)
            .with("reason", reason)
            .warn("an execution failed permanently");
      }
      // Failed notifications have their own log limit, because the job failures that they report
      // would use up the shared limit.
      if (job.id().isNotification()
          && job.spec().target() instanceof Target.Http http
          && notifications.tryAcquire(now)) {
        about("notification-failed", job, entry, attempt, outcome)
            .with("notice_of", job.spec().labels().get(Notification.JOB_LABEL))
            .with("url", NotificationMask.url(http.url()))
            .warn("a notification could not be delivered");
      }
    }
  }

  /// Logs that the server has paused a job.
  void paused(JobId job, @Nullable String reason, Instant now) {
    if (pauses.tryAcquire(now)) {
      Event.of("job-paused").with("job", job.value()).warn(reason + ": the job is paused");
    }
  }

  /// Returns whether an outcome is a failure. An execution that was replaced didn't fail.
  private static boolean isFailure(Outcome outcome) {
    return outcome != Outcome.COMPLETED && outcome != Outcome.CANCELLED;
  }

  /// Returns whether this is the last of the first few attempts, after which a job with the default
  /// retry policy continues with long delays.
  private static boolean isLastQuickAttempt(Job job, SlotEntry entry) {
    return job.spec().retry().stopsAtNextExecution()
        && entry.attempt() - entry.cause().before() == RetryPolicy.QUICK_ATTEMPTS;
  }

  private static Event about(
      String name, Job job, SlotEntry entry, Attempt attempt, @Nullable Outcome outcome) {
    ErrorType error = attempt.result().errorType();
    int status = attempt.result().httpStatus();
    return Event.of(name)
        .with("job", job.id().value())
        .with("scheduled_at", entry.due())
        .with("outcome", outcome == null ? null : outcome.text())
        .with("attempts", attempt.number())
        .with("error_type", error == null ? null : error.text())
        .with("http_status", status == 0 ? null : status);
  }

  /// Closes the windows that have ended. Must be called regularly.
  void step(Instant now) {
    failures.step(now);
    delays.step(now);
    pauses.step(now);
    notifications.step(now);
    if (missed > 0 && Duration.between(missedLoggedAt, now).abs().compareTo(Window.LENGTH) >= 0) {
      Event.of("scheduler-overloaded")
          .with("count", missed)
          .warn(
              "executions were missed because they couldn't start in time; check CPU use and call limits");
      missed = 0;
      missedLoggedAt = now;
    }
  }

  /// The rate limit for one kind of event.
  private static final class Window {
    private static final int LINES = 20;
    private static final Duration LENGTH = Duration.ofSeconds(10);

    private final String summary;
    private final String message;
    private Instant begun = Instant.EPOCH;
    private int logged;
    private long suppressed;

    Window(String summary, String message) {
      this.summary = summary;
      this.message = message;
    }

    /// Returns whether another event may be logged individually; if not, counts it.
    boolean tryAcquire(Instant now) {
      step(now);
      if (logged == 0) {
        begun = now;
      }
      if (logged < LINES) {
        logged++;
        return true;
      }
      suppressed++;
      return false;
    }

    /// Closes the window if it has ended, or if the clock went back to before its start.
    void step(Instant now) {
      if (!begun.isAfter(now) && now.isBefore(begun.plus(LENGTH))) {
        return;
      }
      if (suppressed > 0) {
        Event.of(summary).with("count", suppressed).warn(message);
      }
      logged = 0;
      suppressed = 0;
    }
  }
}
