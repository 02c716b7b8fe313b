package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import org.jspecify.annotations.Nullable;

/// Writes the audit records of commands.
final class AuditTransitions {
  private AuditTransitions() {}

  /// Returns whether a command that is about to be applied gets no record. Repeated pauses and
  /// cancellations are never refused, so their records could use up a full disk's last space.
  static boolean isOmitted(Command command, ApplyContext context) {
    WriteBudget budget = context.writer().writeBudget();
    return budget.isLimited()
        && budget.stepBytes() <= 0
        && StorageGrowth.in(context.writer()).repeatsStop(command);
  }

  /// Records what a user's command changed, if anything.
  static void note(AuditedRequest request, Command command, Reply reply, ApplyContext context) {
    switch (reply) {
      case Reply.Refused _, Reply.Stale _ -> {}
      case Reply.StoredAll all when command instanceof JobCommand.CreateJobs(var jobs, _) -> {
        for (int i = 0; i < jobs.size(); i++) {
          note(request, jobs.get(i), all.jobs().get(i), context);
        }
      }
      case Reply.Stored stored
          when !stored.created() && command instanceof JobCommand.CreateJob -> {}
      case Reply.Stored _
          when command instanceof JobCommand.CreateJob create
              && SummarizedRequests.covers(create, context) ->
          SummarizedRequests.countCreate(request, create.spec(), context);
      case Reply.ChildrenCreated children
          when command instanceof JobCommand.CreateChildren create
              && SummarizedRequests.covers(create, context) ->
          children
              .created()
              .forEach(index ->
                  SummarizedRequests.countCreate(
                      request, create.jobs().get(index).spec(), context));
      case Reply.ChildrenCreated children ->
          note(request, command, new Reply.ExecutionsAdded(children.created().size()), context);
      case Reply.EventSent sent when !sent.applied() -> {}
      case Reply.EventSent _
          when command instanceof ManualRunCommand.SendEvent event
              && SummarizedRequests.coversChanges(event.id(), context) ->
          SummarizedRequests.countEvent(request, event.id(), context);
      case Reply.Stored stored
          when !stored.created()
              && command instanceof JobCommand.ReplaceJob replace
              && !isBulkAction(request)
              && SummarizedRequests.coversChanges(replace.id(), context) ->
          SummarizedRequests.countReplacement(request, replace.id(), context);
      case Reply.Rescheduled rescheduled when !rescheduled.moved() -> {}
      case Reply.ExecutionsAdded(int count) when count == 0 -> {}
      case Reply.ExecutionsAdded(int count) -> add(request, command, count, context);
      default -> {
        if (command.isAudited()) {
          add(request, command, 1, context);
        }
      }
    }
  }

  /// Only `PUT` and `PATCH` replace a single job.
  private static boolean isBulkAction(AuditedRequest replacement) {
    return replacement.action().startsWith("POST ");
  }

  private static void add(
      AuditedRequest request, Command command, int count, ApplyContext context) {
    String subject = command.auditSubject();
    charge(command, subject, context);
    AuditEntry entry = new AuditEntry(request, subject, AuditEntry.Result.DONE, count);
    context.writer().audit().add(context.now(), entry);
  }

  static Reply note(HistoryCommand.NoteAudit note, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    note.entries().forEach(entry -> audit.add(context.now(), entry));
    return new Reply.Done();
  }

  private static void charge(Command command, @Nullable String subject, ApplyContext context) {
    RequestRecords.charge(
        RequestRecords.owner(command, context),
        RecordUsageStore.Kind.AUDIT_RECORD,
        subject,
        context.now(),
        context);
  }

  static Reply setMode(HistoryCommand.SetAuditMode set, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    audit.put(new AuditStore.Settings(audit.settings().firstRelease(), set.mode()));
    return new Reply.Done();
  }
}
