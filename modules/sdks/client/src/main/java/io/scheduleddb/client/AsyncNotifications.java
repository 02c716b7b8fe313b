package io.scheduleddb.client;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The asynchronous form of {@link Notifications}. {@link AsyncJobs} describes how its futures
 * behave.
 */
public final class AsyncNotifications {
  private final Requests requests;

  AsyncNotifications(Requests requests) {
    this.requests = requests;
  }

  /** Runs {@link Notifications#test} asynchronously. */
  public CompletableFuture<NotificationTestResult> test(
      NotificationRule rule, RequestOption... options) {
    return send(rule.destination(), options);
  }

  /** Runs {@link Notifications#testJob} asynchronously. */
  public CompletableFuture<NotificationTestResult> testJob(String id, RequestOption... options) {
    return send(Map.of("job", id), options);
  }

  /** Runs {@link Notifications#testQueue} asynchronously. */
  public CompletableFuture<NotificationTestResult> testQueue(
      String name, RequestOption... options) {
    return send(Map.of("queue", name), options);
  }

  private CompletableFuture<NotificationTestResult> send(Object body, RequestOption... options) {
    return requests.send(
        ApiRequest.post("/notifications/test").body(body).with(options),
        response -> new NotificationTestResult(response.json()));
  }
}
