package io.scheduleddb.consensus.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Makes the leader resend entries whose acknowledgment was lost.
///
/// When a connection closes, Ratis forgets which entries were in flight and continues with the
/// entries that follow them. Heartbeat responses don't acknowledge entries, so an entry whose reply
/// was lost counts as replicated only when a later entry is acknowledged. But a new leader accepts
/// no later entry until its first entry is committed. Without this filter, if one of three nodes is
/// down and a second restarts just as the third is elected, the cluster would stall permanently
/// despite having a live leader.
///
/// This filter runs on the follower. When three consecutive heartbeats refer to the same
/// uncommitted entry, the filter changes the follower's response to claim that the entry is
/// missing. The leader then resends all uncommitted entries, and the follower acknowledges them. If
/// the commit is actually stalled by other nodes, the only cost is an occasional extra message.
/// Thread-safe; the messages of one call arrive sequentially.
final class LostReplyFilter implements ServerInterceptor {
  private static final int HEARTBEATS = 3;

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Heartbeats heartbeats = new Heartbeats();
    ServerCall<Q, A> responding =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A message) {
            super.sendMessage(heartbeats.respond(message));
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(responding, headers)) {
      @Override
      public void onMessage(Q message) {
        heartbeats.receive(message);
        super.onMessage(message);
      }
    };
  }

  /// Tracks the most recent heartbeats of one connection.
  private static final class Heartbeats {
    private TermIndexProto named = TermIndexProto.getDefaultInstance();
    private long committed;
    private int repeats;

    /// The ID of the call whose response will request a resend, starting at `missing`.
    private long resendCallId = -1;

    private long missing;

    synchronized void receive(Object message) {
      if (!(message instanceof AppendEntriesRequestProto append)) {
        return;
      }
      TermIndexProto previous = append.getPreviousLog();
      boolean heartbeat = append.getEntriesCount() == 0 && append.hasPreviousLog();
      if (!heartbeat || previous.getIndex() <= append.getLeaderCommit()) {
        repeats = 0;
        return;
      }
      boolean again = previous.equals(named) && append.getLeaderCommit() == committed;
      named = previous;
      committed = append.getLeaderCommit();
      repeats = again ? repeats + 1 : 1;
      if (repeats >= HEARTBEATS) {
        repeats = 0;
        resendCallId = append.getServerRequest().getCallId();
        missing = committed + 1;
      }
    }

    @SuppressWarnings("unchecked") // the result has the type of the argument
    <A> A respond(A message) {
      return message instanceof AppendEntriesReplyProto reply ? (A) respond(reply) : message;
    }

    private synchronized AppendEntriesReplyProto respond(AppendEntriesReplyProto reply) {
      boolean asked = reply.getIsHearbeat() && reply.getServerReply().getCallId() == resendCallId;
      if (!asked || reply.getResult() != AppendResult.SUCCESS) {
        return reply;
      }
      resendCallId = -1;
      AppendEntriesReplyProto.Builder again = reply.toBuilder();
      again.setResult(AppendResult.INCONSISTENCY).setNextIndex(missing);
      again.getServerReplyBuilder().setSuccess(false);
      return again.build();
    }
  }
}
