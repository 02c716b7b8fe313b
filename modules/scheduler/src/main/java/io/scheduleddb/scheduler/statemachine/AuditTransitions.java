package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.AuditStore;
import org.jspecify.annotations.Nullable;

/// Writes the audit records of commands.
final class AuditTransitions {
  private AuditTransitions() {}

  /// Records what a user's command changed, if anything.
  static void note(AuditedRequest request, Command command, Reply reply, ApplyContext context) {
    switch (reply) {
      case Reply.Refused _, Reply.Stale _ -> {}
      case Reply.StoredAll all ->
          all.jobs().stream()
              .filter(Reply.Stored::created)
              .forEach(stored -> add(request, stored.job().id().value(), 1, context));
      case Reply.Stored stored
          when !stored.created() && command instanceof JobCommand.CreateJob -> {}
      case Reply.Rescheduled rescheduled when !rescheduled.moved() -> {}
      case Reply.ExecutionsAdded(int count) when count == 0 -> {}
      case Reply.ExecutionsAdded(int count) -> add(request, command.auditSubject(), count, context);
      default -> {
        if (command.isAudited()) {
          add(request, command.auditSubject(), 1, context);
        }
      }
    }
  }

  private static void add(
      AuditedRequest request, @Nullable String subject, int count, ApplyContext context) {
    AuditEntry entry = new AuditEntry(request, subject, AuditEntry.Result.DONE, count);
    context.writer().audit().add(context.now(), entry);
  }

  static Reply note(HistoryCommand.NoteAudit note, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    note.entries().forEach(entry -> audit.add(context.now(), entry));
    return new Reply.Done();
  }
}
