package io.scheduleddb.api.log;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobSpecCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that create, replace and end jobs.
public sealed interface JobCommand extends Command {
  /// Stores a job and its first slot entry.
  ///
  /// @param firstDue the scheduled time of the first execution; unused if the schedule has no
  ///   instants
  /// @param fingerprint a digest of the request. Set only if the request has a job ID or an
  ///   idempotency key, which makes it safe to repeat
  /// @param idempotencyKey the client's key, or null
  /// @param trace the span of the client's request, or null; ignored by nodes that predate tracing
  /// @param idOrigin ignored in formats without [LogFeature#BOUNDED_RECORDS]
  /// @param isPaused whether a job that this creates is paused until a user resumes it
  record CreateJob(
      JobSpec spec,
      Instant firstDue,
      @Nullable String fingerprint,
      @Nullable String idempotencyKey,
      @Nullable TraceContext trace,
      IdOrigin idOrigin,
      boolean isPaused)
      implements JobCommand, ClientCommand<Reply.Stored>, StoringCommand {

    /// Returns a copy with a different spec.
    public CreateJob with(JobSpec other) {
      return new CreateJob(other, firstDue, fingerprint, idempotencyKey, trace, idOrigin, isPaused);
    }

    /// Creates the command for a job that isn't paused.
    public CreateJob(
        JobSpec spec,
        Instant firstDue,
        @Nullable String fingerprint,
        @Nullable String idempotencyKey,
        @Nullable TraceContext trace,
        IdOrigin idOrigin) {
      this(spec, firstDue, fingerprint, idempotencyKey, trace, idOrigin, false);
    }

    /// Creates the command for a job whose ID the caller chose.
    public CreateJob(
        JobSpec spec,
        Instant firstDue,
        @Nullable String fingerprint,
        @Nullable String idempotencyKey,
        @Nullable TraceContext trace) {
      this(spec, firstDue, fingerprint, idempotencyKey, trace, IdOrigin.CALLER);
    }

    /// Creates the command for an untraced request.
    public CreateJob(
        JobSpec spec,
        Instant firstDue,
        @Nullable String fingerprint,
        @Nullable String idempotencyKey) {
      this(spec, firstDue, fingerprint, idempotencyKey, null);
    }
  }

  /// Stores all of the jobs or none, in one log entry and one transaction.
  ///
  /// @param jobs if `key` is set, each has its own idempotency key
  /// @param key the client's key for the whole batch, or null
  record CreateJobs(List<CreateJob> jobs, @Nullable IdempotencyKey key)
      implements JobCommand, ClientCommand<Reply.StoredAll>, StoringCommand {
    public CreateJobs {
      jobs = List.copyOf(jobs);
    }
  }

  /// Reserves an idempotency key for a request that needs several commands. Rejected if the key
  /// belongs to a different request.
  record UseKey(IdempotencyKey key) implements JobCommand, ClientCommand<Reply.Done> {}

  /// Replaces the job with the same ID, keeping its number and history, or creates it like
  /// [CreateJob]. Attempts in flight finish under the old spec; all later ones use the new spec.
  ///
  /// If the scheduled times are unchanged, the job continues as before. Otherwise the old schedule
  /// applies up to `from`, and the new schedule applies afterward. Executions that are due by
  /// `from` keep their slot entries, and the pending execution is replaced by one at
  /// `job.firstDue()`.
  ///
  /// @param from the time up to which the proposer evaluated the old schedule; a recurring job's
  ///   `firstDue` is later
  /// @param inFlight as in [CancelJob]
  /// @param due times of the old schedule up to `from` that must be delivered, but were never
  ///   scheduled because no node was delivering
  /// @param missed times of the old schedule that were never scheduled either, but that the misfire
  ///   policy drops
  /// @param key the client's key, or null. Without one, a repeated request with a `delay` is a new
  ///   request, because its scheduled time differs
  /// @param declaration the state of a job that this creates. `MARKER` means that the schedule has
  ///   ended, so that a finished job stays finished
  record ReplaceJob(
      CreateJob job,
      Instant from,
      List<Instant> inFlight,
      List<Instant> due,
      List<Instant> missed,
      @Nullable IdempotencyKey key,
      DeclarationState declaration)
      implements JobCommand, ClientCommand<Reply>, StoringCommand {
    public ReplaceJob {
      inFlight = List.copyOf(inFlight);
      due = List.copyOf(due);
      missed = List.copyOf(missed);
    }

    /// Creates the command for a request without an idempotency key.
    public ReplaceJob(
        CreateJob job,
        Instant from,
        List<Instant> inFlight,
        List<Instant> due,
        List<Instant> missed) {
      this(job, from, inFlight, due, missed, null, DeclarationState.NONE);
    }

    public JobId id() {
      return job.spec().id();
    }

    /// Returns a copy with a different idempotency key.
    public ReplaceJob withKey(@Nullable IdempotencyKey other) {
      return new ReplaceJob(job, from, inFlight, due, missed, other, declaration);
    }

    /// Returns a copy with other overdue times of the old schedule.
    public ReplaceJob withOverdue(List<Instant> delivered, List<Instant> dropped) {
      return new ReplaceJob(job, from, inFlight, delivered, dropped, key, declaration);
    }

    /// Returns a copy with a different state of the declaration.
    public ReplaceJob withDeclaration(DeclarationState other) {
      return new ReplaceJob(job, from, inFlight, due, missed, key, other);
    }

    /// Returns a copy with a different spec.
    public ReplaceJob with(JobSpec other) {
      return new ReplaceJob(job.with(other), from, inFlight, due, missed, key, declaration);
    }

    /// Returns a copy with a different one-time schedule.
    public ReplaceJob with(Schedule.Once once) {
      CreateJob other =
          new CreateJob(
              job.spec().copy(it -> it.schedule = once),
              once.due(),
              job.fingerprint(),
              null,
              job.trace(),
              IdOrigin.CALLER,
              job.isPaused());
      return new ReplaceJob(other, from, inFlight, due, missed, key, declaration);
    }
  }

  /// Cancels a job and keeps its history.
  ///
  /// @param inFlight the scheduled times of executions with an attempt in flight, whose outcomes
  ///   will still be recorded. The leader fills this in before it logs the command.
  /// @param passed past scheduled times that got no entry because no node was delivering; they are
  ///   also recorded as cancelled
  record CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight, List<Instant> passed)
      implements JobCommand, ClientCommand<Reply.Cancelled> {
    public CancelJob {
      inFlight = List.copyOf(inFlight);
      passed = List.copyOf(passed);
    }

    /// Creates the command for a job that is not behind its schedule.
    public CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, List.of());
    }
  }

  /// Lets a cancelled recurring job run again, with its history.
  ///
  /// @param revision the job's revision when the other values were computed
  /// @param firstDue the scheduled time at which it continues; null if its schedule has no instants
  /// @param executions how many earlier executions count toward `max_occurrences`
  record RestartJob(
      JobId id, long revision, @Nullable Instant firstDue, long executions, @Nullable String reason)
      implements JobCommand, ClientCommand<Reply> {}

  /// Deletes a job and its history.
  record DeleteJob(JobId id) implements JobCommand, ClientCommand<Reply.Deleted> {}

  /// Adds the jobs whose keys are new to a group of a leased execution: all of them, or none.
  ///
  /// @param jobs one for each key. The state machine assigns their IDs
  /// @param caller the jobs whose outcomes the children may take; null if none has a unique key
  record CreateChildren(
      LeaseId lease,
      JobId parent,
      String group,
      List<String> keys,
      List<CreateJob> jobs,
      @Nullable KeyBinding caller)
      implements JobCommand, ClientCommand<Reply.ChildrenCreated>, StoringCommand {
    public CreateChildren {
      keys = List.copyOf(keys);
      jobs = List.copyOf(jobs);
    }
  }

  /// Applies the defaults of 2.0 to a page of the jobs that earlier releases have stored.
  ///
  /// @param through the job number up to which the upgrade is complete, or [#ALL]
  record UpgradeJobs(List<Upgrade> jobs, long through) implements JobCommand {
    public static final long ALL = Long.MAX_VALUE;

    public UpgradeJobs {
      jobs = List.copyOf(jobs);
    }

    /// A job, and the defaults that replace its policy if that is [RetryPolicy#FORMER_SHORT].
    public record Upgrade(
        long job, int maxAttempts, Duration maxBackoff, @Nullable Duration giveUpAfter) {}
  }

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(1, CreateJob.class)
                .write(Types::writeCreate)
                .readInOrder(Types::readCreate)
                .since(it -> format(it.spec()))
                .auditSubject(it -> it.spec().id().value())
                .takesNoLock()
                .stores(it -> CommandWeight.of(it.spec()))
                .advancesNoJob(),
            CommandType.define(25, CreateJobs.class)
                .write((out, it) -> {
                  out.messages(1, it.jobs(), Types::writeCreate);
                  out.maybeMessage(2, it.key(), Types::writeKey);
                })
                .read(in ->
                    new CreateJobs(
                        in.messages(1, Types::readCreate), in.maybeMessage(2, Types::readKey)))
                .since(it -> format(it.jobs()))
                .auditSubject(_ -> null)
                .takesNoLock()
                .stores(it -> it.jobs().stream().mapToInt(Command::weight).sum())
                .advancesNoJob(),
            CommandType.define(141, CreateChildren.class)
                .write((out, it) -> {
                  out.message(1, it.lease(), LeaseReportCodec::writeId);
                  out.text(2, it.parent().value());
                  out.text(3, it.group());
                  it.keys().forEach(key -> out.maybeText(4, key));
                  out.messages(5, it.jobs(), Types::writeCreate);
                  out.maybeMessage(6, it.caller(), ApiKeyCodec::writeBinding);
                })
                .read(in ->
                    new CreateChildren(
                        in.message(1, LeaseReportCodec::readId),
                        new JobId(in.text(2)),
                        in.text(3),
                        in.all(4, ProtoReader::text),
                        in.messages(5, Types::readCreate),
                        in.maybeMessage(6, ApiKeyCodec::readBinding)))
                .since(it ->
                    it.caller() == null
                        ? format(it.jobs())
                        : Math.max(format(it.jobs()), LogFormat.VERSION_2_0))
                .auditSubject(it -> it.parent().value())
                .takesNoLock()
                .stores(it -> it.jobs().stream().mapToInt(Command::weight).sum())
                .advancesNoJob(),
            CommandType.define(26, UseKey.class)
                .write((out, it) -> writeKey(out, it.key()))
                .readInOrder(in -> new UseKey(readKey(in)))
                .notAudited()
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(14, ReplaceJob.class)
                .write((out, it) -> {
                  out.message(1, it.job(), Types::writeCreate);
                  out.time(2, it.from());
                  out.times(3, it.inFlight());
                  out.times(4, it.due());
                  out.times(5, it.missed());
                  out.maybeMessage(6, it.key(), Types::writeKey);
                  out.number(7, ProtoEnums.DECLARATION.number(it.declaration()));
                })
                .read(in ->
                    new ReplaceJob(
                        in.message(1, Types::readCreate),
                        in.time(2),
                        in.times(3),
                        in.times(4),
                        in.times(5),
                        in.maybeMessage(6, Types::readKey),
                        in.constant(7, ProtoEnums.DECLARATION)))
                .since(it -> LogFormat.of(it.job()))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new ReplaceJob(
                            it.job(),
                            it.from(),
                            calls.of(it.id()),
                            it.due(),
                            it.missed(),
                            it.key(),
                            it.declaration()))
                .stores(it -> it.job().weight())
                .advancesNoJob(),
            CommandType.define(2, CancelJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.maybeText(2, it.reason());
                  out.times(3, it.inFlight());
                  out.times(4, it.passed());
                })
                .read(in ->
                    new CancelJob(new JobId(in.text(1)), in.maybeText(2), in.times(3), in.times(4)))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new CancelJob(it.id(), it.reason(), calls.of(it.id()), it.passed()))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(195, RestartJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.number(2, it.revision());
                  out.maybeTime(3, it.firstDue());
                  out.number(4, it.executions());
                  out.maybeText(5, it.reason());
                })
                .read(in ->
                    new RestartJob(
                        new JobId(in.text(1)),
                        in.number(2),
                        in.maybeTime(3),
                        in.number(4),
                        in.maybeText(5)))
                .since(LogFormat.VERSION_2_0)
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(196, UpgradeJobs.class)
                .write((out, it) -> {
                  out.messages(1, it.jobs(), Types::writeUpgrade);
                  out.number(2, it.through());
                })
                .read(in -> new UpgradeJobs(in.messages(1, Types::readUpgrade), in.number(2)))
                .since(LogFormat.VERSION_2_0)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(3, DeleteJob.class)
                .write((out, it) -> out.text(1, it.id().value()))
                .read(in -> new DeleteJob(new JobId(in.text(1))))
                .auditSubject(it -> it.id().value())
                .locks(it -> new CommandLock.OfJob(it.id()))
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    private static int format(JobSpec spec) {
      // Release 1.5 stops the default timing at the next execution, whatever the job specifies.
      boolean needs20 =
          spec.edit() != null || (spec.retry().isDefault() && !spec.retry().stopsAtNextExecution());
      int oldest = needs20 ? LogFormat.VERSION_2_0 : LogFormat.OLDEST_WRITTEN;
      return Math.max(oldest, JobSchema.since(spec));
    }

    private static int format(List<CreateJob> jobs) {
      return jobs.stream().mapToInt(LogFormat::of).reduce(LogFormat.OLDEST_WRITTEN, Math::max);
    }

    private static void writeUpgrade(ProtoWriter out, UpgradeJobs.Upgrade upgrade) {
      out.number(1, upgrade.job());
      out.number(2, upgrade.maxAttempts());
      out.span(3, upgrade.maxBackoff());
      out.maybeSpan(4, upgrade.giveUpAfter());
    }

    private static UpgradeJobs.Upgrade readUpgrade(ProtoReader reader) {
      ProtoFields in = reader.fields();
      return new UpgradeJobs.Upgrade(
          in.number(1), in.small(2), in.span(3), in.maybe(4, ProtoReader::span));
    }

    static void writeCreate(ProtoWriter out, CreateJob create) {
      out.message(1, create.spec(), JobSpecCodec::write);
      out.time(2, create.firstDue());
      out.maybeText(3, create.fingerprint());
      out.maybeText(4, create.idempotencyKey());
      TraceContext trace = create.trace();
      out.maybeText(5, trace == null ? null : trace.traceparent());
      out.number(6, ProtoEnums.ID_ORIGIN.number(create.idOrigin()));
      out.flag(7, create.isPaused());
    }

    static CreateJob readCreate(ProtoReader in) {
      @Nullable JobSpec spec = null;
      Instant firstDue = Instant.EPOCH;
      @Nullable String fingerprint = null;
      @Nullable String key = null;
      @Nullable TraceContext trace = null;
      IdOrigin idOrigin = IdOrigin.CALLER;
      boolean isPaused = false;
      while (in.next()) {
        switch (in.field()) {
          case 1 -> spec = in.message(JobSpecCodec::read);
          case 2 -> firstDue = in.time();
          case 3 -> fingerprint = in.text();
          case 4 -> key = in.text();
          case 5 -> trace = TraceContext.parse(in.text());
          case 6 -> idOrigin = ProtoEnums.ID_ORIGIN.read(in);
          case 7 -> isPaused = in.flag();
          default -> in.skip();
        }
      }
      return new CreateJob(
          ProtoFields.required(spec, "spec"),
          firstDue,
          fingerprint,
          key,
          trace,
          idOrigin,
          isPaused);
    }

    static void writeKey(ProtoWriter out, IdempotencyKey key) {
      out.text(1, key.value());
      out.text(2, key.fingerprint());
    }

    static IdempotencyKey readKey(ProtoReader message) {
      ProtoFields in = message.fields();
      return new IdempotencyKey(in.text(1), in.text(2));
    }
  }
}
