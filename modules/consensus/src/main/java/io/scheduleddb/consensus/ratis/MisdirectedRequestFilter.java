package io.scheduleddb.consensus.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/// Rejects Raft requests that are addressed to another peer ID.
///
/// A node that lost its disk returns at its old address as a new peer, and the others keep sending
/// requests for the old peer there until it is removed. Ratis accepts requests regardless of their
/// addressee, so the new peer would respond in place of the old one: it could cast a second vote in
/// a term, and the leader could count it as holding entries that it doesn't have. Because the
/// others treat it as a member, it would also start an election and then shut itself down.
/// Thread-safe.
final class MisdirectedRequestFilter implements RefusingFilter {
  private final String self;
  private final ByteString selfBytes;

  /// @param self the peer ID of this node
  MisdirectedRequestFilter(String self) {
    this.self = self;
    this.selfBytes = ByteString.copyFromUtf8(self);
  }

  @Override
  public @Nullable String refusal(Object message) {
    RaftRpcRequestProto envelope = envelope(message);
    return envelope == null || envelope.getReplyId().equals(selfBytes)
        ? null
        : "this node is " + self + ", not " + envelope.getReplyId().toStringUtf8();
  }

  private static @Nullable RaftRpcRequestProto envelope(Object message) {
    return switch (message) {
      case AppendEntriesRequestProto append -> append.getServerRequest();
      case RequestVoteRequestProto vote -> vote.getServerRequest();
      case InstallSnapshotRequestProto install -> install.getServerRequest();
      case StartLeaderElectionRequestProto start -> start.getServerRequest();
      default -> null;
    };
  }
}
