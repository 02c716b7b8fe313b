package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.ScheduledDbClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The time from which the outbox's delays count: the application's, or else that of a test node, as
 * without the outbox. The node is asked what it is in the background, until it has answered, so
 * that an outage holds up transactions only briefly.
 */
final class OutboxClock {
  private static final String EXTENSION = "io.scheduleddb.junit.ScheduledDbExtension";
  private static final Duration WAIT = Duration.ofSeconds(2);

  /** A test node can be slow, but a test can also run without any node. */
  private static final Duration WAIT_IN_TESTS = Duration.ofSeconds(10);

  private final ScheduledDbClient client;
  private final Supplier<InstantSource> application;
  private final Duration firstWait;
  private @Nullable CompletableFuture<Boolean> isTestNode;
  private long waitEndNanos;

  OutboxClock(
      ScheduledDbClient client, Supplier<InstantSource> application, @Nullable ClassLoader loader) {
    this.client = client;
    this.application = application;
    firstWait = ClassUtils.isPresent(EXTENSION, loader) ? WAIT_IN_TESTS : WAIT;
  }

  Instant instant() {
    return (isTestNode() ? testTime() : Optional.<Instant>empty())
        .orElseGet(() -> application.get().instant());
  }

  boolean isTestNode() {
    try {
      return ask().get(waitLeftNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException unknown) {
      return false;
    }
  }

  private synchronized long waitLeftNanos() {
    return waitEndNanos - System.nanoTime();
  }

  private synchronized CompletableFuture<Boolean> ask() {
    if (isTestNode == null) {
      waitEndNanos = System.nanoTime() + firstWait.toNanos();
    }
    if (isTestNode == null || isTestNode.isCompletedExceptionally()) {
      isTestNode =
          client
              .sendAsync(request())
              .thenApply(response -> response.json().instant("now").isPresent())
              .exceptionallyCompose(thrown ->
                  thrown.getCause() instanceof ApiException problem && problem.status() < 500
                      ? CompletableFuture.completedFuture(false)
                      : CompletableFuture.failedFuture(thrown));
    }
    return isTestNode;
  }

  private static ApiRequest request() {
    return ApiRequest.get("/test/clock");
  }

  private Optional<Instant> testTime() {
    try {
      return client.send(request()).json().instant("now");
    } catch (ApiException | NoAnswerException nodeHasGone) {
      return Optional.empty();
    }
  }
}
