package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.AuditStore;
import org.jspecify.annotations.Nullable;

/// Writes the audit records of commands.
final class AuditTransitions {
  private AuditTransitions() {}

  /// Records what a user's command changed, if anything.
  static void note(Command.Audited audited, Reply reply, ApplyContext context) {
    switch (reply) {
      case Reply.Refused _, Reply.Stale _ -> {}
      case Reply.StoredAll all ->
          all.jobs().stream()
              .filter(Reply.Stored::created)
              .forEach(stored -> add(audited, stored.job().id().value(), 1, context));
      case Reply.Stored(var job, boolean created) -> {
        if (created || !(unwrap(audited.command()) instanceof Command.CreateJob)) {
          add(audited, job.id().value(), 1, context);
        }
      }
      case Reply.Repaired(int count) when count == 0 -> {}
      case Reply.Repaired(int count) -> add(audited, subject(audited.command()), count, context);
      default -> {
        if (!needsNoRecord(unwrap(audited.command()), reply)) {
          add(audited, subject(audited.command()), 1, context);
        }
      }
    }
  }

  /// Returns whether a command needs no record: it is a preparatory step of its request, or it
  /// changed nothing.
  private static boolean needsNoRecord(Command command, Reply reply) {
    return switch (command) {
      case Command.UseKey _, Command.PassPause _ -> true;
      case Command.RescheduleJob _ -> reply instanceof Reply.Done(int moved) && moved == 0;
      default -> false;
    };
  }

  private static void add(
      Command.Audited audited, @Nullable String subject, int count, ApplyContext context) {
    context
        .writer()
        .audit()
        .add(
            context.now(),
            new AuditEntry(audited.request(), subject, AuditEntry.Result.DONE, count));
  }

  static Reply note(Command.NoteAudit note, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    note.entries().forEach(entry -> audit.add(context.now(), entry));
    return new Reply.Done(note.entries().size());
  }

  private static Command unwrap(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> conditional.command();
      case Command.CalendarChecked checked -> unwrap(checked.command());
      default -> command;
    };
  }

  /// Returns the name of the resource that a command affects, or null.
  private static @Nullable String subject(Command command) {
    return switch (unwrap(command)) {
      case Command.CancelJob cancel -> cancel.id().value();
      case Command.DeleteJob delete -> delete.id().value();
      case Command.PauseJob pause -> pause.id().value();
      case Command.ResumeJob resume -> resume.id().value();
      case Command.EndPause end -> end.id().value();
      case Command.RetryJob retry -> retry.id().value();
      case Command.TriggerJob trigger -> trigger.id().value();
      case Command.RedeliverOccurrence redeliver -> redeliver.id().value();
      case Command.BackfillJob backfill -> backfill.id().value();
      case Command.RescheduleJob reschedule -> reschedule.id().value();
      case Command.PutQueue put -> put.queue().name();
      case Command.DeleteQueue delete -> delete.name();
      case Command.PauseQueue pause -> pause.name();
      case Command.PutCalendar put -> put.name();
      case Command.DeleteCalendar delete -> delete.name();
      case Command.CreateKey create -> create.key().id();
      case Command.RotateKey rotate -> rotate.id();
      case Command.DeleteKey delete -> delete.id();
      case Command.PutNamespace put -> put.name().value();
      case Command.DeleteNamespace delete -> delete.name().value();
      case Command.PutSecret put -> put.name();
      case Command.DeleteSecret delete -> delete.name();
      default -> null;
    };
  }
}
