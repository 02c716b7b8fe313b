package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.service.NotificationService.TestEvent;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.coordination.TestCallLimiter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Sends test notifications directly, without a job. Thread-safe.
public final class TestNotificationSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TestCallLimiter calls;
  private final NotificationOrigin origin;
  private final InstantSource clock;
  private final AtomicLong sent = new AtomicLong();

  public TestNotificationSender(
      CallSender callSender, NotificationOrigin origin, InstantSource clock) {
    this.calls = new TestCallLimiter(callSender, "test notifications");
    this.origin = origin;
    this.clock = clock;
  }

  /// The destination of a test.
  ///
  /// @param owner the namespace whose secrets the destination refers to
  /// @param signingSecret the name of the secret that signs the call; null for the default
  public record Recipient(
      NotificationDestination destination, NamespaceName owner, @Nullable String signingSecret) {}

  /// Makes one call on behalf of `namespace` and waits for its result.
  ///
  /// @throws ProblemException if too many tests are in progress
  public Attempt.Result send(NamespaceName namespace, Recipient to, TestEvent event) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    // No log entry has the index 0, so the name differs from that of every real notification.
    String name = Notification.jobName(0, sent.incrementAndGet(), now);
    JobId id = new JobId(to.owner.qualify(name));
    NotificationMessage message =
        new NotificationMessageFactory(origin).test(name, namespace, event, now);
    Target.Http target =
        new NotificationRequests(origin, TIMEOUT).of(message, to.destination, to.signingSecret);
    return calls.call(
        namespace,
        new CallSender.Delivery(
            id, false, target, now, 1, ExecutionIdFactory.of(id, now), 0, null));
  }
}
