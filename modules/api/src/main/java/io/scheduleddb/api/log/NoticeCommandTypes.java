package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.RELEASE_1_0;
import static io.scheduleddb.api.log.LogFormat.RELEASE_1_1;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.log.Command.SendNotices;
import io.scheduleddb.api.log.Command.SetDefaultNotices;
import java.util.List;

/// Defines the wire format and the properties of the commands for notifications.
final class NoticeCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(87, SendNotices.class)
              .write(NoticeCommandTypes::writeSend)
              .read(in ->
                  new SendNotices(
                      new Notice.Place(
                          in.text(1), in.flag(2), in.number(3), in.number(4), in.time(5)),
                      in.messages(6, JobCommandTypes::readCreate),
                      in.flag(7)))
              .since(NoticeCommandTypes::format)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(88, SetDefaultNotices.class)
              .write((out, it) -> writeRules(out, 1, it.notices()))
              .read(in -> new SetDefaultNotices(readRules(in, 1)))
              .since(it -> LogFormat.of(it.notices()))
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob());

  private NoticeCommandTypes() {}

  static void writeSend(ProtoWriter out, SendNotices send) {
    Notice.Place last = send.last();
    out.text(1, last.url());
    out.flag(2, last.alarm());
    out.number(3, last.index());
    out.number(4, last.job());
    out.time(5, last.due());
    send.jobs().forEach(job -> out.message(6, job, JobCommandTypes::writeCreate));
    out.flag(7, send.overflow());
  }

  /// Writes the failure rule to field `first` and the success rule to the next field.
  static void writeRules(ProtoWriter out, int first, JobNotices notices) {
    NoticeRule onFailure = notices.onFailure();
    NoticeRule onSuccess = notices.onSuccess();
    out.maybeText(first, onFailure == null ? null : onFailure.text());
    out.maybeText(first + 1, onSuccess == null ? null : onSuccess.text());
  }

  static JobNotices readRules(ProtoFields in, int first) {
    return JobNotices.of(
        NoticeRule.parseOrNull(in.maybeText(first)),
        NoticeRule.parseOrNull(in.maybeText(first + 1)));
  }

  private static int format(SendNotices send) {
    int own = send.overflow() || !send.last().destination().isPlain() ? RELEASE_1_1 : RELEASE_1_0;
    return send.jobs().stream().mapToInt(LogFormat::of).reduce(own, Math::max);
  }
}
