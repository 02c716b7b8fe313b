package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that pause and resume.
public sealed interface PauseCommand extends Command {
  /// Pauses a job. The slot entry of the pending execution is removed, but an execution that has
  /// already started continues. `inFlight` is as in [JobCommand.CancelJob].
  ///
  /// @param pause when and how the job resumes automatically; null to wait for a user
  /// @param holdsRetries whether the retries of the open executions wait for the resume
  record PauseJob(
      JobId id,
      @Nullable String reason,
      List<Instant> inFlight,
      @Nullable Pause pause,
      boolean holdsRetries)
      implements PauseCommand, ClientCommand<Reply.Changed> {
    public PauseJob {
      inFlight = List.copyOf(inFlight);
    }

    /// Creates a pause during which retries continue.
    public PauseJob(
        JobId id, @Nullable String reason, List<Instant> inFlight, @Nullable Pause pause) {
      this(id, reason, inFlight, pause, false);
    }

    /// Creates a pause that lasts until a user resumes the job.
    public PauseJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, null);
    }
  }

  /// Resumes a job at `nextDue`, without recording the scheduled times that fell within the pause.
  /// Used by versions that predate [EndPause].
  record ResumeJob(JobId id, Instant nextDue)
      implements PauseCommand, ClientCommand<Reply.Changed> {}

  /// Resumes a paused job from where it stopped.
  ///
  /// @param until if set, the command applies only if the pause was due to end at this time
  /// @param misfire the policy for scheduled times during the pause. If null, the pause's own
  ///   policy applies, or the default if the pause has none
  record EndPause(
      JobId id, @Nullable Instant until, @Nullable Misfire misfire, @Nullable String reason)
      implements PauseCommand, ClientCommand<Reply.Changed> {}

  /// Records the `missed` scheduled times of a paused job as missed, and advances the job to
  /// `nextDue`. The job's current `nextDue` must be the first of the missed times.
  record PassPause(JobId id, List<Instant> missed, Instant nextDue)
      implements PauseCommand, ClientCommand<Reply> {
    public PassPause {
      missed = List.copyOf(missed);
    }
  }

  /// Blocks all new attempts until [ResumeDeliveries].
  ///
  /// @param startedUntil filled in by the leader: an upper bound on the planned start times of its
  ///   attempts in flight; null if there are none
  record PauseDeliveries(@Nullable String reason, @Nullable Instant startedUntil)
      implements PauseCommand, ClientCommand<Reply> {}

  /// Ends the pause of [PauseDeliveries].
  record ResumeDeliveries() implements PauseCommand, ClientCommand<Reply> {}

  /// Replaces the budget for accepted work, which can begin or end a storage hold.
  record SetWriteBudget(WriteBudget budget) implements PauseCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(4, PauseJob.class)
                .write(Types::writePause)
                .read(Types::readPause)
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new PauseJob(
                            it.id(), it.reason(), calls.of(it.id()), it.pause(), it.holdsRetries()))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(5, ResumeJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.time(2, it.nextDue());
                })
                .read(in -> new ResumeJob(new JobId(in.text(1)), in.time(2)))
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(63, EndPause.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.maybeTime(2, it.until());
                  out.maybeConstant(3, it.misfire(), ProtoEnums.MISFIRE);
                  out.maybeText(4, it.reason());
                })
                .read(in ->
                    new EndPause(
                        new JobId(in.text(1)),
                        in.maybeTime(2),
                        in.maybeConstant(3, ProtoEnums.MISFIRE),
                        in.maybeText(4)))
                .auditSubject(it -> it.id().value())
                .locks(it -> new CommandLock.OfJob(it.id()))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(64, PassPause.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.times(2, it.missed());
                  out.time(3, it.nextDue());
                })
                .read(in -> new PassPause(new JobId(in.text(1)), in.times(2), in.time(3)))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(66, PauseDeliveries.class)
                .write((out, it) -> {
                  out.maybeText(1, it.reason());
                  out.maybeTime(2, it.startedUntil());
                })
                .read(in -> new PauseDeliveries(in.maybeText(1), in.maybeTime(2)))
                .auditSubject(_ -> null)
                .locks(
                    _ -> new CommandLock.OfAllJobs(),
                    (it, calls) -> new PauseDeliveries(it.reason(), calls.startedUntil()))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(67, ResumeDeliveries.class)
                .write((_, _) -> {})
                .read(_ -> new ResumeDeliveries())
                .auditSubject(_ -> null)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(150, SetWriteBudget.class)
                .write((out, it) -> {
                  out.number(1, WriteBudget.STAGES.number(it.budget().stage()));
                  out.number(2, it.budget().startBytes());
                  out.number(3, it.budget().stepBytes());
                  out.number(4, it.budget().resumeBytes());
                })
                .read(in ->
                    new SetWriteBudget(
                        new WriteBudget(
                            in.has(1)
                                ? in.constant(1, WriteBudget.STAGES)
                                : WriteBudget.Stage.UNLIMITED,
                            in.number(2),
                            in.number(3),
                            in.number(4))))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writePause(ProtoWriter out, PauseJob pause) {
      out.text(1, pause.id().value());
      out.maybeText(2, pause.reason());
      out.times(3, pause.inFlight());
      Pause end = pause.pause();
      if (end != null) {
        out.maybeTime(5, end.until());
        out.maybeConstant(6, end.misfire(), ProtoEnums.MISFIRE);
      }
      out.flag(7, pause.holdsRetries());
    }

    private static PauseJob readPause(ProtoFields in) {
      Instant until = in.maybeTime(5);
      Pause end = until == null ? null : new Pause(until, in.maybeConstant(6, ProtoEnums.MISFIRE));
      return new PauseJob(new JobId(in.text(1)), in.maybeText(2), in.times(3), end, in.flag(7));
    }
  }
}
