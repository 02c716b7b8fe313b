package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Instant;
import java.util.List;

/// The commands that grant slots.
public sealed interface SlotCommand extends Command {
  /// Grants the entries of `slot` to `owners`.
  record GrantSlot(long slot, long epoch, List<String> owners) implements SlotCommand {
    public GrantSlot {
      owners = List.copyOf(owners);
    }
  }

  /// Removes the grant of a slot that has ended and is empty.
  record CloseSlot(long slot, long epoch) implements SlotCommand {}

  /// Relinquishes the grants of `epoch`. The node that held them starts no further calls. That node
  /// has recorded all of its attempts except those described by `inFlight`, so only those attempts
  /// become uncertain.
  record RelinquishGrants(long epoch, List<InFlight> inFlight) implements SlotCommand {
    public RelinquishGrants {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Announces the call of an at-most-once attempt, which starts only after this command is
  /// applied. After a failover, an attempt without a claim is therefore known not to have been
  /// sent.
  ///
  /// @param fence the fence of the slot's grant; the command applies only while the slot has that
  ///   grant
  record ClaimCall(SlotEntry entry, long fence) implements SlotCommand {}

  /// The attempts in `slot` that were planned up to `until` may not have been recorded yet.
  record InFlight(long slot, Instant until) {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(6, GrantSlot.class)
                .write((out, it) -> {
                  out.number(1, it.slot());
                  out.number(2, it.epoch());
                  it.owners().forEach(owner -> out.maybeText(3, owner));
                })
                .read(in -> new GrantSlot(in.number(1), in.number(2), in.all(3, ProtoReader::text)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(7, CloseSlot.class)
                .write((out, it) -> {
                  out.number(1, it.slot());
                  out.number(2, it.epoch());
                })
                .read(in -> new CloseSlot(in.number(1), in.number(2)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(8, RelinquishGrants.class)
                .write((out, it) -> {
                  out.number(1, it.epoch());
                  out.messages(2, it.inFlight(), Types::writeInFlight);
                })
                .read(in -> new RelinquishGrants(in.number(1), in.messages(2, Types::readInFlight)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(76, ClaimCall.class)
                .write((out, it) -> {
                  out.message(1, it.entry(), AttemptCodec::writeEntry);
                  out.number(2, it.fence());
                })
                .read(in -> new ClaimCall(in.message(1, AttemptCodec::readEntry), in.number(2)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    private static void writeInFlight(ProtoWriter out, InFlight inFlight) {
      out.number(1, inFlight.slot());
      out.time(2, inFlight.until());
    }

    private static InFlight readInFlight(ProtoReader message) {
      ProtoFields in = message.fields();
      return new InFlight(in.number(1), in.time(2));
    }
  }
}
