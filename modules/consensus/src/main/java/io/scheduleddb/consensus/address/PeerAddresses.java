package io.scheduleddb.consensus.address;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import java.util.ArrayList;
import java.util.List;

/// The IP addresses that nodes have announced: the message `Places` of `link.proto`.
///
/// @param started the peer ID of the sender if it has just started; empty otherwise
/// @param stopping the peer ID of the sender if it is shutting down; empty otherwise
public record PeerAddresses(String cluster, List<Place> all, String started, String stopping) {
  static final PeerAddresses NONE = new PeerAddresses("", List.of());

  /// @param peer a peer ID
  /// @param ip its IP address, or empty if the message doesn't need it
  public record Place(String peer, String ip) {
    public static Place of(String peer) {
      return new Place(peer, "");
    }
  }

  public PeerAddresses {
    all = List.copyOf(all);
  }

  public PeerAddresses(String cluster, List<Place> all) {
    this(cluster, all, "", "");
  }

  public byte[] write() {
    ProtoWriter out = new ProtoWriter();
    out.text(1, cluster);
    for (Place place : all) {
      out.message(
          2,
          place,
          (inner, each) -> {
            inner.text(1, each.peer);
            inner.text(2, each.ip);
          });
    }
    out.text(3, started);
    out.text(4, stopping);
    return out.toBytes();
  }

  public static PeerAddresses read(byte[] bytes) {
    ProtoReader in = new ProtoReader(bytes);
    String cluster = "";
    List<Place> all = new ArrayList<>();
    String started = "";
    String stopping = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> all.add(in.message(PeerAddresses::place));
        case 3 -> started = in.text();
        case 4 -> stopping = in.text();
        default -> in.skip();
      }
    }
    return new PeerAddresses(cluster, all, started, stopping);
  }

  private static Place place(ProtoReader in) {
    String peer = "";
    String ip = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> peer = in.text();
        case 2 -> ip = in.text();
        default -> in.skip();
      }
    }
    return new Place(peer, ip);
  }
}
