package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for leases. They take no locks, because the log itself orders a lease against a
/// cancel or a pause. They are accepted even if a disk is full, because they finish work.
public sealed interface LeaseCommand extends Command {

  /// Sets the key that authenticates tokens, unless there is one.
  record SetLeaseKey(String key) implements LeaseCommand, ClientCommand<Reply.Done> {
    @Override
    public String toString() {
      return "SetLeaseKey";
    }
  }

  /// Leases the first executions that wait for one of the request's handlers.
  ///
  /// @param node the node that answers the worker
  record TakeLeases(LeaseRequest request, String node)
      implements LeaseCommand, ClientCommand<Reply.LeasesTaken> {}

  /// Applies reports in order.
  record ReportLeases(List<Report> reports)
      implements LeaseCommand, ClientCommand<Reply.LeasesReported> {
    public ReportLeases {
      reports = List.copyOf(reports);
    }
  }

  /// A report whose token has been verified.
  ///
  /// @param retry for a failure, what the job's retry policy decides; otherwise null
  /// @param marks see [LeaseReport#marks]
  /// @param isLegacy see [LeaseReport#isLegacy]
  record Report(
      LeaseId lease,
      LeaseReport.Action action,
      @Nullable Verdict retry,
      AttemptOutput output,
      AttemptDiagnostics diagnostics,
      List<String> marks,
      boolean isLegacy) {
    public Report(
        LeaseId lease, LeaseReport.Action action, @Nullable Verdict retry, AttemptOutput output) {
      this(lease, action, retry, output, AttemptDiagnostics.NONE, List.of(), false);
    }

    public Report(LeaseId lease, LeaseReport.Action action, @Nullable Verdict retry) {
      this(lease, action, retry, AttemptOutput.NONE);
    }

    public Report with(AttemptDiagnostics other) {
      return new Report(lease, action, retry, output, other, marks, isLegacy);
    }

    public Report with(AttemptOutput other) {
      return new Report(lease, action, retry, other, diagnostics, marks, isLegacy);
    }

    /// Returns a copy with the fields of `sent` that need [LogFeature#CHECKED_REPLAY].
    public Report withReplayFields(LeaseReport sent) {
      return new Report(lease, action, retry, output, diagnostics, sent.marks(), sent.isLegacy());
    }
  }

  /// Fails the attempt of a lease, unless a heartbeat has moved its end since the leader read it.
  ///
  /// @param term the leader's term. A later leader gives the holder more time
  /// @param decidedAt when the leader found the lease overdue
  record ExpireLease(
      LeaseId lease,
      Instant expiresAt,
      long term,
      Instant decidedAt,
      Verdict verdict,
      @Nullable String traceId)
      implements LeaseCommand {
    /// The command is stale if it reaches the log later than this after `decidedAt`. The holder's
    /// reports couldn't be logged in the meantime either.
    public static final Duration MAX_AGE = Duration.ofSeconds(2);

    /// Creates the command for an attempt that isn't traced.
    public ExpireLease(
        LeaseId lease, Instant expiresAt, long term, Instant decidedAt, Verdict verdict) {
      this(lease, expiresAt, term, decidedAt, verdict, null);
    }
  }

  /// Postpones the end of a lease whose holder may have been unable to reach the cluster.
  record ExtendLease(LeaseId lease, Instant until) implements LeaseCommand {}

  /// Ends a batch of the executions that have waited too long for a worker, and the waits and
  /// snoozes whose deadlines have passed.
  ///
  /// @param absent the handlers in the batch that have no worker, not even a busy one
  record ExpireWaiting(List<QueueHandler> absent) implements LeaseCommand {
    public ExpireWaiting {
      absent = List.copyOf(absent);
    }
  }

  /// A handler in the queue with this qualified name.
  record QueueHandler(String queue, String handler) {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            define(100, SetLeaseKey.class)
                .write((out, it) -> out.text(1, it.key()))
                .read(in -> new SetLeaseKey(in.text(1))),
            define(101, TakeLeases.class).write(Types::writeTake).read(Types::readTake),
            define(102, ReportLeases.class)
                .write((out, it) -> out.messages(1, it.reports(), LeaseReportCodec::write))
                .read(in -> new ReportLeases(in.messages(1, LeaseReportCodec::read))),
            define(103, ExpireLease.class)
                .write((out, it) -> {
                  out.message(1, it.lease(), LeaseReportCodec::writeId);
                  out.time(2, it.expiresAt());
                  ExecutionCommand.Types.writeVerdict(out, it.verdict());
                  out.number(7, it.term());
                  out.time(8, it.decidedAt());
                  out.maybeText(20, it.traceId());
                })
                .read(in ->
                    new ExpireLease(
                        in.message(1, LeaseReportCodec::readId),
                        in.time(2),
                        in.number(7),
                        in.time(8),
                        ProtoFields.required(ExecutionCommand.Types.readVerdict(in), "verdict"),
                        in.maybeText(20))),
            define(104, ExtendLease.class)
                .write((out, it) -> {
                  out.message(1, it.lease(), LeaseReportCodec::writeId);
                  out.time(2, it.until());
                })
                .read(in -> new ExtendLease(in.message(1, LeaseReportCodec::readId), in.time(2))),
            define(105, ExpireWaiting.class)
                .write((out, it) -> out.messages(1, it.absent(), Types::writeHandler))
                .read(in -> new ExpireWaiting(in.messages(1, Types::readHandler))));

    private Types() {}

    private static <C extends Command> CommandType.Builder<C> define(int field, Class<C> kind) {
      return CommandType.define(field, kind)
          .notAudited()
          .takesNoLock()
          .exemptFromStorageLimits()
          .advancesNoJob();
    }

    private static void writeHandler(ProtoWriter out, QueueHandler handler) {
      out.text(1, handler.queue());
      out.text(2, handler.handler());
    }

    private static QueueHandler readHandler(ProtoReader message) {
      ProtoFields in = message.fields();
      return new QueueHandler(in.text(1), in.text(2));
    }

    private static void writeTake(ProtoWriter out, TakeLeases take) {
      LeaseRequest request = take.request();
      out.text(1, request.queue());
      request.handlers().forEach(handler -> out.maybeText(2, handler));
      out.maybeText(3, request.worker());
      out.number(4, request.max());
      out.maybeText(5, request.requestId());
      out.text(6, take.node());
      out.number(7, request.prefetch());
    }

    private static TakeLeases readTake(ProtoFields in) {
      LeaseRequest request =
          new LeaseRequest(
              in.text(1),
              in.all(2, ProtoReader::text),
              in.maybeText(3),
              in.small(4),
              in.maybeText(5),
              in.small(7));
      return new TakeLeases(request, in.text(6));
    }
  }
}
