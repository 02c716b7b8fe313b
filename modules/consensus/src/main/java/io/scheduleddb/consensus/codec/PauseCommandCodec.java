package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Command;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `PauseJob`, `EndPause` and `PassPause` of `log.proto`.
final class PauseCommandCodec {
  private PauseCommandCodec() {}

  static void writePause(ProtoWriter out, Command.PauseJob pause) {
    out.text(1, pause.id().value());
    out.maybeText(2, pause.reason());
    out.times(3, pause.inFlight());
    Pause end = pause.pause();
    if (end != null) {
      out.maybeTime(5, end.until());
      writeMisfire(out, 6, end.misfire());
    }
  }

  private static void writeMisfire(ProtoWriter out, int field, @Nullable Misfire misfire) {
    if (misfire != null) {
      out.maybeNumber(field, ProtoEnums.MISFIRE.number(misfire));
    }
  }

  static Command readPause(ProtoReader in) {
    String id = "";
    @Nullable String reason = null;
    List<Instant> inFlight = List.of();
    @Nullable Instant until = null;
    @Nullable Misfire misfire = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> reason = in.text();
        case 3 -> inFlight = in.times(inFlight);
        case 5 -> until = in.time();
        case 6 -> misfire = ProtoEnums.MISFIRE.read(in);
        default -> in.skip();
      }
    }
    Pause end = until == null ? null : new Pause(until, misfire);
    return new Command.PauseJob(new JobId(id), reason, inFlight, end);
  }

  static void writeEnd(ProtoWriter out, Command.EndPause end) {
    out.text(1, end.id().value());
    out.maybeTime(2, end.until());
    writeMisfire(out, 3, end.misfire());
    out.maybeText(4, end.reason());
  }

  static Command readEnd(ProtoReader in) {
    String id = "";
    @Nullable Instant until = null;
    @Nullable Misfire misfire = null;
    @Nullable String reason = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> until = in.time();
        case 3 -> misfire = ProtoEnums.MISFIRE.read(in);
        case 4 -> reason = in.text();
        default -> in.skip();
      }
    }
    return new Command.EndPause(new JobId(id), until, misfire, reason);
  }

  static void writePass(ProtoWriter out, Command.PassPause pass) {
    out.text(1, pass.id().value());
    out.times(2, pass.missed());
    out.time(3, pass.nextDue());
  }

  static Command readPass(ProtoReader in) {
    String id = "";
    List<Instant> missed = List.of();
    Instant nextDue = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> missed = in.times(missed);
        case 3 -> nextDue = in.time();
        default -> in.skip();
      }
    }
    return new Command.PassPause(new JobId(id), missed, nextDue);
  }
}
