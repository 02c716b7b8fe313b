package org.apache.ratis.server.impl;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.internal.Forwarding;
import org.apache.ratis.internal.PrivateFields;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.LeaderElection.ServerInterface;

/// Lets an election change the term, the vote and the role only under the group's lock, and only
/// until the election has been stopped. This class is part of Scheduled-DB, and is in Ratis'
/// package because Ratis has no API for that.
///
/// Ratis' election locks an adapter instead of the group (RATIS-2761). It can therefore store its
/// own vote over a later one that this node has just granted, and after a restart the node could
/// vote twice in that term. Even with that fix, an election that stalls after its win can make this
/// node the leader of a later term in which it is only a candidate.
///
/// If an election can't store its vote, it ends and leaves this node a candidate that never tries
/// again (RATIS-2645). That is reported as a failure of the log.
class LockedElections extends RoleInfo {
  /// Ratis' reference to the running election. Ratis clears it when it stops the election.
  private final AtomicReference<LeaderElection> running;

  @SuppressWarnings("unchecked") // the type of Ratis' field
  LockedElections(RaftPeerId id) {
    super(id);
    running = (AtomicReference<LeaderElection>) PrivateFields.get(this, "leaderElection");
  }

  /// Called with the group's lock held. Ignores Ratis' option to pause elections, which only its
  /// admin service sets.
  @Override
  final void startLeaderElection(RaftServerImpl division, boolean force) {
    Steps steps = new Steps(division);
    steps.election =
        LeaderElection.newInstance(Forwarding.implement(ServerInterface.class, steps), force);
    if (!running.compareAndSet(null, steps.election)) {
      throw new IllegalStateException("an election is already running: " + running.get());
    }
    steps.election.start();
  }

  /// Receives the calls of one election to its group.
  private final class Steps implements InvocationHandler {
    private final RaftServerImpl division;
    private final ServerInterface adapter;

    /// Null while a forced election, which advances the term at once, is being created.
    private LeaderElection election;

    Steps(RaftServerImpl division) {
      this.division = division;
      adapter = ServerInterface.get(division);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      return switch (method.getName()) {
        case "initElection", "changeToLeader", "rejected" -> change(method, arguments);
        default -> Forwarding.call(adapter, method, arguments);
      };
    }

    private Object change(Method method, Object[] arguments) throws Throwable {
      synchronized (division) {
        if (running.get() != election) {
          // A stopped election ends quietly at any exception.
          throw new CancellationException("the election was stopped");
        }
        try {
          return Forwarding.call(adapter, method, arguments);
        } catch (IOException e) {
          division.getStateMachine().event().notifyLogFailed(e, null);
          throw e;
        }
      }
    }
  }
}
