package io.scheduleddb.client;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The settings that a worker's polling threads share. {@link Worker.Builder} describes them. */
record WorkerSettings(
    String name,
    AtomicReference<Map<String, WorkHandler>> handlers,
    PrefetchLimit prefetch,
    Duration stopTimeout,
    Duration longestHeartbeatInterval,
    Consumer<RuntimeException> onPollFailure) {

  Map<String, WorkHandler> currentHandlers() {
    return Objects.requireNonNull(handlers.get());
  }

  /** Returns an interval with which the lease survives one lost heartbeat. */
  Duration heartbeatInterval(JsonObject lease) {
    return lease
        .duration("heartbeat_timeout")
        .map(timeout -> timeout.dividedBy(3))
        .filter(third -> third.compareTo(longestHeartbeatInterval) < 0)
        .orElse(longestHeartbeatInterval);
  }
}
