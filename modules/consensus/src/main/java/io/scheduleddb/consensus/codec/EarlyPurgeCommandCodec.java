package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import java.util.ArrayList;
import java.util.List;

/// Encodes `PurgeSuccesses` of `log.proto`.
final class EarlyPurgeCommandCodec {
  private EarlyPurgeCommandCodec() {}

  static void write(ProtoWriter out, Command.PurgeSuccesses purge) {
    purge.executions().forEach(each -> out.message(1, each, RedeliveryCommandCodec::writeRecorded));
  }

  static Command read(ProtoReader in) {
    List<Command.Recorded> executions = new ArrayList<>();
    while (in.next()) {
      if (in.field() == 1) {
        executions.add(in.message(RedeliveryCommandCodec::readRecorded));
      } else {
        in.skip();
      }
    }
    return new Command.PurgeSuccesses(executions);
  }
}
