package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the audit records of commands.
///
/// Records are never rewritten. A summary is therefore counted outside the audit log, in the
/// transaction of each create, and appended by the first purge after its minute.
final class AuditTransitions {
  private static final String SUMMARY_ACTION = "POST /jobs (summary)";

  private AuditTransitions() {}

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
          when command instanceof JobCommand.CreateJob create && isSummarized(create, context) ->
          count(request, create, context);
      case Reply.ChildrenCreated children ->
          note(request, command, new Reply.ExecutionsAdded(children.created().size()), context);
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

  private static boolean isSummarized(JobCommand.CreateJob create, ApplyContext context) {
    JobSpec spec = create.spec();
    if (create.idOrigin() == IdOrigin.CALLER
        || !(spec.target() instanceof Target.Worker)
        || spec.schedule().recurring()) {
      return false;
    }
    return switch (context.writer().audit().settings().mode()) {
      case DETAILED -> false;
      case SUMMARIES_NEAR_QUOTA ->
          RequestRecords.usedFraction(spec.id().namespace(), context) >= 0.5;
      case SUMMARIES -> true;
    };
  }

  private static void count(AuditedRequest by, JobCommand.CreateJob create, ApplyContext context) {
    AuditedRequest summary = new AuditedRequest(by.actor(), by.key(), by.address(), SUMMARY_ACTION);
    if (context.writer().audit().countCreate(minute(context), summary)) {
      charge(create, null, context);
    }
  }

  /// Appends up to `limit` summaries of the minutes that have ended, and returns how many.
  static int writeSummaries(int limit, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    List<AuditEntry> summaries = audit.takeSummaries(minute(context), limit);
    summaries.forEach(summary -> audit.add(context.now(), summary));
    return summaries.size();
  }

  private static Instant minute(ApplyContext context) {
    return context.now().truncatedTo(ChronoUnit.MINUTES);
  }

  static Reply setMode(HistoryCommand.SetAuditMode set, ApplyContext context) {
    AuditStore.Writer audit = context.writer().audit();
    audit.put(new AuditStore.Settings(audit.settings().isNewCluster(), set.mode()));
    return new Reply.Done();
  }
}
