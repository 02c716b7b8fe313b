package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.replication.FatalErrors;
import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// Turns a running follower into a listener once the configuration lists it as one.
///
/// Ratis takes that role only at startup, and has no API for it. Left as a follower, the node would
/// start an election when the leader fails, find that it isn't a voter, and close. The two roles
/// have the same state and threads, so setting the role suffices. Majorities are computed from the
/// configuration, so safety doesn't depend on when this happens.
final class ListenerRole {
  private ListenerRole() {}

  /// Starts the change of role if one is due. Doesn't block, because a thread that holds Ratis'
  /// lock may be waiting for the caller.
  static void reconcile(RaftServer.Division division, FatalErrors failure) {
    if (isDue(division)) {
      Thread.ofVirtual().name("listener-role").start(() -> change(division, failure));
    }
  }

  private static boolean isDue(RaftServer.Division division) {
    RaftConfiguration now = division.getRaftConf();
    return division.getInfo().isFollower()
        && now.getPeer(division.getId(), RaftPeerRole.FOLLOWER) == null
        && now.getPeer(division.getId(), RaftPeerRole.LISTENER) != null;
  }

  private static void change(RaftServer.Division division, FatalErrors failure) {
    try {
      Method setRole =
          division.getClass().getDeclaredMethod("setRole", RaftPeerRole.class, Object.class);
      setRole.setAccessible(true);
      synchronized (division) {
        if (isDue(division)) {
          setRole.invoke(division, RaftPeerRole.LISTENER, "the configuration");
        }
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      failure.fail("this node must be restarted to become a listener", e);
    }
  }
}
