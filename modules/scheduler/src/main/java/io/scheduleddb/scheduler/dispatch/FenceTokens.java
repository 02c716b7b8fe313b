package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.leader.CommandSender;

/// Issues the value of the `Scheduled-Fence` header: the leader's log index when it starts a call.
///
/// The index never decreases. A new leader starts calls only after logging its grant, which comes
/// after every log entry that the previous leader has seen. A retry, the job's next execution and
/// the next holder of a concurrency key all start after a log entry that ends the previous call, so
/// their values are strictly higher.
///
/// There is one case without such a log entry: repeating a call whose delegate was lost. If nothing
/// has been logged since that call, this class logs a command that has no effect, and calls wait
/// until it is applied.
final class FenceTokens {
  /// A slot that is never granted. The command that closes it has no effect.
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

  void lost(InFlightAttempt flight) {
    if (flight.fence() == log.index() && isReady()) {
      lastLost = flight.fence();
      commandSender.send(new SlotCommand.CloseSlot(NO_SLOT, flight.epoch()));
    }
  }
}
