package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Simulates a cluster's membership without a log. All members see a change immediately, except
/// disconnected ones, which see no leader and keep their last view.
public final class SimulatedMembers {
  /// The changes that were made, in order.
  public final List<String> changes = new ArrayList<>();

  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Set<String> silent = new TreeSet<>();
  private final Map<String, List<Member>> remembered = new LinkedHashMap<>();
  private final Map<String, MemberStatus> statuses = new LinkedHashMap<>();
  private @Nullable String leader;
  private volatile boolean deaf;

  /// Adds members directly. The first member becomes the leader.
  public SimulatedMembers with(Role role, String... ids) {
    for (String id : ids) {
      leader = leader == null ? id : leader;
      put(FoundingNodes.identity(id).peer(), role);
    }
    return this;
  }

  private synchronized void put(Peer peer, Role role) {
    members.put(
        peer.id(),
        new Member(
            peer.id(),
            peer.raftAddress(),
            peer.httpAddress(),
            role,
            MemberStatus.UP,
            0,
            Duration.ZERO));
  }

  /// Makes every later change fail.
  SimulatedMembers deaf() {
    deaf = true;
    return this;
  }

  /// Sets the status that a member has while it is connected.
  public synchronized void report(String id, MemberStatus status) {
    statuses.put(id, status);
  }

  /// Disconnects a member from all others.
  public synchronized void silence(String id) {
    silent.add(id);
    remembered.put(id, seen());
  }

  public synchronized void reconnect(String id) {
    silent.remove(id);
  }

  /// Returns the peer IDs of the voters, sorted.
  public synchronized List<String> voters() {
    return members.values().stream().filter(Member::votes).map(Member::id).sorted().toList();
  }

  public synchronized Set<String> ids() {
    return new TreeSet<>(members.keySet());
  }

  private List<Member> seen() {
    return members.values().stream()
        .map(m ->
            new Member(
                m.id(),
                m.address(),
                m.httpAddress(),
                m.id().equals(leader) ? Role.LEADER : m.role(),
                silent.contains(m.id())
                    ? MemberStatus.DOWN
                    : statuses.getOrDefault(m.id(), m.status()),
                m.matchIndex(),
                silent.contains(m.id()) ? Duration.ofMinutes(1) : Duration.ZERO))
        .toList();
  }

  private synchronized ClusterView view(String id) {
    boolean out = silent.contains(id);
    Member own = members.get(id);
    Role role =
        out
            ? Role.CANDIDATE
            : own == null ? Role.NONE : id.equals(leader) ? Role.LEADER : own.role();
    List<Member> all =
        out ? remembered.getOrDefault(id, List.of()) : own == null ? List.of() : seen();
    String leads = out || own == null ? null : leader;
    return new ClusterView(
        Peer.nodeOf(id), id, role, leads, 1, 0, 0, all, null, null, leads != null);
  }

  /// Returns one node's access to the cluster.
  public Replica replica(String id) {
    return new Replica(id);
  }

  public final class Replica implements Replicator, Membership {
    private final String id;

    Replica(String id) {
      this.id = id;
    }

    private void change(String what) {
      if (deaf || !id.equals(leader)) {
        throw new ProblemException(Kind.UNAVAILABLE, id + " doesn't lead");
      }
      changes.add(what);
    }

    @Override
    public void add(Peer peer, boolean votes, @Nullable String instead, Duration timeout) {
      synchronized (SimulatedMembers.this) {
        Member known = members.get(peer.id());
        change(
            (known == null ? "add " : "renew ")
                + peer.id()
                + (instead == null ? "" : " for " + instead));
        if (instead != null) {
          members.remove(instead);
        }
        put(peer, known != null ? known.role() : votes ? Role.FOLLOWER : Role.LISTENER);
      }
    }

    @Override
    public void remove(String who, Duration timeout) {
      synchronized (SimulatedMembers.this) {
        if (members.size() == 1) {
          throw new ProblemException(Kind.CONFLICT, who + " is the last voter");
        }
        change("remove " + who);
        members.remove(who);
      }
    }

    @Override
    public void promote(String who, Duration timeout) {
      synchronized (SimulatedMembers.this) {
        change("promote " + who);
        put(FoundingNodes.identity(who).peer(), Role.FOLLOWER);
      }
    }

    @Override
    public void demote(String who, Duration timeout) {
      synchronized (SimulatedMembers.this) {
        assertNotEquals(leader, who);
        change("demote " + who);
        put(FoundingNodes.identity(who).peer(), Role.LISTENER);
      }
    }

    @Override
    public void transfer(@Nullable String to, Duration timeout) {
      synchronized (SimulatedMembers.this) {
        change("transfer to " + to);
        leader = to;
      }
    }

    @Override
    public ClusterView view() {
      return SimulatedMembers.this.view(id);
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> readable(Consistency consistency) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> reached(long index, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean mayDeliver() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
