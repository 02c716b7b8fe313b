package io.scheduleddb.consensus;

import io.scheduleddb.api.log.DamagedReplicaException;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import io.scheduleddb.consensus.logfile.InstallMark;
import io.scheduleddb.consensus.logfile.LogVerifier;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// The log files of a node whose log isn't running.
///
/// @param raftDirectory `<DATA_DIR>/raft`
public record StoredLog(Path raftDirectory, UUID cluster) {

  /// Verifies every entry, and checks that the log continues from the store's position.
  ///
  /// @param applied the position of the store
  /// @throws DamagedReplicaException if entries are damaged or missing
  public void verify(LogPosition applied) {
    GroupDirectory group = new GroupDirectory(raftDirectory, cluster);
    group.requireNoOther();
    LogVerifier.check(group.current(), applied, new InstallMark(raftDirectory).read());
    LogVerifier.checkEverySegment(group.current());
  }

  /// Returns the voters of the stored configuration; empty if there is none that can be read.
  public List<Peer> voters() {
    LogEntryProto entry = new GroupDirectory(raftDirectory, cluster).configuration();
    if (entry == null) {
      return List.of();
    }
    return entry.getConfigurationEntry().getPeersList().stream()
        .map(peer ->
            new Peer(peer.getId().toStringUtf8(), peer.getAddress(), peer.getClientAddress()))
        .toList();
  }
}
