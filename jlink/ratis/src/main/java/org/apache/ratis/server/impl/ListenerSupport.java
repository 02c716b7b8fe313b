package org.apache.ratis.server.impl;

import org.apache.ratis.internal.PrivateFields;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/// Lets a running node change between voter and listener. This class is part of Scheduled-DB, and
/// is in Ratis' package because Ratis has no API for that.
///
/// In Raft, a node grants votes regardless of its own configuration, which may be outdated. Ratis'
/// listener role refuses them, so a promotion or demotion could leave three of four nodes unable to
/// elect a leader. A Ratis follower that isn't a voter closes when it starts an election.
///
/// A listener therefore keeps the follower role internally, which decides on votes, but reports the
/// listener role, which the election timer checks. The reported role is derived from the newest
/// configuration, so the two change together. A candidate counts only the votes of the voters in
/// its own configuration, so a listener's vote can't create a second majority.
public final class ListenerSupport {
  private ListenerSupport() {}

  private static final class DerivedRole extends RaftServerImpl.Info {
    private final RaftServerImpl server;

    DerivedRole(RaftServerImpl server) {
      server.super();
      this.server = server;
    }

    @Override
    public RaftPeerRole getCurrentRole() {
      RaftPeerRole role = super.getCurrentRole();
      return role == RaftPeerRole.FOLLOWER && listens(server.getRaftConf(), server.getId())
          ? RaftPeerRole.LISTENER
          : role;
    }
  }

  /// Returns whether `id` is a listener, or will be one when the change in progress ends.
  public static boolean listens(RaftConfiguration configuration, RaftPeerId id) {
    return ((RaftConfigurationImpl) configuration).containsInConf(id, RaftPeerRole.LISTENER);
  }

  /// Prepares `division` for changes of role, and installs [LockedElections]. Must be called before
  /// it starts.
  public static void install(RaftServer.Division division) {
    PrivateFields.set(division, "info", new DerivedRole((RaftServerImpl) division));
    PrivateFields.set(division, "role", new JointLeaderStart(division.getId()));
  }

  /// Leaves the internal listener role, which Ratis takes when a listener restarts.
  public static void afterStart(RaftServer.Division division) {
    RoleInfo role = ((RaftServerImpl) division).getRole();
    synchronized (division) {
      if (role.getCurrentRole() == RaftPeerRole.LISTENER) {
        role.transitionRole(RaftPeerRole.FOLLOWER);
      }
    }
  }

  /// Marks `follower` as caught up once the leader has added it as a listener. Ratis does that only
  /// for voters. An unmarked listener never finishes starting, and makes every addition fail while
  /// it is down.
  public static void markCaughtUp(RaftServer.Division leader, FollowerInfo follower) {
    if (leader.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) != null) {
      ((FollowerInfoImpl) follower).catchUp();
    }
  }
}
