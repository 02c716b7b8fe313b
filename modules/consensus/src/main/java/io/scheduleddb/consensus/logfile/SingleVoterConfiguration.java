package io.scheduleddb.consensus.logfile;

import io.scheduleddb.api.log.Peer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;

/// Writes the configuration of a single-node cluster in Ratis' storage format.
public final class SingleVoterConfiguration {
  private static final String METADATA = "raft-meta";

  private SingleVoterConfiguration() {}

  /// Writes and syncs `file`, making `self` the only voter as of `index`, which directly follows
  /// the end of the log.
  ///
  /// Ratis uses the configuration with the highest index, so this one overrides those in the log.
  /// When this node becomes the leader, its first log entry has the same index and content as this
  /// file.
  public static void write(Path file, Peer self, long index) throws IOException {
    LogEntryProto alone =
        LogEntryProto.newBuilder()
            .setIndex(index)
            .setConfigurationEntry(
                RaftConfigurationProto.newBuilder().addPeers(peer(self, 0).getRaftPeerProto()))
            .build();
    Files.write(file, alone.toByteArray());
    sync(file);
  }

  /// Writes and syncs the node's current term, without a vote, in the log directory `current`.
  public static void writeTerm(Path current, long term) throws IOException {
    Path file = current.resolve(METADATA);
    Files.writeString(file, "term=" + term + "\nvotedFor=\n");
    sync(file);
  }

  /// Returns the term that is stored in the log directory `current`, or 0 if there is none.
  public static long readTerm(Path current) throws IOException {
    Path file = current.resolve(METADATA);
    Properties metadata = new Properties();
    if (Files.exists(file)) {
      metadata.load(new ByteArrayInputStream(Files.readAllBytes(file)));
    }
    return Long.parseLong(metadata.getProperty("term", "0"));
  }

  public static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /// Converts `peer` to a Ratis voter.
  public static RaftPeer peer(Peer peer, int priority) {
    return RaftPeer.newBuilder()
        .setId(peer.id())
        .setAddress(peer.raftAddress())
        .setClientAddress(peer.httpAddress())
        .setPriority(priority)
        .build();
  }
}
