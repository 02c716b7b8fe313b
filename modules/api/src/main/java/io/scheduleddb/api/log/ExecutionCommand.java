package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that advance and end executions.
public sealed interface ExecutionCommand extends Command {
  /// Schedules the next execution of a recurring job when the execution at `due` starts. `nextDue`
  /// is null if the job has no next execution.
  record AdvanceJob(long job, Instant due, @Nullable Instant nextDue) implements ExecutionCommand {}

  /// Records a finished attempt.
  ///
  /// @param entry the slot entry of the attempt
  /// @param pauseJob whether to pause the job because the receiver responded with 410 Gone
  record RecordAttempt(SlotEntry entry, Attempt attempt, Verdict verdict, boolean pauseJob)
      implements ExecutionCommand {}

  /// Ends executions without an attempt, as skipped, missed, cancelled or unknown.
  ///
  /// @param fence the fence of the grant under which this was decided; the command applies only
  ///   while the slot has that grant. The value is 0 in log entries from earlier versions, which
  ///   didn't record the fence.
  /// @param entry the entry of the first execution
  /// @param others further scheduled times of the job that never got an entry, in order
  /// @param nextDue the next scheduled time; null if there is none, or if the job has already
  ///   advanced past `entry`
  record SkipExecutions(
      SlotEntry entry,
      long fence,
      List<Instant> others,
      Outcome outcome,
      @Nullable String reason,
      @Nullable Instant nextDue)
      implements ExecutionCommand {
    public SkipExecutions {
      others = List.copyOf(others);
    }
  }

  /// Applies the overlap policy `queue`: the execution waits until the job's earlier open execution
  /// has ended. If another execution is already waiting, the new one is recorded as skipped.
  ///
  /// @param fence as in [SkipExecutions], but never 0
  /// @param reason the reason to record if it is skipped
  /// @param nextDue as in [SkipExecutions]
  record DeferExecution(SlotEntry entry, long fence, String reason, @Nullable Instant nextDue)
      implements ExecutionCommand {}

  /// Applies the overlap policy `replace`: the earlier open executions end as cancelled, or as
  /// unknown if the job is at-most-once and they may have been delivered. The executions in
  /// `inFlight` (see [JobCommand.CancelJob]) are being aborted, and end when their attempts are
  /// recorded.
  ///
  /// @param entry the entry of the replacing execution
  /// @param fence as in [SkipExecutions], but never 0
  record ReplaceExecutions(
      JobId id, SlotEntry entry, long fence, List<Instant> inFlight, String reason)
      implements ExecutionCommand {
    public ReplaceExecutions {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// What happens after an attempt.
  sealed interface Verdict {
    /// The execution ends.
    ///
    /// @param reason null if the attempt's result explains the outcome
    record Final(Outcome outcome, @Nullable String reason) implements Verdict {
      /// Creates a verdict that needs no reason.
      public Final(Outcome outcome) {
        this(outcome, null);
      }
    }

    /// The execution is retried at `at`.
    record Retry(Instant at) implements Verdict {}

    /// The receiver of a callback has responded with 202, so the attempt continues as a lease.
    record Leased(LeaseTerms terms) implements Verdict {}
  }

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(9, AdvanceJob.class)
                .write((out, it) -> {
                  out.number(1, it.job());
                  out.time(2, it.due());
                  out.maybeTime(3, it.nextDue());
                })
                .read(in -> new AdvanceJob(in.number(1), in.time(2), in.maybeTime(3)))
                // Equal times mark a job whose time zone is unknown; see `UnknownZones`.
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesJob(AdvanceJob::job),
            CommandType.define(10, RecordAttempt.class)
                .write(Types::writeRecord)
                .readInOrder(Types::readRecord)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(11, SkipExecutions.class)
                .write((out, it) -> {
                  out.message(1, it.entry(), AttemptCodec::writeEntry);
                  out.times(2, it.others());
                  out.number(3, ProtoEnums.OUTCOME.number(it.outcome()));
                  out.maybeText(4, it.reason());
                  out.maybeTime(5, it.nextDue());
                  out.number(6, it.fence());
                })
                .read(in ->
                    new SkipExecutions(
                        in.message(1, AttemptCodec::readEntry),
                        in.number(6),
                        in.times(2),
                        in.constant(3, ProtoEnums.OUTCOME),
                        in.maybeText(4),
                        in.maybeTime(5)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesJob(it -> it.entry().job()),
            CommandType.define(30, DeferExecution.class)
                .write((out, it) -> {
                  out.message(1, it.entry(), AttemptCodec::writeEntry);
                  out.number(2, it.fence());
                  out.text(3, it.reason());
                  out.maybeTime(4, it.nextDue());
                })
                .read(in ->
                    new DeferExecution(
                        in.message(1, AttemptCodec::readEntry),
                        in.number(2),
                        in.text(3),
                        in.maybeTime(4)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesJob(it -> it.entry().job()),
            CommandType.define(31, ReplaceExecutions.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.message(2, it.entry(), AttemptCodec::writeEntry);
                  out.number(3, it.fence());
                  out.times(4, it.inFlight());
                  out.text(5, it.reason());
                })
                .read(in ->
                    new ReplaceExecutions(
                        new JobId(in.text(1)),
                        in.message(2, AttemptCodec::readEntry),
                        in.number(3),
                        in.times(4),
                        in.text(5)))
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new ReplaceExecutions(
                            it.id(), it.entry(), it.fence(), calls.of(it.id()), it.reason()))
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writeRecord(ProtoWriter out, RecordAttempt record) {
      out.message(1, record.entry(), AttemptCodec::writeEntry);
      out.message(2, record.attempt(), AttemptCodec::write);
      writeVerdict(out, record.verdict());
      out.flag(5, record.pauseJob());
    }

    /// Writes a verdict as one of the fields 3, 4 and 6 of the current message.
    static void writeVerdict(ProtoWriter out, Verdict verdict) {
      switch (verdict) {
        case Verdict.Final end -> out.message(3, end, Types::writeFinal);
        case Verdict.Retry(Instant at) -> out.message(4, at, (o, time) -> o.time(1, time));
        case Verdict.Leased(LeaseTerms terms) -> out.message(6, terms, Types::writeTerms);
      }
    }

    /// Reads the verdict on a lease that has failed, or returns null if the message has none.
    static @Nullable Verdict readVerdict(ProtoFields in) {
      Instant at = in.maybe(4, ProtoReader::nestedTime);
      return at == null ? in.maybeMessage(3, Types::readFinal) : new Verdict.Retry(at);
    }

    private static void writeTerms(ProtoWriter out, LeaseTerms terms) {
      out.span(1, terms.workTimeout());
      out.maybeSpan(2, terms.heartbeatTimeout());
    }

    private static Verdict readLeased(ProtoReader reader) {
      ProtoFields in = reader.fields();
      return new Verdict.Leased(new LeaseTerms(in.span(1), in.maybe(2, ProtoReader::span)));
    }

    static RecordAttempt readRecord(ProtoReader in) {
      @Nullable SlotEntry entry = null;
      @Nullable Attempt attempt = null;
      @Nullable Verdict verdict = null;
      boolean pauseJob = false;
      while (in.next()) {
        switch (in.field()) {
          case 1 -> entry = in.message(AttemptCodec::readEntry);
          case 2 -> attempt = in.message(AttemptCodec::read);
          case 3 -> verdict = in.message(Types::readFinal);
          case 4 -> verdict = new Verdict.Retry(in.nestedTime());
          case 5 -> pauseJob = in.flag();
          case 6 -> verdict = in.message(Types::readLeased);
          default -> in.skip();
        }
      }
      return new RecordAttempt(
          ProtoFields.required(entry, "slot entry"),
          ProtoFields.required(attempt, "attempt"),
          ProtoFields.required(verdict, "verdict"),
          pauseJob);
    }

    private static void writeFinal(ProtoWriter out, Verdict.Final verdict) {
      out.number(1, ProtoEnums.OUTCOME.number(verdict.outcome()));
      out.maybeText(2, verdict.reason());
    }

    private static Verdict readFinal(ProtoReader in) {
      Outcome outcome = ProtoEnums.OUTCOME.constants().getFirst();
      @Nullable String reason = null;
      while (in.next()) {
        switch (in.field()) {
          case 1 -> outcome = ProtoEnums.OUTCOME.read(in);
          case 2 -> reason = in.text();
          default -> in.skip();
        }
      }
      return new Verdict.Final(outcome, reason);
    }
  }
}
