package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;

/// Encodes `LeaseId` and `LeaseReport` of `log.proto`.
final class LeaseReportCodec {
  private LeaseReportCodec() {}

  static void writeId(ProtoWriter out, LeaseId id) {
    out.number(1, id.job());
    out.time(2, id.due());
    out.number(3, id.attempt());
    out.number(4, id.fence());
  }

  static LeaseId readId(ProtoReader reader) {
    ProtoFields in = reader.fields();
    return new LeaseId(in.number(1), in.time(2), in.small(3), in.number(4));
  }

  static void write(ProtoWriter out, LeaseCommand.Report report) {
    out.message(1, report.lease(), LeaseReportCodec::writeId);
    if (report.retry() != null) {
      ExecutionCommand.Types.writeVerdict(out, report.retry());
    }
    switch (report.action()) {
      case LeaseReport.Complete it ->
          out.message(7, it, (o, complete) -> o.maybeText(1, complete.result()));
      case LeaseReport.Heartbeat it -> out.message(8, it, LeaseReportCodec::writeHeartbeat);
      case LeaseReport.Fail it -> out.message(9, it, LeaseReportCodec::writeFail);
      case LeaseReport.Release it -> out.message(10, it, LeaseReportCodec::writeRelease);
      case LeaseReport.SaveStep it ->
          out.message(
              16,
              it,
              (o, step) -> {
                o.text(1, step.name());
                o.text(2, step.value());
                o.flag(3, step.isFailure());
              });
      case LeaseReport.Sleep it ->
          out.message(
              17,
              it,
              (o, sleep) -> {
                o.text(1, sleep.name());
                o.span(2, sleep.delay());
                o.maybeTime(3, sleep.until());
              });
      case LeaseReport.AwaitChildren it ->
          out.message(
              18,
              it,
              (o, await) -> {
                o.text(1, await.name());
                o.maybeSpan(2, await.timeout());
              });
      case LeaseReport.Snooze it ->
          out.message(
              19,
              it,
              (o, snooze) -> {
                o.span(1, snooze.delay());
                o.maybeText(2, snooze.checkpoint());
              });
    }
    out.maybeText(13, report.output().log());
    out.maybeText(14, report.output().stackTrace());
    out.maybeText(15, report.output().result());
  }

  private static void writeHeartbeat(ProtoWriter out, LeaseReport.Heartbeat heartbeat) {
    out.maybeDecimal(1, heartbeat.progress());
    out.maybeText(2, heartbeat.message());
    out.maybeText(3, heartbeat.checkpoint());
  }

  private static void writeFail(ProtoWriter out, LeaseReport.Fail fail) {
    out.maybeText(1, fail.error());
    out.flag(2, fail.isFinal());
    out.maybeSpan(3, fail.retryAfter());
    out.maybeText(4, fail.result());
    out.maybeText(5, fail.checkpoint());
    out.flag(6, fail.isShutdown());
    out.flag(7, fail.isRateLimited());
  }

  private static void writeRelease(ProtoWriter out, LeaseReport.Release release) {
    out.span(1, release.delay());
    out.maybeText(2, release.checkpoint());
  }

  static LeaseCommand.Report read(ProtoReader reader) {
    ProtoFields in = reader.fields();
    return new LeaseCommand.Report(
        in.message(1, LeaseReportCodec::readId),
        readAction(in),
        ExecutionCommand.Types.readVerdict(in),
        new AttemptOutput(in.maybeText(13), in.maybeText(14), in.maybeText(15)));
  }

  private static LeaseReport.Action readAction(ProtoFields report) {
    if (report.has(7)) {
      return new LeaseReport.Complete(report.message(7, ProtoReader::fields).maybeText(1));
    }
    if (report.has(8)) {
      ProtoFields in = report.message(8, ProtoReader::fields);
      return new LeaseReport.Heartbeat(
          in.maybe(1, ProtoReader::decimal), in.maybeText(2), in.maybeText(3));
    }
    if (report.has(9)) {
      ProtoFields in = report.message(9, ProtoReader::fields);
      return new LeaseReport.Fail(
          in.maybeText(1),
          in.flag(2),
          in.maybe(3, ProtoReader::span),
          in.maybeText(4),
          in.maybeText(5),
          in.flag(6),
          in.flag(7));
    }
    if (report.has(16)) {
      ProtoFields in = report.message(16, ProtoReader::fields);
      return new LeaseReport.SaveStep(in.text(1), in.text(2), in.flag(3));
    }
    if (report.has(17)) {
      ProtoFields in = report.message(17, ProtoReader::fields);
      return new LeaseReport.Sleep(in.text(1), in.span(2), in.maybeTime(3));
    }
    if (report.has(18)) {
      ProtoFields in = report.message(18, ProtoReader::fields);
      return new LeaseReport.AwaitChildren(in.text(1), in.maybe(2, ProtoReader::span));
    }
    if (report.has(19)) {
      ProtoFields in = report.message(19, ProtoReader::fields);
      return new LeaseReport.Snooze(in.span(1), in.maybeText(2));
    }
    ProtoFields in = report.message(10, ProtoReader::fields);
    return new LeaseReport.Release(in.span(1), in.maybeText(2));
  }
}
