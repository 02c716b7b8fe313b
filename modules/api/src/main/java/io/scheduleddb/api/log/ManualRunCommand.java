package io.scheduleddb.api.log;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that start, continue or stop single executions on request.
public sealed interface ManualRunCommand extends Command {
  /// Runs a job now, regardless of its schedule. For a one-time job that is still pending, this
  /// replaces its scheduled execution.
  ///
  /// @param at the scheduled time for the execution. If the job already has an execution at that
  ///   time, the next free millisecond is used
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param inFlight as in [JobCommand.CancelJob]
  /// @param payload JSON text that replaces the job's payload for this execution, or null
  /// @param trace the span of the request, or null
  record TriggerJob(
      JobId id,
      Instant at,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      List<Instant> inFlight,
      @Nullable String payload,
      @Nullable TraceContext trace)
      implements ManualRunCommand, ClientCommand<Reply.Placed>, StoringCommand {
    public TriggerJob {
      inFlight = List.copyOf(inFlight);
    }

    /// Creates a trigger that isn't traced.
    public TriggerJob(
        JobId id,
        Instant at,
        @Nullable Overlap overlap,
        @Nullable String reason,
        @Nullable IdempotencyKey key,
        List<Instant> inFlight,
        @Nullable String payload) {
      this(id, at, overlap, reason, key, inFlight, payload, null);
    }
  }

  /// Starts the job's pending retries now, under their existing webhook-id.
  ///
  /// @param inFlight as in [JobCommand.CancelJob]
  /// @param only the scheduled times of the executions to retry; empty for all
  record RetryJob(
      JobId id,
      @Nullable IdempotencyKey key,
      List<Instant> inFlight,
      boolean keepsSleeps,
      List<Instant> only)
      implements ManualRunCommand, ClientCommand<Reply.Changed> {
    public RetryJob {
      only = List.copyOf(only);
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Cancels one open execution. If its attempt is in flight, the leader only aborts the call, and
  /// the execution ends when the attempt is recorded.
  ///
  /// @param inFlight as in [JobCommand.CancelJob]
  /// @param waitingIn if set, the command is refused unless the execution waits in this queue
  /// @param advance needed if a recurring job hasn't advanced past the execution
  record CancelExecution(
      JobId id,
      Instant due,
      String reason,
      List<Instant> inFlight,
      @Nullable String waitingIn,
      @Nullable Advance advance)
      implements ManualRunCommand, ClientCommand<Reply.Done> {
    /// The scheduled time after the execution, as computed from one revision of its job.
    ///
    /// @param nextDue null if there is none
    public record Advance(long job, long revision, @Nullable Instant nextDue) {}

    /// Creates a command that doesn't advance the job.
    public CancelExecution(
        JobId id, Instant due, String reason, List<Instant> inFlight, @Nullable String waitingIn) {
      this(id, due, reason, inFlight, waitingIn, null);
    }

    /// Creates a command that cancels the execution in any phase.
    public CancelExecution(JobId id, Instant due, String reason, List<Instant> inFlight) {
      this(id, due, reason, inFlight, null);
    }

    public CancelExecution {
      inFlight = List.copyOf(inFlight);
    }

    public CancelExecution with(@Nullable Advance other) {
      return new CancelExecution(id, due, reason, inFlight, waitingIn, other);
    }
  }

  /// Stores the value of an event for an open execution, unless it repeats an earlier one.
  ///
  /// @param value JSON text
  /// @param eventId identifies the event among those with its name; null for a name's only value
  record SendEvent(JobId id, Instant due, String name, String value, @Nullable String eventId)
      implements ManualRunCommand, ClientCommand<Reply.EventSent>, StoringCommand {}

  /// Redelivers a finished execution.
  record RedeliverExecution(
      JobId id, Instant due, RedeliveryOptions options, @Nullable IdempotencyKey key)
      implements ManualRunCommand, ClientCommand<Reply.Placed> {}

  /// Redelivers the given executions. An execution is left out if it or its job has changed since
  /// the list was read.
  record RedeliverExecutions(
      List<HistoryCommand.Recorded> executions, @Nullable String reason, boolean resume)
      implements ManualRunCommand, ClientCommand<Reply.ExecutionsAdded> {
    public RedeliverExecutions {
      executions = List.copyOf(executions);
    }
  }

  /// Delivers past scheduled times of a job, oldest first, except those that the regular schedule
  /// will still reach.
  ///
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param again whether to include times that were already delivered
  record BackfillJob(
      JobId id,
      List<Instant> dues,
      @Nullable Overlap overlap,
      boolean again,
      @Nullable String reason,
      boolean includesDependents)
      implements ManualRunCommand, ClientCommand<Reply.ExecutionsAdded>, StoringCommand {
    public BackfillJob {
      dues = List.copyOf(dues);
    }
  }

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(16, TriggerJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.time(2, it.at());
                  out.maybeConstant(3, it.overlap(), ProtoEnums.OVERLAP);
                  out.maybeText(4, it.reason());
                  out.maybeMessage(5, it.key(), JobCommand.Types::writeKey);
                  out.times(6, it.inFlight());
                  out.maybeText(7, it.payload());
                  out.maybeText(8, it.trace() == null ? null : it.trace().traceparent());
                })
                .read(in ->
                    new TriggerJob(
                        new JobId(in.text(1)),
                        in.time(2),
                        in.maybeConstant(3, ProtoEnums.OVERLAP),
                        in.maybeText(4),
                        in.maybeMessage(5, JobCommand.Types::readKey),
                        in.times(6),
                        in.maybeText(7),
                        TraceContext.parse(in.text(8))))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new TriggerJob(
                            it.id(),
                            it.at(),
                            it.overlap(),
                            it.reason(),
                            it.key(),
                            calls.of(it.id()),
                            it.payload(),
                            it.trace()))
                .stores(it -> it.payload() == null ? 0 : it.payload().length())
                .advancesNoJob(),
            CommandType.define(65, RetryJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.maybeMessage(2, it.key(), JobCommand.Types::writeKey);
                  out.times(3, it.inFlight());
                  out.flag(4, it.keepsSleeps());
                  out.times(5, it.only());
                })
                .read(in ->
                    new RetryJob(
                        new JobId(in.text(1)),
                        in.maybeMessage(2, JobCommand.Types::readKey),
                        in.times(3),
                        in.flag(4),
                        in.times(5)))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new RetryJob(
                            it.id(), it.key(), calls.of(it.id()), it.keepsSleeps(), it.only()))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(69, CancelExecution.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.time(2, it.due());
                  out.text(3, it.reason());
                  out.times(4, it.inFlight());
                  out.maybeText(5, it.waitingIn());
                  out.maybeMessage(6, it.advance(), Types::writeAdvance);
                })
                .read(in ->
                    new CancelExecution(
                        new JobId(in.text(1)),
                        in.time(2),
                        in.text(3),
                        in.times(4),
                        in.maybeText(5),
                        in.maybeMessage(6, Types::readAdvance)))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new CancelExecution(
                            it.id(),
                            it.due(),
                            it.reason(),
                            calls.of(it.id()),
                            it.waitingIn(),
                            it.advance()))
                .exemptFromStorageLimits()
                .advancesJob(it -> it.advance() == null ? null : it.advance().job()),
            CommandType.define(170, SendEvent.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.time(2, it.due());
                  out.text(3, it.name());
                  out.text(4, it.value());
                  out.maybeText(5, it.eventId());
                })
                .read(in ->
                    new SendEvent(
                        new JobId(in.text(1)), in.time(2), in.text(3), in.text(4), in.maybeText(5)))
                .since(
                    it -> it.eventId() == null ? LogFormat.OLDEST_WRITTEN : LogFormat.VERSION_2_0)
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .stores(it -> it.value().length())
                .advancesNoJob(),
            CommandType.define(60, RedeliverExecution.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.time(2, it.due());
                  out.maybeText(3, it.options().reason());
                  out.maybeMessage(4, it.key(), JobCommand.Types::writeKey);
                  out.flag(5, it.options().resume());
                  out.flag(6, it.options().includesDependents());
                  out.flag(7, it.options().steps() == RedeliveryOptions.Steps.RESTART);
                  out.flag(8, it.options().steps() == RedeliveryOptions.Steps.REDELIVER_CHILDREN);
                })
                .read(in ->
                    new RedeliverExecution(
                        new JobId(in.text(1)),
                        in.time(2),
                        new RedeliveryOptions(
                            in.maybeText(3),
                            in.flag(5),
                            in.flag(6),
                            in.flag(7)
                                ? RedeliveryOptions.Steps.RESTART
                                : in.flag(8)
                                    ? RedeliveryOptions.Steps.REDELIVER_CHILDREN
                                    : RedeliveryOptions.Steps.KEEP),
                        in.maybeMessage(4, JobCommand.Types::readKey)))
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(61, RedeliverExecutions.class)
                .write((out, it) -> {
                  out.messages(1, it.executions(), Types::writeRecorded);
                  out.maybeText(2, it.reason());
                  out.flag(3, it.resume());
                })
                .read(in ->
                    new RedeliverExecutions(
                        in.messages(1, Types::readRecorded), in.maybeText(2), in.flag(3)))
                .auditSubject(_ -> null)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(62, BackfillJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.times(2, it.dues());
                  out.maybeConstant(3, it.overlap(), ProtoEnums.OVERLAP);
                  out.flag(4, it.again());
                  out.maybeText(5, it.reason());
                  out.flag(6, it.includesDependents());
                })
                .read(in ->
                    new BackfillJob(
                        new JobId(in.text(1)),
                        in.times(2),
                        in.maybeConstant(3, ProtoEnums.OVERLAP),
                        in.flag(4),
                        in.maybeText(5),
                        in.flag(6)))
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .stores(_ -> 0)
                .advancesNoJob());

    private Types() {}

    private static void writeAdvance(ProtoWriter out, CancelExecution.Advance advance) {
      out.number(1, advance.job());
      out.number(2, advance.revision());
      out.maybeTime(3, advance.nextDue());
    }

    private static CancelExecution.Advance readAdvance(ProtoReader reader) {
      ProtoFields in = reader.fields();
      return new CancelExecution.Advance(in.number(1), in.number(2), in.maybeTime(3));
    }

    static void writeRecorded(ProtoWriter out, HistoryCommand.Recorded recorded) {
      out.number(1, recorded.job());
      out.time(2, recorded.due());
      out.time(3, recorded.at());
    }

    static HistoryCommand.Recorded readRecorded(ProtoReader message) {
      ProtoFields in = message.fields();
      return new HistoryCommand.Recorded(in.number(1), in.time(2), in.time(3));
    }
  }
}
