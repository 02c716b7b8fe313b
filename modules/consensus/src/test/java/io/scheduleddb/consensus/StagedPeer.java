package io.scheduleddb.consensus;

import io.scheduleddb.consensus.config.ConsensusOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.jspecify.annotations.Nullable;

/// Sends Raft requests to a [StagedFollower] over its Raft port, on behalf of another member. The
/// node receives the appends of one instance in order.
final class StagedPeer implements AutoCloseable {
  private final RaftGroupMemberId id;
  private final ManagedChannel channel;
  private final ClientCall<AppendEntriesRequestProto, AppendEntriesReplyProto> appends;
  private final Map<Long, CompletableFuture<AppendEntriesReplyProto>> replies =
      new ConcurrentHashMap<>();
  private long callId;

  /// The commit index that appends carry.
  long commitIndex = -1;

  StagedPeer(String id, ConsensusOptions node) {
    this.id =
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf(id), RaftGroupId.valueOf(node.cluster()));
    channel = NettyChannelBuilder.forAddress("127.0.0.1", node.port()).usePlaintext().build();
    appends =
        channel.newCall(
            RaftServerProtocolServiceGrpc.getAppendEntriesMethod(), CallOptions.DEFAULT);
    appends.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(AppendEntriesReplyProto reply) {
            replyTo(reply.getServerReply().getCallId()).complete(reply);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            replies.values().forEach(each -> each.completeExceptionally(status.asException()));
          }
        },
        new Metadata());
    appends.request(Integer.MAX_VALUE);
  }

  /// Returns an entry without commands.
  static LogEntryProto entry(long term, long index) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setMetadataEntry(MetadataProto.getDefaultInstance())
        .build();
  }

  /// Sends `entries` as the leader of `term`, or a heartbeat if there are none.
  CompletableFuture<AppendEntriesReplyProto> append(
      long term, @Nullable LogEntryProto previous, LogEntryProto... entries) {
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(envelope())
            .setLeaderTerm(term)
            .setLeaderCommit(commitIndex)
            .addAllEntries(List.of(entries));
    if (previous != null) {
      request.setPreviousLog(TermIndex.valueOf(previous).toProto());
    }
    CompletableFuture<AppendEntriesReplyProto> reply = replyTo(callId);
    appends.sendMessage(request.build());
    return limited(reply);
  }

  /// Waits until the node has handled the appends so far, although it may not have replied yet.
  void awaitHandled(long term) {
    append(term, null).join();
  }

  /// Returns whether the node votes for this member, whose log ends with `last`.
  boolean requestVote(long term, LogEntryProto last) {
    RequestVoteRequestProto request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(envelope())
            .setCandidateTerm(term)
            .setCandidateLastEntry(TermIndex.valueOf(last).toProto())
            .build();
    return call(RaftServerProtocolServiceGrpc.getRequestVoteMethod(), request)
        .getServerReply()
        .getSuccess();
  }

  /// Tells the node that the leader's log begins at `first`.
  InstallSnapshotResult notifyOfSnapshot(long term, long first, LogEntryProto configuration) {
    InstallSnapshotRequestProto.Builder request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(envelope())
            .setLeaderTerm(term)
            .setLastRaftConfigurationLogEntryProto(configuration);
    request
        .getNotificationBuilder()
        .setFirstAvailableTermIndex(TermIndex.valueOf(term, first).toProto());
    return call(RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(), request.build())
        .getResult();
  }

  private RaftRpcRequestProto.Builder envelope() {
    return ClientProtoUtils.toRaftRpcRequestProtoBuilder(
            id, RaftPeerId.valueOf(StagedFollower.SELF))
        .setCallId(++callId);
  }

  private CompletableFuture<AppendEntriesReplyProto> replyTo(long call) {
    return replies.computeIfAbsent(call, _ -> new CompletableFuture<>());
  }

  private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
    CompletableFuture<A> reply = new CompletableFuture<>();
    ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(A message) {
            reply.complete(message);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            reply.completeExceptionally(status.asException());
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(request);
    call.halfClose();
    return limited(reply).join();
  }

  private static <T> CompletableFuture<T> limited(CompletableFuture<T> reply) {
    return reply.orTimeout(TestCluster.WAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
