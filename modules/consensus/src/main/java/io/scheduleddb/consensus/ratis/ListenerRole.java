package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.replication.FatalErrors;
import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.LifeCycle;

/// Completes Ratis' support for listeners, through methods that aren't public.
///
/// Ratis takes the listener role only at startup. Left as a follower, a joined or demoted listener
/// would start an election when the leader fails, find that it isn't a voter, and close. The two
/// roles have the same state and threads, so setting the role suffices. Majorities are computed
/// from the configuration, so safety doesn't depend on when this happens.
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
      synchronized (division) {
        if (!isDue(division)) {
          return;
        }
        if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
          // A leader before 1.4 never tells a listener that it has caught up.
          method(division, "startAsPeer", RaftPeerRole.class)
              .invoke(division, RaftPeerRole.LISTENER);
        } else {
          method(division, "setRole", RaftPeerRole.class, Object.class)
              .invoke(division, RaftPeerRole.LISTENER, "the configuration");
        }
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      failure.fail("this node must be restarted to become a listener", e);
    }
  }

  /// Marks `follower` as caught up once the leader has added it as a listener. Ratis does that only
  /// for voters. An unmarked listener would make every addition fail while it is down, and a failed
  /// addition would end its replication.
  static void finishJoining(RaftServer.Division leader, FollowerInfo follower) {
    if (leader.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) == null) {
      return;
    }
    try {
      method(follower, "catchUp").invoke(follower);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot mark " + follower.getId() + " as caught up", e);
    }
  }

  private static Method method(Object target, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = target.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
