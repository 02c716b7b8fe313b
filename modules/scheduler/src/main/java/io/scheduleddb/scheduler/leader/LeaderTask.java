package io.scheduleddb.scheduler.leader;

import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Work that the leader does in each step of the dispatcher. To add a task, list it in
/// `Scheduler.dispatcher`. All methods run on the dispatcher's thread and must not block.

public interface LeaderTask {
  /// Starts a new epoch. Commands that were sent earlier may have been lost.
  default void lead(Inbox.Message.Leading epoch, Instant now) {}

  /// Notes that calls can start, because the takeover delay or a delivery pause has ended.
  default void begin(Instant now) {}

  /// Handles a message. Every task gets every such message, even while the node is a follower.
  default void receive(Inbox.Message.ForTasks message, Instant now) {}

  /// Does a bounded amount of work. Returns when to call again, or null if the task has nothing to
  /// do until a message arrives.
  @Nullable Instant step(Instant now);

  /// Returns whether [#step] is also called while deliveries are paused.
  default boolean runsWhilePaused() {
    return false;
  }

  /// Returns whether the task is routine maintenance, for which a test clock doesn't stop.
  default boolean isPeriodic() {
    return false;
  }
}
