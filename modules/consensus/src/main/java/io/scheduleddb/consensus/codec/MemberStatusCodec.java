package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.MemberStatus;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Encodes the members' statuses in the leader's poll, as a repeated `MemberStatus` message.
final class MemberStatusCodec {
  private MemberStatusCodec() {}

  static void write(ProtoWriter out, int field, Map<String, MemberStatus> statuses) {
    for (Map.Entry<String, MemberStatus> entry : statuses.entrySet()) {
      out.message(
          field,
          entry,
          (inner, each) -> {
            inner.text(1, each.getKey());
            inner.text(2, each.getValue().name());
          });
    }
  }

  static Map<String, MemberStatus> read(ProtoFields in, int field) {
    Map<String, MemberStatus> statuses = new HashMap<>();
    for (ProtoFields each : in.messages(field, ProtoReader::fields)) {
      statuses.put(each.text(1), status(each.text(2)));
    }
    return statuses;
  }

  /// Parses a status. A newer leader may report one that this release lacks.
  private static MemberStatus status(String name) {
    return Arrays.stream(MemberStatus.values())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElse(MemberStatus.UNKNOWN);
  }
}
