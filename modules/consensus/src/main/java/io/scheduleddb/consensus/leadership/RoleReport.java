package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.log.Peer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Logs one line for each change of this node's role, its leader or the members. It reads the
/// current state on every call, so the last logged line is correct regardless of the order in which
/// threads call it. The watchdog also calls it periodically, because Ratis doesn't report that a
/// leader has stopped responding. Thread-safe.
public final class RoleReport {
  private final Leadership leadership;
  private @Nullable State reported;
  private @Nullable Event reportedMembers;

  private sealed interface State {
    /// This node is the leader and has applied all entries of earlier terms.
    record Leads(long term) implements State {}

    /// @param role `follower` or `listener`
    record Follows(String leader, long term, String role) implements State {}

    /// There is no leader. This state omits the term, so that consecutive failed elections are
    /// logged only once.
    record Leaderless() implements State {}
  }

  public RoleReport(Leadership leadership) {
    this.leadership = leadership;
  }

  public synchronized void look(RaftServer.Division division) {
    reportMembers(division.getRaftConf());
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    boolean own = division.getId().equals(leader);
    if (leadership.leads()) {
      report(new State.Leads(leadership.term()), info);
    } else if (leader == null || own && reported instanceof State.Leads) {
      report(new State.Leaderless(), info);
    } else if (!own) {
      String role = info.isListener() ? "listener" : "follower";
      report(new State.Follows(Peer.nodeOf(leader.toString()), info.getCurrentTerm(), role), info);
    }
  }

  private void reportMembers(RaftConfiguration now) {
    if (now.getCurrentPeers().isEmpty() || !now.getPreviousPeers().isEmpty()) {
      return;
    }
    Event members =
        Event.of("members")
            .with("voters", ids(now, RaftPeerRole.FOLLOWER))
            .with("listeners", ids(now, RaftPeerRole.LISTENER));
    if (!members.equals(reportedMembers)) {
      reportedMembers = members;
      members.info("the cluster has these members");
    }
  }

  private static String ids(RaftConfiguration configuration, RaftPeerRole role) {
    return configuration.getCurrentPeers(role).stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .collect(Collectors.joining(","));
  }

  private void report(State now, DivisionInfo info) {
    if (now.equals(reported)) {
      return;
    }
    boolean first = reported == null;
    reported = now;
    switch (now) {
      case State.Leads leads ->
          Event.of("leads").with("term", leads.term).info("this node is now the leader");
      case State.Follows follows ->
          Event.of("follows")
              .with("term", follows.term)
              .with("leader", follows.leader)
              .with("role", follows.role)
              .info("this node is following a leader");
      // Having no leader at startup is normal.
      case State.Leaderless _ when first -> {}
      case State.Leaderless _ ->
          Event.of("no-leader").with("term", info.getCurrentTerm()).info("there is no leader");
    }
  }
}
