package io.scheduleddb.client;

/**
 * Sends test notifications. A service that refuses one causes no exception; see {@link
 * NotificationTestResult#isDelivered}.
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

  /** Sends a test notification to the destination of a job's failures, which may be inherited. */
  public NotificationTestResult testJob(String id, RequestOption... options) {
    return Requests.await(async.testJob(id, options));
  }

  /** Sends a test notification to the destination of the failures of a queue's jobs. */
  public NotificationTestResult testQueue(String name, RequestOption... options) {
    return Requests.await(async.testQueue(name, options));
  }
}
