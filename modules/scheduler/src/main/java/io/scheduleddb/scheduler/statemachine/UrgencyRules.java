package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.util.List;

/// Decides which entries every node applies immediately. Only the commands in the ordinary life of
/// a job can wait, and only if they bring no new work for a waiting poll.
final class UrgencyRules {
  private UrgencyRules() {}

  static boolean isUrgent(List<LogEntry> entries, List<Inbox.Message> effects) {
    for (LogEntry entry : entries) {
      // An entry without commands changes the leader or the members.
      if (entry.commands().isEmpty()
          || !entry.commands().stream().allMatch(UrgencyRules::isRoutine)) {
        return true;
      }
    }
    return effects.stream()
        .anyMatch(effect -> effect instanceof Inbox.Message.WorkReady work && work.isNew());
  }

  private static boolean isRoutine(Command command) {
    Command inner = command.unwrapped();
    return inner instanceof JobCommand.CreateJob
        || inner instanceof JobCommand.CreateJobs
        || inner instanceof QueueCommand.Enqueue
        || inner instanceof LeaseCommand.TakeLeases
        || inner instanceof LeaseCommand.ExtendLease
        || inner instanceof LeaseCommand.ReportLeases
        || inner instanceof ExecutionCommand.AdvanceJob
        || inner instanceof ExecutionCommand.RecordAttempt
        || inner instanceof SlotCommand
        || inner instanceof CredentialCommand.NoteKeyUse;
  }
}
