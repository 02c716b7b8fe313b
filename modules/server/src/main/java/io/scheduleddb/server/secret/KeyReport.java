package io.scheduleddb.server.secret;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import java.util.ArrayList;
import java.util.List;

/// Tells another node which keys for secrets this node has. It is sent as the message `Keys` of
/// `link.proto`.
///
/// @param peer the node's peer id
/// @param keyIds the ids by which stored secrets refer to the keys. The keys themselves are never
///   sent
/// @param canDecrypt whether the node has verified that it can decrypt every stored secret
record KeyReport(String peer, List<String> keyIds, boolean canDecrypt) {
  KeyReport {
    keyIds = List.copyOf(keyIds);
  }

  byte[] toBytes() {
    ProtoWriter out = new ProtoWriter();
    out.text(1, peer);
    keyIds.forEach(id -> out.text(2, id));
    out.flag(3, canDecrypt);
    return out.toBytes();
  }

  static KeyReport read(byte[] bytes) {
    ProtoReader in = new ProtoReader(bytes);
    String peer = "";
    List<String> keyIds = new ArrayList<>();
    boolean canDecrypt = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> peer = in.text();
        case 2 -> keyIds.add(in.text());
        case 3 -> canDecrypt = in.flag();
        default -> in.skip();
      }
    }
    return new KeyReport(peer, keyIds, canDecrypt);
  }
}
