package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.log.Command;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `SendNotices` and `SetDefaultNotices` of `log.proto`.
final class NoticeCommandCodec {
  private NoticeCommandCodec() {}

  static void writeSend(ProtoWriter out, Command.SendNotices send) {
    Notice.Place last = send.last();
    out.text(1, last.url());
    out.flag(2, last.alarm());
    out.number(3, last.index());
    out.number(4, last.job());
    out.time(5, last.due());
    send.jobs().forEach(job -> out.message(6, job, JobCommandCodec::writeCreate));
    out.flag(7, send.overflow());
  }

  static Command readSend(ProtoReader in) {
    String url = "";
    boolean alarm = false;
    boolean overflow = false;
    long index = 0;
    long job = 0;
    Instant due = Instant.EPOCH;
    List<Command.CreateJob> jobs = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> url = in.text();
        case 2 -> alarm = in.flag();
        case 3 -> index = in.number();
        case 4 -> job = in.number();
        case 5 -> due = in.time();
        case 6 -> jobs.add(in.message(JobCommandCodec::readCreate));
        case 7 -> overflow = in.flag();
        default -> in.skip();
      }
    }
    return new Command.SendNotices(new Notice.Place(url, alarm, index, job, due), jobs, overflow);
  }

  static void writeDefaults(ProtoWriter out, Command.SetDefaultNotices set) {
    write(out, 1, set.notices());
  }

  static Command readDefaults(ProtoReader in) {
    @Nullable String onFailure = null;
    @Nullable String onSuccess = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> onFailure = in.text();
        case 2 -> onSuccess = in.text();
        default -> in.skip();
      }
    }
    return new Command.SetDefaultNotices(notices(onFailure, onSuccess));
  }

  /// Writes the failure rule to field `first` and the success rule to the next field.
  static void write(ProtoWriter out, int first, JobNotices notices) {
    NoticeRule onFailure = notices.onFailure();
    NoticeRule onSuccess = notices.onSuccess();
    out.maybeText(first, onFailure == null ? null : onFailure.text());
    out.maybeText(first + 1, onSuccess == null ? null : onSuccess.text());
  }

  static JobNotices notices(@Nullable String onFailure, @Nullable String onSuccess) {
    return JobNotices.of(NoticeRule.parseOrNull(onFailure), NoticeRule.parseOrNull(onSuccess));
  }
}
