package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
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
      case LeaseReport.Sleep it -> out.message(17, it, LeaseReportCodec::writeSleep);
      case LeaseReport.AwaitChildren it -> out.message(18, it, LeaseReportCodec::writeGroup);
      case LeaseReport.Snooze it -> out.message(19, it, LeaseReportCodec::writeSnooze);
      case LeaseReport.BeginWaits it ->
          out.message(
              20, it.waits(), (o, waits) -> o.messages(1, waits, LeaseReportCodec::writeWait));
      case LeaseReport.AwaitAny it ->
          out.message(
              21,
              it,
              (o, any) -> {
                o.messages(1, any.waits(), LeaseReportCodec::writeWait);
                o.maybeMessage(2, any.snooze(), LeaseReportCodec::writeSnooze);
              });
    }
    out.maybeText(13, report.output().log());
    out.maybeText(14, report.output().stackTrace());
    out.maybeText(15, report.output().result());
    out.maybeText(22, report.diagnostics().traceId());
    out.maybeText(23, report.diagnostics().failedStep());
    report.marks().forEach(mark -> out.maybeText(24, mark));
    out.flag(25, report.isLegacy());
  }

  private static void writeWait(ProtoWriter out, LeaseReport.Wait wait) {
    switch (wait) {
      case LeaseReport.Sleep it -> out.message(1, it, LeaseReportCodec::writeSleep);
      case LeaseReport.AwaitChildren it -> out.message(2, it, LeaseReportCodec::writeGroup);
      case LeaseReport.AwaitEvent it ->
          out.message(
              3,
              it,
              (o, event) -> {
                o.text(1, event.name());
                o.span(2, event.timeout());
              });
    }
  }

  private static void writeSleep(ProtoWriter out, LeaseReport.Sleep sleep) {
    out.text(1, sleep.name());
    out.span(2, sleep.delay());
    out.maybeTime(3, sleep.until());
  }

  private static void writeGroup(ProtoWriter out, LeaseReport.AwaitChildren group) {
    out.text(1, group.name());
    out.maybeSpan(2, group.timeout());
  }

  private static void writeSnooze(ProtoWriter out, LeaseReport.Snooze snooze) {
    out.span(1, snooze.delay());
    out.maybeText(2, snooze.checkpoint());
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
    out.flag(8, fail.holdsWholeQueue());
  }

  private static void writeRelease(ProtoWriter out, LeaseReport.Release release) {
    out.span(1, release.delay());
    out.maybeText(2, release.checkpoint());
    out.flag(3, release.isUndelivered());
  }

  static LeaseCommand.Report read(ProtoReader reader) {
    ProtoFields in = reader.fields();
    return new LeaseCommand.Report(
        in.message(1, LeaseReportCodec::readId),
        readAction(in),
        ExecutionCommand.Types.readVerdict(in),
        new AttemptOutput(in.maybeText(13), in.maybeText(14), in.maybeText(15)),
        new AttemptDiagnostics(in.maybeText(22), in.maybeText(23)),
        in.all(24, ProtoReader::text),
        in.flag(25));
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
          in.flag(7),
          in.flag(8));
    }
    if (report.has(16)) {
      ProtoFields in = report.message(16, ProtoReader::fields);
      return new LeaseReport.SaveStep(in.text(1), in.text(2), in.flag(3));
    }
    if (report.has(17)) {
      return report.message(17, LeaseReportCodec::readSleep);
    }
    if (report.has(18)) {
      return report.message(18, LeaseReportCodec::readGroup);
    }
    if (report.has(19)) {
      return report.message(19, LeaseReportCodec::readSnooze);
    }
    if (report.has(20)) {
      ProtoFields in = report.message(20, ProtoReader::fields);
      return new LeaseReport.BeginWaits(in.messages(1, LeaseReportCodec::readWait));
    }
    if (report.has(21)) {
      ProtoFields in = report.message(21, ProtoReader::fields);
      return new LeaseReport.AwaitAny(
          in.messages(1, LeaseReportCodec::readWait),
          in.maybeMessage(2, LeaseReportCodec::readSnooze));
    }
    ProtoFields in = report.message(10, ProtoReader::fields);
    return new LeaseReport.Release(in.span(1), in.maybeText(2), in.flag(3));
  }

  private static LeaseReport.Wait readWait(ProtoReader message) {
    ProtoFields wait = message.fields();
    if (wait.has(1)) {
      return wait.message(1, LeaseReportCodec::readSleep);
    }
    if (wait.has(2)) {
      return wait.message(2, LeaseReportCodec::readGroup);
    }
    ProtoFields in = wait.message(3, ProtoReader::fields);
    return new LeaseReport.AwaitEvent(in.text(1), in.span(2));
  }

  private static LeaseReport.Sleep readSleep(ProtoReader message) {
    ProtoFields in = message.fields();
    return new LeaseReport.Sleep(in.text(1), in.span(2), in.maybeTime(3));
  }

  private static LeaseReport.AwaitChildren readGroup(ProtoReader message) {
    ProtoFields in = message.fields();
    return new LeaseReport.AwaitChildren(in.text(1), in.maybe(2, ProtoReader::span));
  }

  private static LeaseReport.Snooze readSnooze(ProtoReader message) {
    ProtoFields in = message.fields();
    return new LeaseReport.Snooze(in.span(1), in.maybeText(2));
  }
}
