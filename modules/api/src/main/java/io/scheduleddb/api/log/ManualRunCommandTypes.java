package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.RELEASE_0_1;
import static io.scheduleddb.api.log.LogFormat.RELEASE_1_1;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command.BackfillJob;
import io.scheduleddb.api.log.Command.Recorded;
import io.scheduleddb.api.log.Command.RedeliverOccurrence;
import io.scheduleddb.api.log.Command.RedeliverOccurrences;
import io.scheduleddb.api.log.Command.RetryJob;
import io.scheduleddb.api.log.Command.TriggerJob;
import java.util.List;

/// Defines the wire format and the properties of the commands that start executions on request.
final class ManualRunCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(16, TriggerJob.class)
              .write((out, it) -> {
                out.text(1, it.id().value());
                out.time(2, it.at());
                out.maybeConstant(3, it.overlap(), ProtoEnums.OVERLAP);
                out.maybeText(4, it.reason());
                out.maybeMessage(5, it.key(), JobCommandTypes::writeKey);
                out.times(6, it.inFlight());
              })
              .read(in ->
                  new TriggerJob(
                      new JobId(in.text(1)),
                      in.time(2),
                      in.maybeConstant(3, ProtoEnums.OVERLAP),
                      in.maybeText(4),
                      in.maybeMessage(5, JobCommandTypes::readKey),
                      in.times(6)))
              .since(RELEASE_0_1)
              .auditSubject(it -> it.id().value())
              .locks(
                  it -> new CommandLock.OfJob(it.id()),
                  (it, calls) ->
                      new TriggerJob(
                          it.id(), it.at(), it.overlap(), it.reason(), it.key(), calls.of(it.id())))
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(65, RetryJob.class)
              .write((out, it) -> {
                out.text(1, it.id().value());
                out.maybeMessage(2, it.key(), JobCommandTypes::writeKey);
                out.times(3, it.inFlight());
              })
              .read(in ->
                  new RetryJob(
                      new JobId(in.text(1)),
                      in.maybeMessage(2, JobCommandTypes::readKey),
                      in.times(3)))
              .since(RELEASE_1_1)
              .auditSubject(it -> it.id().value())
              .locks(
                  it -> new CommandLock.OfJob(it.id()),
                  (it, calls) -> new RetryJob(it.id(), it.key(), calls.of(it.id())))
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(60, RedeliverOccurrence.class)
              .write((out, it) -> {
                out.text(1, it.id().value());
                out.time(2, it.due());
                out.maybeText(3, it.reason());
                out.maybeMessage(4, it.key(), JobCommandTypes::writeKey);
              })
              .read(in ->
                  new RedeliverOccurrence(
                      new JobId(in.text(1)),
                      in.time(2),
                      in.maybeText(3),
                      in.maybeMessage(4, JobCommandTypes::readKey)))
              .since(RELEASE_0_1)
              .auditSubject(it -> it.id().value())
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(61, RedeliverOccurrences.class)
              .write((out, it) -> {
                out.messages(1, it.occurrences(), ManualRunCommandTypes::writeRecorded);
                out.maybeText(2, it.reason());
              })
              .read(in ->
                  new RedeliverOccurrences(
                      in.messages(1, ManualRunCommandTypes::readRecorded), in.maybeText(2)))
              .since(RELEASE_0_1)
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
              })
              .read(in ->
                  new BackfillJob(
                      new JobId(in.text(1)),
                      in.times(2),
                      in.maybeConstant(3, ProtoEnums.OVERLAP),
                      in.flag(4),
                      in.maybeText(5)))
              .since(RELEASE_0_1)
              .auditSubject(it -> it.id().value())
              .takesNoLock()
              .stores(_ -> 0)
              .advancesNoJob());

  private ManualRunCommandTypes() {}

  static void writeRecorded(ProtoWriter out, Recorded recorded) {
    out.number(1, recorded.job());
    out.time(2, recorded.due());
    out.time(3, recorded.at());
  }

  static Recorded readRecorded(ProtoReader message) {
    ProtoFields in = message.fields();
    return new Recorded(in.number(1), in.time(2), in.time(3));
  }
}
