package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `RedeliverOccurrence`, `RedeliverOccurrences` and `BackfillJob` of `log.proto`.
final class RedeliveryCommandCodec {
  private RedeliveryCommandCodec() {}

  static void writeRedeliver(ProtoWriter out, Command.RedeliverOccurrence redeliver) {
    out.text(1, redeliver.id().value());
    out.time(2, redeliver.due());
    out.maybeText(3, redeliver.reason());
    IdempotencyKey key = redeliver.key();
    if (key != null) {
      out.message(4, key, BatchCommandCodec::writeKey);
    }
  }

  static Command readRedeliver(ProtoReader in) {
    String id = "";
    Instant due = Instant.EPOCH;
    @Nullable String reason = null;
    @Nullable IdempotencyKey key = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> due = in.time();
        case 3 -> reason = in.text();
        case 4 -> key = in.message(BatchCommandCodec::readKey);
        default -> in.skip();
      }
    }
    return new Command.RedeliverOccurrence(new JobId(id), due, reason, key);
  }

  static void writeRedeliverAll(ProtoWriter out, Command.RedeliverOccurrences redeliver) {
    redeliver
        .occurrences()
        .forEach(each -> out.message(1, each, RedeliveryCommandCodec::writeRecorded));
    out.maybeText(2, redeliver.reason());
  }

  static void writeRecorded(ProtoWriter out, Command.Recorded recorded) {
    out.number(1, recorded.job());
    out.time(2, recorded.due());
    out.time(3, recorded.at());
  }

  static Command readRedeliverAll(ProtoReader in) {
    List<Command.Recorded> occurrences = new ArrayList<>();
    @Nullable String reason = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> occurrences.add(in.message(RedeliveryCommandCodec::readRecorded));
        case 2 -> reason = in.text();
        default -> in.skip();
      }
    }
    return new Command.RedeliverOccurrences(occurrences, reason);
  }

  static Command.Recorded readRecorded(ProtoReader in) {
    long job = 0;
    Instant due = Instant.EPOCH;
    Instant at = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> job = in.number();
        case 2 -> due = in.time();
        case 3 -> at = in.time();
        default -> in.skip();
      }
    }
    return new Command.Recorded(job, due, at);
  }

  static void writeBackfill(ProtoWriter out, Command.BackfillJob backfill) {
    out.text(1, backfill.id().value());
    out.times(2, backfill.dues());
    Overlap overlap = backfill.overlap();
    if (overlap != null) {
      out.maybeNumber(3, ProtoEnums.OVERLAP.number(overlap));
    }
    out.flag(4, backfill.again());
    out.maybeText(5, backfill.reason());
  }

  static Command readBackfill(ProtoReader in) {
    String id = "";
    List<Instant> dues = List.of();
    @Nullable Overlap overlap = null;
    boolean again = false;
    @Nullable String reason = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> dues = in.times(dues);
        case 3 -> overlap = ProtoEnums.OVERLAP.read(in);
        case 4 -> again = in.flag();
        case 5 -> reason = in.text();
        default -> in.skip();
      }
    }
    return new Command.BackfillJob(new JobId(id), dues, overlap, again, reason);
  }
}
