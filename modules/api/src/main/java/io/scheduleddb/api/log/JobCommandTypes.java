package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.FIRST;
import static io.scheduleddb.api.log.LogFormat.RELEASE_0_1;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Command.CancelJob;
import io.scheduleddb.api.log.Command.CreateJob;
import io.scheduleddb.api.log.Command.CreateJobs;
import io.scheduleddb.api.log.Command.DeleteJob;
import io.scheduleddb.api.log.Command.ReplaceJob;
import io.scheduleddb.api.log.Command.UseKey;
import io.scheduleddb.api.schema.JobSpecCodec;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines the wire format and the properties of the commands that create, replace and end jobs.
final class JobCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(1, CreateJob.class)
              .write(JobCommandTypes::writeCreate)
              .readInOrder(JobCommandTypes::readCreate)
              .since(it -> LogFormat.of(it.spec()))
              .auditSubject(it -> it.spec().id().value())
              .takesNoLock()
              .stores(it -> CommandWeight.of(it.spec()))
              .advancesNoJob(),
          CommandType.define(25, CreateJobs.class)
              .write((out, it) -> {
                out.messages(1, it.jobs(), JobCommandTypes::writeCreate);
                out.maybeMessage(2, it.key(), JobCommandTypes::writeKey);
              })
              .read(in ->
                  new CreateJobs(
                      in.messages(1, JobCommandTypes::readCreate),
                      in.maybeMessage(2, JobCommandTypes::readKey)))
              .since(
                  it -> it.jobs().stream().mapToInt(LogFormat::of).reduce(RELEASE_0_1, Math::max))
              .auditSubject(_ -> null)
              .takesNoLock()
              .stores(it -> it.jobs().stream().mapToInt(Command::weight).sum())
              .advancesNoJob(),
          CommandType.define(26, UseKey.class)
              .write((out, it) -> writeKey(out, it.key()))
              .readInOrder(in -> new UseKey(readKey(in)))
              .since(RELEASE_0_1)
              .notAudited()
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(14, ReplaceJob.class)
              .write((out, it) -> {
                out.message(1, it.job(), JobCommandTypes::writeCreate);
                out.time(2, it.from());
                out.times(3, it.inFlight());
                out.times(4, it.due());
                out.times(5, it.missed());
              })
              .read(in ->
                  new ReplaceJob(
                      in.message(1, JobCommandTypes::readCreate),
                      in.time(2),
                      in.times(3),
                      in.times(4),
                      in.times(5)))
              .since(it -> Math.max(RELEASE_0_1, LogFormat.of(it.job())))
              .auditSubject(it -> it.id().value())
              .locks(
                  it -> new CommandLock.OfJob(it.id()),
                  (it, calls) ->
                      new ReplaceJob(it.job(), it.from(), calls.of(it.id()), it.due(), it.missed()))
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
              .since(FIRST)
              .auditSubject(it -> it.id().value())
              .locks(
                  it -> new CommandLock.OfJob(it.id()),
                  (it, calls) ->
                      new CancelJob(it.id(), it.reason(), calls.of(it.id()), it.passed()))
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(3, DeleteJob.class)
              .write((out, it) -> out.text(1, it.id().value()))
              .read(in -> new DeleteJob(new JobId(in.text(1))))
              .since(FIRST)
              .auditSubject(it -> it.id().value())
              .locks(it -> new CommandLock.OfJob(it.id()))
              .exemptFromStorageLimits()
              .advancesNoJob());

  private JobCommandTypes() {}

  static void writeCreate(ProtoWriter out, CreateJob create) {
    out.message(1, create.spec(), JobSpecCodec::write);
    out.time(2, create.firstDue());
    out.maybeText(3, create.fingerprint());
    out.maybeText(4, create.idempotencyKey());
    TraceContext trace = create.trace();
    out.maybeText(5, trace == null ? null : trace.traceparent());
  }

  static CreateJob readCreate(ProtoReader in) {
    @Nullable JobSpec spec = null;
    Instant firstDue = Instant.EPOCH;
    @Nullable String fingerprint = null;
    @Nullable String key = null;
    @Nullable TraceContext trace = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> spec = in.message(JobSpecCodec::read);
        case 2 -> firstDue = in.time();
        case 3 -> fingerprint = in.text();
        case 4 -> key = in.text();
        case 5 -> trace = TraceContext.parse(in.text());
        default -> in.skip();
      }
    }
    return new CreateJob(ProtoFields.required(spec, "spec"), firstDue, fingerprint, key, trace);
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
