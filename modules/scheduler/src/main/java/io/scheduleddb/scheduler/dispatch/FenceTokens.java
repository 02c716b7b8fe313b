package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.leader.CommandSender;

/// Issues the value of the `Scheduled-Fence` header: the leader's log index when it starts a call.
///
/// The index never decreases, and a new leader starts calls only after its grant, which follows
/// everything that its predecessor has seen. A retry, the job's next execution and the next holder
/// of a concurrency key all start after a log entry that ends the previous call, so their values
/// are strictly higher. Release 1.0 sends the index of the slot's grant, which is on the same
/// scale, so values don't decrease when leaders of the two versions alternate.
///
/// Only the repetition of a call whose delegate was lost needs no log entry. If the log was idle
/// since that call, calls wait for an entry that is written for this purpose.
final class FenceTokens {
  /// Closing a slot that was never granted has no effect, and every log format can express it.
  private static final long NO_SLOT = -1;

  private final AppliedLog log;
  private final CommandSender commandSender;
  private long lastLost = -1;

  FenceTokens(AppliedLog log, CommandSender commandSender) {
    this.log = log;
    this.commandSender = commandSender;
  }

  /// Returns whether [#next] is higher than the value of every lost call.
  boolean isReady() {
    return log.index() > lastLost;
  }

  long next(Grant grant) {
    return Math.max(grant.fence(), log.index());
  }

  /// Returns the value to record with an attempt. Before format 18, the log accepts only the
  /// grant's.
  long recorded(long token, Grant grant) {
    return log.isSince(18) ? token : grant.fence();
  }

  void lost(InFlightAttempt flight) {
    if (flight.fence() == log.index() && isReady()) {
      lastLost = flight.fence();
      commandSender.send(new Command.CloseSlot(NO_SLOT, flight.epoch()));
    }
  }
}
