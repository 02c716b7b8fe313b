package io.scheduleddb.consensus.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Rejects Raft requests that are addressed to another peer ID.
///
/// A node that lost its disk returns at its old address as a new peer, and the others keep sending
/// requests for the old peer there until it is removed. Ratis accepts requests regardless of their
/// addressee, so the new peer would respond in place of the old one: it could cast a second vote in
/// a term, and the leader could count it as holding entries that it doesn't have. Because the
/// others treat it as a member, it would also start an election and then shut itself down.
/// Thread-safe.
final class MisdirectedRequestFilter implements ServerInterceptor {
  private final String self;
  private final ByteString selfBytes;

  /// @param self the peer ID of this node
  MisdirectedRequestFilter(String self) {
    this.self = self;
    this.selfBytes = ByteString.copyFromUtf8(self);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new Gatekeeper<>(call, next.startCall(call, headers));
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

  /// Forwards the messages of one call, and closes the call at the first misdirected one.
  private final class Gatekeeper<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private boolean refused;

    Gatekeeper(ServerCall<Q, ?> call, ServerCall.Listener<Q> listener) {
      super(listener);
      this.call = call;
    }

    @Override
    public void onMessage(Q message) {
      RaftRpcRequestProto envelope = envelope(message);
      if (refused) {
        return;
      }
      if (envelope == null || envelope.getReplyId().equals(selfBytes)) {
        super.onMessage(message);
        return;
      }
      refused = true;
      String other = envelope.getReplyId().toStringUtf8();
      call.close(
          Status.UNAVAILABLE.withDescription("this node is " + self + ", not " + other),
          new Metadata());
    }

    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }
  }
}
