package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.FIRST;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command.CloseSlot;
import io.scheduleddb.api.log.Command.GrantSlot;
import io.scheduleddb.api.log.Command.InFlight;
import io.scheduleddb.api.log.Command.ReleaseGrants;
import java.util.List;

/// Defines the wire format and the properties of the commands that grant slots.
final class SlotCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(6, GrantSlot.class)
              .write((out, it) -> {
                out.number(1, it.slot());
                out.number(2, it.epoch());
                it.owners().forEach(owner -> out.maybeText(3, owner));
              })
              .read(in -> new GrantSlot(in.number(1), in.number(2), in.all(3, ProtoReader::text)))
              .since(FIRST)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(7, CloseSlot.class)
              .write((out, it) -> {
                out.number(1, it.slot());
                out.number(2, it.epoch());
              })
              .read(in -> new CloseSlot(in.number(1), in.number(2)))
              .since(FIRST)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(8, ReleaseGrants.class)
              .write((out, it) -> {
                out.number(1, it.epoch());
                out.messages(2, it.inFlight(), SlotCommandTypes::writeInFlight);
              })
              .read(in ->
                  new ReleaseGrants(in.number(1), in.messages(2, SlotCommandTypes::readInFlight)))
              .since(FIRST)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob());

  private SlotCommandTypes() {}

  private static void writeInFlight(ProtoWriter out, InFlight inFlight) {
    out.number(1, inFlight.slot());
    out.time(2, inFlight.until());
  }

  private static InFlight readInFlight(ProtoReader message) {
    ProtoFields in = message.fields();
    return new InFlight(in.number(1), in.time(2));
  }
}
