package io.scheduleddb.api.schema;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.schedule.ScheduleEdit;
import java.time.LocalDate;

/// Encodes the `ScheduleEdit` message of `log.proto`.
final class ScheduleEditCodec {
  /// The number of the `JobSpec` field that holds the message.
  static final int FIELD = 24;

  private ScheduleEditCodec() {}

  static void write(ProtoWriter out, ScheduleEdit edit) {
    out.time(1, edit.at());
    out.maybeMessage(2, edit.lastRun(), ScheduleEditCodec::writeRun);
    out.maybeTime(3, edit.begins());
    out.maybeTime(4, edit.dropped());
  }

  private static void writeRun(ProtoWriter out, ScheduleEdit.Run run) {
    out.number(1, run.date().toEpochDay());
    out.number(2, ProtoEnums.CADENCE.number(run.cadence()));
  }

  static ScheduleEdit read(ProtoReader message) {
    ProtoFields in = message.fields();
    return new ScheduleEdit(
        in.time(1),
        in.maybeMessage(2, ScheduleEditCodec::readRun),
        in.maybeTime(3),
        in.maybeTime(4));
  }

  private static ScheduleEdit.Run readRun(ProtoReader message) {
    ProtoFields in = message.fields();
    return new ScheduleEdit.Run(
        LocalDate.ofEpochDay(in.number(1)), in.constant(2, ProtoEnums.CADENCE));
  }
}
