package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import org.jspecify.annotations.Nullable;

/// A job's queue, priority and concurrency key.
///
/// @param queue the name of the queue, or null
/// @param priority 0 to 9; higher priorities leave the queue first
/// @param key the concurrency key, or null. Jobs with the same queue and key have limited
///   concurrency and run in order of scheduled time.
public record QueuePlacement(@Nullable String queue, int priority, @Nullable String key) {
  /// The default priority.
  public static final int USUAL_PRIORITY = 5;

  /// The highest priority; the lowest is 0.
  public static final int HIGHEST_PRIORITY = 9;

  /// No queue and no concurrency key.
  public static final QueuePlacement NONE = new QueuePlacement(null, USUAL_PRIORITY, null);

  /// Begins the keys that only tickets have. The API rejects this character.
  private static final String SHARED_TURN = "\0";

  public QueuePlacement {
    Invariant.check(priority >= 0 && priority <= HIGHEST_PRIORITY, "priority", priority);
  }

  /// Returns the key under which jobs without one share a turn in a fair queue. Each handler has
  /// its own, so that one without a worker blocks no other.
  ///
  /// @param handler empty for calls
  public static String sharedTurn(String handler) {
    return SHARED_TURN + handler;
  }

  public static boolean isSharedTurn(String key) {
    return key.startsWith(SHARED_TURN);
  }

  /// Returns the key, or null if it is a [#sharedTurn].
  public @Nullable String jobKey() {
    return key != null && isSharedTurn(key) ? null : key;
  }

  /// Returns a copy with another key.
  public QueuePlacement withKey(@Nullable String other) {
    return new QueuePlacement(queue, priority, other);
  }

  /// Returns whether an execution may have to wait for other jobs.
  public boolean waits() {
    return queue != null || key != null;
  }

  /// Returns whether the job is in a queue that users can see. Jobs that have a key but no queue
  /// share an unnamed queue per namespace.
  public boolean isNamed() {
    return queue != null && !NamespaceName.local(queue).isEmpty();
  }

  /// Returns the name of the queue, or an empty string if the job has no queue. Concurrency keys
  /// are scoped by this name, so jobs without a queue have their own set of keys.
  public String name() {
    return queue == null ? "" : queue;
  }
}
