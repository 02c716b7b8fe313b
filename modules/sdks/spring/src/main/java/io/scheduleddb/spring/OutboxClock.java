package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.ScheduledDbClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The time from which the outbox's delays count: the application's, or else that of a test node, as
 * without the outbox. A node is asked what it is only if the JUnit extension is on the class path.
 */
final class OutboxClock {
  private static final String EXTENSION = "io.scheduleddb.junit.ScheduledDbExtension";

  private final ScheduledDbClient client;
  private final Supplier<InstantSource> application;
  private volatile @Nullable Boolean isTestNode;

  OutboxClock(
      ScheduledDbClient client, Supplier<InstantSource> application, @Nullable ClassLoader loader) {
    this.client = client;
    this.application = application;
    isTestNode = ClassUtils.isPresent(EXTENSION, loader) ? null : false;
  }

  Instant instant() {
    return (isTestNode() ? testTime() : Optional.<Instant>empty())
        .orElseGet(() -> application.get().instant());
  }

  boolean isTestNode() {
    Boolean known = isTestNode;
    if (known == null) {
      known = testTime().isPresent();
      isTestNode = Thread.currentThread().isInterrupted() ? null : known;
    }
    return known;
  }

  private Optional<Instant> testTime() {
    try {
      return client.send(ApiRequest.get("/test/clock")).json().instant("now");
    } catch (ApiException | NoAnswerException otherNodeOrNone) {
      return Optional.empty();
    }
  }
}
