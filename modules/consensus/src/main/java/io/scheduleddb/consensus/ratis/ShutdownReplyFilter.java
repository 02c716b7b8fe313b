package io.scheduleddb.consensus.ratis;

import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Keeps a leader from shutting down a member. Ratis treats every candidate that isn't a voter as
/// removed, but it may be a listener that missed its demotion.
///
/// @param isMember whether a peer ID belongs to a voter or listener
record ShutdownReplyFilter(Predicate<String> isMember) implements ServerInterceptor {
  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall<Q, A> responding =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A message) {
            super.sendMessage(filter(message));
          }
        };
    return next.startCall(responding, headers);
  }

  @SuppressWarnings("unchecked") // the result has the type of the argument
  private <A> A filter(A message) {
    return message instanceof RequestVoteReplyProto reply
            && reply.getShouldShutdown()
            && isMember.test(reply.getServerReply().getRequestorId().toStringUtf8())
        ? (A) reply.toBuilder().setShouldShutdown(false).build()
        : message;
  }
}
