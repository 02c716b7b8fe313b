package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `RetryJob`, `PauseDeliveries` and `ResumeDeliveries` of `log.proto`.
final class DeliveryCommandCodec {
  private DeliveryCommandCodec() {}

  static void writeRetry(ProtoWriter out, Command.RetryJob retry) {
    out.text(1, retry.id().value());
    IdempotencyKey key = retry.key();
    if (key != null) {
      out.message(2, key, BatchCommandCodec::writeKey);
    }
    out.times(3, retry.inFlight());
  }

  static Command readRetry(ProtoReader in) {
    String id = "";
    @Nullable IdempotencyKey key = null;
    List<Instant> inFlight = List.of();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> key = in.message(BatchCommandCodec::readKey);
        case 3 -> inFlight = in.times(inFlight);
        default -> in.skip();
      }
    }
    return new Command.RetryJob(new JobId(id), key, inFlight);
  }

  static void writePause(ProtoWriter out, Command.PauseDeliveries pause) {
    out.maybeText(1, pause.reason());
    out.maybeTime(2, pause.startedUntil());
  }

  static Command readPause(ProtoReader in) {
    @Nullable String reason = null;
    @Nullable Instant startedUntil = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> reason = in.text();
        case 2 -> startedUntil = in.time();
        default -> in.skip();
      }
    }
    return new Command.PauseDeliveries(reason, startedUntil);
  }

  static Command readResume(ProtoReader in) {
    while (in.next()) {
      in.skip();
    }
    return new Command.ResumeDeliveries();
  }
}
