package io.scheduleddb.api.log;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.PurgeStage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that audit, purge and verify stored data.
public sealed interface HistoryCommand extends Command {
  /// Purges at most `limit` rows: finished jobs and history older than `before`, and idempotency
  /// keys older than `keysBefore`.
  ///
  /// @param auditBefore the cutoff for the audit log; null to keep all of it
  /// @param lastKept an expired execution that an earlier purge has kept. Only those that ended
  ///   after it are examined; null for all
  record PurgeHistory(
      Instant before,
      Instant keysBefore,
      int limit,
      @Nullable Instant auditBefore,
      @Nullable Recorded lastKept)
      implements HistoryCommand {
    /// Creates a purge that examines all expired executions.
    public PurgeHistory(
        Instant before, Instant keysBefore, int limit, @Nullable Instant auditBefore) {
      this(before, keysBefore, limit, auditBefore, null);
    }
  }

  /// Purges these executions before their retention ends, if they are still recorded as completed.
  /// A completed one-time job is purged with its last execution.
  record PurgeSuccesses(List<Recorded> executions) implements HistoryCommand {
    public PurgeSuccesses {
      executions = List.copyOf(executions);
    }
  }

  /// Removes what `stage` covers from these executions, unless they have changed.
  record PurgeEarly(PurgeStage stage, List<Recorded> executions) implements HistoryCommand {
    public PurgeEarly {
      executions = List.copyOf(executions);
    }
  }

  /// Notes that the creates with these [outbox keys][IdempotencyKey#isOfOutbox] won't be repeated,
  /// so that their jobs need no lasting purge mark.
  record ConfirmCreates(List<String> keys) implements HistoryCommand, ClientCommand<Reply.Done> {
    public ConfirmCreates {
      keys = List.copyOf(keys);
    }
  }

  /// Purges the oldest finished one-time jobs for a create. It is refused, and purges nothing, if
  /// too few of them can go.
  ///
  /// @param namespace the namespace under whose `max_jobs` as many as `jobs` new ones must fit. If
  ///   null, that many jobs of any namespace are purged
  record MakeRoom(@Nullable NamespaceName namespace, int jobs, boolean includesCancelled)
      implements HistoryCommand, ClientCommand<Reply.Done> {}

  /// Asks the leader to purge early until a batch of `jobs` fits under the cluster's limit. Changes
  /// nothing.
  record RequestRoom(int jobs) implements HistoryCommand, ClientCommand<Reply.Done> {}

  /// An execution whose outcome was recorded at `at`. For [PurgeStage#EARLIER_OUTPUT], it may be
  /// open, and `at` has no meaning.
  ///
  /// @param job the job's number
  record Recorded(long job, Instant due, Instant at) {}

  /// Adds audit records for requests that changed no data.
  record NoteAudit(List<AuditEntry> entries) implements HistoryCommand, ClientCommand<Reply.Done> {
    public NoteAudit {
      entries = List.copyOf(entries);
    }
  }

  /// Starts or stops summarizing creates in the audit log.
  record SetAuditMode(AuditMode mode) implements HistoryCommand {}

  /// Makes every replica hash its content at this log position for comparison. Changes nothing.
  record CheckContent() implements HistoryCommand, ClientCommand<Reply.Done> {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(12, PurgeHistory.class)
                .write((out, it) -> {
                  out.time(1, it.before());
                  out.time(2, it.keysBefore());
                  out.number(3, it.limit());
                  out.maybeTime(4, it.auditBefore());
                  out.maybeMessage(5, it.lastKept(), ManualRunCommand.Types::writeRecorded);
                })
                .read(in ->
                    new PurgeHistory(
                        in.time(1),
                        in.time(2),
                        in.small(3),
                        in.maybeTime(4),
                        in.maybeMessage(5, ManualRunCommand.Types::readRecorded)))
                .since(
                    it -> it.lastKept() == null ? LogFormat.OLDEST_WRITTEN : LogFormat.VERSION_2_0)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(110, PurgeSuccesses.class)
                .write((out, it) ->
                    out.messages(1, it.executions(), ManualRunCommand.Types::writeRecorded))
                .read(
                    in -> new PurgeSuccesses(in.messages(1, ManualRunCommand.Types::readRecorded)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(160, PurgeEarly.class)
                .write((out, it) -> {
                  out.number(1, ProtoEnums.PURGE_STAGE.number(it.stage()));
                  out.messages(2, it.executions(), ManualRunCommand.Types::writeRecorded);
                })
                .read(in ->
                    new PurgeEarly(
                        in.has(1)
                            ? in.constant(1, ProtoEnums.PURGE_STAGE)
                            : PurgeStage.EARLIER_OUTPUT,
                        in.messages(2, ManualRunCommand.Types::readRecorded)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(161, ConfirmCreates.class)
                .write((out, it) -> it.keys().forEach(key -> out.maybeText(1, key)))
                .read(in -> new ConfirmCreates(in.all(1, ProtoReader::text)))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(162, RequestRoom.class)
                .write((out, it) -> out.number(1, it.jobs()))
                .read(in -> new RequestRoom(in.small(1)))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(190, MakeRoom.class)
                .write((out, it) -> {
                  out.maybeText(1, it.namespace() == null ? null : it.namespace().value());
                  out.number(2, it.jobs());
                  out.flag(3, it.includesCancelled());
                })
                .read(in ->
                    new MakeRoom(
                        in.has(1) ? new NamespaceName(in.text(1)) : null, in.small(2), in.flag(3)))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(86, NoteAudit.class)
                .write((out, it) -> out.messages(1, it.entries(), Types::writeEntry))
                .read(in -> new NoteAudit(in.messages(1, Types::readEntry)))
                .auditSubject(_ -> null)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(140, SetAuditMode.class)
                .write((out, it) -> out.number(1, ProtoEnums.AUDIT_MODE.number(it.mode())))
                .read(in ->
                    new SetAuditMode(
                        in.has(1) ? in.constant(1, ProtoEnums.AUDIT_MODE) : AuditMode.DETAILED))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(13, CheckContent.class)
                .write((_, _) -> {})
                .read(_ -> new CheckContent())
                .auditSubject(_ -> null)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writeRequest(ProtoWriter out, AuditedRequest request) {
      out.text(1, request.actor());
      out.maybeText(2, request.key());
      out.text(3, request.address());
      out.text(4, request.action());
    }

    static AuditedRequest readRequest(ProtoReader in) {
      String actor = "";
      @Nullable String key = null;
      String address = "";
      String action = "";
      while (in.next()) {
        switch (in.field()) {
          case 1 -> actor = in.text();
          case 2 -> key = in.text();
          case 3 -> address = in.text();
          case 4 -> action = in.text();
          default -> in.skip();
        }
      }
      return new AuditedRequest(actor, key, address, action);
    }

    private static void writeEntry(ProtoWriter out, AuditEntry entry) {
      out.message(1, entry.request(), Types::writeRequest);
      out.maybeText(2, entry.subject());
      out.number(3, ProtoEnums.AUDIT_RESULT.number(entry.result()));
      out.number(4, entry.count());
    }

    private static AuditEntry readEntry(ProtoReader message) {
      ProtoFields in = message.fields();
      AuditEntry.Result result =
          in.has(3) ? in.constant(3, ProtoEnums.AUDIT_RESULT) : AuditEntry.Result.DONE;
      return new AuditEntry(
          in.message(1, Types::readRequest), in.maybeText(2), result, in.small(4));
    }
  }
}
