package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Tracks whether one kind of background request works, and logs only when that changes. */
final class ConnectionStatus {
  private final String activity;
  private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

  /** Creates the status of an activity such as "Sending heartbeats". */
  ConnectionStatus(String activity) {
    this.activity = activity;
  }

  void succeeded() {
    if (failure.get() != null && failure.getAndSet(null) != null) {
      BackgroundLog.log(Level.INFO, activity + " works again");
    }
  }

  void failed(RuntimeException e) {
    RuntimeException previous = failure.getAndSet(e);
    if (previous == null || previous.getClass() != e.getClass()) {
      BackgroundLog.log(Level.WARNING, activity + " failed and will be retried: " + e.getMessage());
    }
  }

  Optional<RuntimeException> failure() {
    return Optional.ofNullable(failure.get());
  }
}
