package io.scheduleddb.scheduler.leader;

import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Work that the leader does in each step of the dispatcher. To add a task, list it in
/// `Scheduler.dispatcher`. All methods run on the dispatcher's thread and must not block.

public interface LeaderTask {
  /// Starts a new epoch. Commands that were sent earlier may have been lost.
  default void lead(Inbox.Message.Leading epoch, Instant now) {}

  /// Notes that the task must look for its work in the store again, because a takeover has begun or
  /// ended, or a delivery pause has ended.
  default void begin(Instant now) {}

  /// Handles a message. Every task gets every such message, even while the node is a follower.
  default void receive(Inbox.Message.ForTasks message, Instant now) {}

  /// Does a bounded amount of work. Returns when to call again, or null if the task has nothing to
  /// do until a message arrives.
  @Nullable Instant step(Instant now);

  /// Like [#step], while an earlier leader may still start calls. A task may do only what the log
  /// orders by itself.
  default @Nullable Instant stepDuringTakeover(Instant now) {
    return null;
  }

  /// Returns whether the task also has steps while deliveries are paused.
  default boolean runsWhilePaused() {
    return false;
  }

  /// Returns whether the task is routine maintenance, for which a test clock doesn't stop.
  default boolean isPeriodic() {
    return false;
  }

  /// Announces that a test clock is about to jump to `target`, and that this is no outage.
  ///
  /// @return how far the clock may jump; `now` if the task has sent commands that come first
  default Instant allowJump(Instant now, Instant target) {
    return target;
  }
}
