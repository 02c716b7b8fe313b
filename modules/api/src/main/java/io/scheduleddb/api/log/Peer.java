package io.scheduleddb.api.log;

/// A node's identity and addresses, as known to other nodes.
///
/// @param id the peer ID: the node name, a `~`, and a random suffix generated with the data
///   directory. A node that loses its disk rejoins under a new ID, because it no longer remembers
///   the votes cast under the old one.
/// @param raftAddress its Raft address, as `host:port`
/// @param httpAddress its API address, as `host:port`
public record Peer(String id, String raftAddress, String httpAddress) {
  private static final char SEPARATOR = '~';

  /// Returns the node name (`NODE_ID`).
  public String node() {
    return nodeOf(id);
  }

  /// Builds a peer ID. With an empty suffix it is just the name, as for nodes created before
  /// clustering was supported.
  public static String id(String node, String suffix) {
    return suffix.isEmpty() ? node : node + SEPARATOR + suffix;
  }

  /// Returns the node name of a peer ID.
  public static String nodeOf(String id) {
    int separator = id.indexOf(SEPARATOR);
    return separator < 0 ? id : id.substring(0, separator);
  }
}
