package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `GrantSlot`, `CloseSlot`, `ReleaseGrants` and `AdvanceJob` of `log.proto`.
final class SlotCommandCodec {
  private SlotCommandCodec() {}

  static void writeGrant(ProtoWriter out, Command.GrantSlot grant) {
    out.number(1, grant.slot());
    out.number(2, grant.epoch());
    grant.owners().forEach(owner -> out.maybeText(3, owner));
  }

  static Command readGrant(ProtoReader in) {
    long slot = 0;
    long epoch = 0;
    List<String> owners = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> slot = in.number();
        case 2 -> epoch = in.number();
        case 3 -> owners.add(in.text());
        default -> in.skip();
      }
    }
    return new Command.GrantSlot(slot, epoch, owners);
  }

  static void writeClose(ProtoWriter out, Command.CloseSlot close) {
    out.number(1, close.slot());
    out.number(2, close.epoch());
  }

  static Command readClose(ProtoReader in) {
    long slot = 0;
    long epoch = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> slot = in.number();
        case 2 -> epoch = in.number();
        default -> in.skip();
      }
    }
    return new Command.CloseSlot(slot, epoch);
  }

  static void writeRelease(ProtoWriter out, Command.ReleaseGrants release) {
    out.number(1, release.epoch());
    release.inFlight().forEach(each -> out.message(2, each, SlotCommandCodec::writeInFlight));
  }

  private static void writeInFlight(ProtoWriter out, Command.InFlight inFlight) {
    out.number(1, inFlight.slot());
    out.time(2, inFlight.until());
  }

  static Command readRelease(ProtoReader in) {
    long epoch = 0;
    List<Command.InFlight> inFlight = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> epoch = in.number();
        case 2 -> inFlight.add(in.message(SlotCommandCodec::readInFlight));
        default -> in.skip();
      }
    }
    return new Command.ReleaseGrants(epoch, inFlight);
  }

  private static Command.InFlight readInFlight(ProtoReader in) {
    long slot = 0;
    Instant until = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> slot = in.number();
        case 2 -> until = in.time();
        default -> in.skip();
      }
    }
    return new Command.InFlight(slot, until);
  }

  static void writeAdvance(ProtoWriter out, Command.AdvanceJob advance) {
    out.number(1, advance.job());
    out.time(2, advance.due());
    out.maybeTime(3, advance.nextDue());
  }

  static Command readAdvance(ProtoReader in) {
    long job = 0;
    Instant due = Instant.EPOCH;
    @Nullable Instant nextDue = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> job = in.number();
        case 2 -> due = in.time();
        case 3 -> nextDue = in.time();
        default -> in.skip();
      }
    }
    return new Command.AdvanceJob(job, due, nextDue);
  }
}
