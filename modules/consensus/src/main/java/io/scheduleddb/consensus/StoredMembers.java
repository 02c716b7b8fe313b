package io.scheduleddb.consensus;

import io.scheduleddb.consensus.address.NodeAddress;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.jspecify.annotations.Nullable;

/// The cluster's members according to the stored configuration of a stopped node.
///
/// @param ports the Raft port of each member, by peer ID
public record StoredMembers(Map<String, Integer> ports) {
  public StoredMembers {
    ports = Map.copyOf(ports);
  }

  /// Reads the members of a cluster. The result is empty if no configuration is stored.
  ///
  /// @param raftDirectory `<DATA_DIR>/raft`
  /// @param cluster null if the node belongs to no cluster
  public static StoredMembers of(Path raftDirectory, @Nullable UUID cluster) {
    LogEntryProto entry =
        cluster == null ? null : new GroupDirectory(raftDirectory, cluster).configuration();
    if (entry == null) {
      return new StoredMembers(Map.of());
    }
    RaftConfigurationProto members = entry.getConfigurationEntry();
    Map<String, Integer> ports = new HashMap<>();
    members
        .getPeersList()
        .forEach(each ->
            ports.put(each.getId().toStringUtf8(), NodeAddress.of(each.getAddress()).port()));
    members
        .getListenersList()
        .forEach(each ->
            ports.put(each.getId().toStringUtf8(), NodeAddress.of(each.getAddress()).port()));
    return new StoredMembers(ports);
  }
}
