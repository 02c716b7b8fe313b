package io.scheduleddb.consensus.ratis;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;

/// The leader's view of its followers, including nodes that are being added.
public final class FollowerProgress {
  private FollowerProgress() {}

  /// @param matchIndex the highest index that the follower is known to have, or -1
  /// @param lastContact the time since the last contact
  public record Known(long matchIndex, Duration lastContact) {
    private static final Duration RECENT = Duration.ofSeconds(2);

    boolean isResponsive() {
      return lastContact.compareTo(RECENT) <= 0;
    }
  }

  /// Returns the progress by peer ID, or an empty map if this node isn't the leader. Relies on
  /// Ratis listing the followers and their indexes in the same order.
  public static Map<String, Known> of(DivisionInfo info) {
    Map<String, Known> byId = new LinkedHashMap<>();
    if (!info.isLeader()) {
      return byId;
    }
    long[] indexes = info.getFollowerMatchIndices();
    List<ServerRpcProto> followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    for (int i = 0; indexes != null && i < Math.min(indexes.length, followers.size()); i++) {
      ServerRpcProto rpc = followers.get(i);
      Duration lastContact = Duration.ofMillis(rpc.getLastRpcElapsedTimeMs());
      byId.put(rpc.getId().getId().toStringUtf8(), new Known(indexes[i], lastContact));
    }
    return byId;
  }
}
