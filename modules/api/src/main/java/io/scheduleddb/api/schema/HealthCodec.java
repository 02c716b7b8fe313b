package io.scheduleddb.api.schema;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.DroppedTimes;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.Stall;
import org.jspecify.annotations.Nullable;

/// Encodes a [HealthRecord] for the store, and a [Stall] also for the log.
public final class HealthCodec {
  private HealthCodec() {}

  /// Returns null for an empty record.
  public static byte @Nullable [] toBytes(HealthRecord record) {
    if (record.equals(HealthRecord.NONE)) {
      return null;
    }
    ProtoWriter out = new ProtoWriter();
    out.maybeTime(1, record.lastSuccess());
    out.maybeTime(2, record.recoveredAt());
    out.maybeTime(3, record.resumedAt());
    out.maybeTime(4, record.unhealthySince());
    out.maybeMessage(5, record.stall(), HealthCodec::writeStall);
    out.maybeTime(6, record.failedDue());
    out.number(7, record.supersededFailures());
    out.number(8, record.lostTimes());
    out.maybeTime(9, record.replacedSince());
    out.maybeTime(10, record.failingSince());
    out.maybeTime(11, record.expiredAt());
    out.number(12, record.acknowledgedFailures());
    out.maybeMessage(13, record.dropped(), HealthCodec::writeDropped);
    return out.toBytes();
  }

  public static HealthRecord fromBytes(byte @Nullable [] bytes) {
    if (bytes == null) {
      return HealthRecord.NONE;
    }
    ProtoFields in = new ProtoReader(bytes).fields();
    return new HealthRecord(
        in.maybeTime(1),
        in.maybeTime(2),
        in.maybeTime(3),
        in.maybeTime(4),
        in.maybeMessage(5, HealthCodec::readStall),
        in.maybeTime(6),
        in.small(7),
        in.small(8),
        in.maybeTime(9),
        in.maybeTime(10),
        in.maybeTime(11),
        in.small(12),
        in.maybeMessage(13, HealthCodec::readDropped));
  }

  private static void writeDropped(ProtoWriter out, DroppedTimes dropped) {
    out.time(1, dropped.first());
    out.number(2, dropped.count());
    out.maybeTime(3, dropped.reportedAt());
  }

  private static DroppedTimes readDropped(ProtoReader reader) {
    ProtoFields in = reader.fields();
    return new DroppedTimes(in.time(1), in.small(2), in.maybeTime(3));
  }

  public static void writeStall(ProtoWriter out, Stall stall) {
    out.text(1, stall.reason().name());
    out.time(2, stall.due());
    out.text(3, stall.detail());
    out.flag(4, stall.notifies());
  }

  public static Stall readStall(ProtoReader reader) {
    ProtoFields in = reader.fields();
    return new Stall(JobHealth.Reason.valueOf(in.text(1)), in.time(2), in.text(3), in.flag(4));
  }
}
