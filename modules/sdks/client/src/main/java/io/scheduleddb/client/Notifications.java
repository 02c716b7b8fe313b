package io.scheduleddb.client;

/**
 * Sends test notifications. If the receiving service rejects a notification, no exception is
 * thrown; check {@link NotificationTestResult#isDelivered} instead.
 */
public final class Notifications {
  private final AsyncNotifications async;

  Notifications(AsyncNotifications async) {
    this.async = async;
  }

  /** Returns the asynchronous form of these methods. */
  public AsyncNotifications async() {
    return async;
  }

  /** Sends a test notification to the destination of a rule, without storing the rule. */
  public NotificationTestResult test(NotificationRule rule, RequestOption... options) {
    return Requests.await(async.test(rule, options));
  }

  /** Sends a test notification using the job's {@code on_failure} rule, which may be inherited. */
  public NotificationTestResult testJob(String id, RequestOption... options) {
    return Requests.await(async.testJob(id, options));
  }

  /** Sends a test notification using the {@code on_failure} rule that applies to a queue's jobs. */
  public NotificationTestResult testQueue(String name, RequestOption... options) {
    return Requests.await(async.testQueue(name, options));
  }
}
