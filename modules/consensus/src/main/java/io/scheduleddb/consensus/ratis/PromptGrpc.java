package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.leadership.CommitNotifier;
import java.util.function.Predicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.LeaderRequests;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis' gRPC transport with [PromptLogAppender]s and [LeaderRequests]. Ratis instantiates it by
/// class name.
public final class PromptGrpc implements RpcType {
  /// The key of the [Pacing] among the parameters.
  static final String PACING = Pacing.class.getName();

  /// Decides when the appenders send.
  ///
  /// @param isStopped whether the follower with a peer ID gets no entries
  public record Pacing(CommitNotifier commits, Predicate<String> isStopped) {}

  @Override
  public String name() {
    return getClass().getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    Pacing pacing = parameters.getNonNull(PACING, Pacing.class);
    return new GrpcFactory(parameters) {
      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        return super.newRaftServerRpc(LeaderRequests.guard(server));
      }

      @Override
      public LogAppender newLogAppender(
          RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        return new PromptLogAppender(server, state, follower, pacing.commits, pacing.isStopped);
      }
    };
  }
}
