package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SharedLog.Appended;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The replication logic of a [SimulatedNode]. It forwards commands to the leader, or appends them
/// to the log if the node believes it is the leader. It also applies committed entries and
/// completes the replies to their commands.
final class SimulatedReplica {
  private static final long NOT_LEADING = -1;

  private final SimulatedCluster cluster;
  private final SimulatedNode node;
  private final Map<LogPosition, List<WaitingCommand>> expected = new LinkedHashMap<>();
  private final List<WaitingCommand> queue = new ArrayList<>();

  /// Entries that this node appended and whose outcome it doesn't know yet.
  private final List<Appended> own = new ArrayList<>();

  private Instant appliesAt = Instant.MIN;
  private Instant confirmedAt = Instant.MIN;
  private long leadingTerm = NOT_LEADING;

  /// The last term in which this node led.
  private long lastLedTerm = NOT_LEADING;

  SimulatedReplica(SimulatedCluster cluster, SimulatedNode node) {
    this.cluster = cluster;
    this.node = node;
  }

  /// Drops all pending commands.
  void crash() {
    leadingTerm = NOT_LEADING;
    own.clear();
    List<WaitingCommand> lost = new ArrayList<>(queue);
    queue.clear();
    expected.values().forEach(lost::addAll);
    expected.clear();
    failAsUnknown(lost);
  }

  private void failAsUnknown(List<WaitingCommand> batch) {
    batch.stream().filter(waiting -> waiting.home() == node).forEach(WaitingCommand::failAsUnknown);
  }

  /// Fails the pending commands that an installed snapshot covers, because their replies are
  /// unknown.
  void failCoveredCommands() {
    List<LogPosition> passed =
        expected.keySet().stream().filter(each -> each.index() <= node.applied()).toList();
    passed.forEach(each -> {
      failAsUnknown(expected.getOrDefault(each, List.of()));
      expected.remove(each);
    });
  }

  boolean believesToLead() {
    return leadingTerm != NOT_LEADING;
  }

  /// Returns whether this node has been the leader in a term later than `term`. If so, the leader
  /// of `term` is obsolete.
  boolean hasLedSince(long term) {
    return lastLedTerm > term;
  }

  /// Returns the time until which this node may start calls without another confirmation by a
  /// majority.
  Instant confirmedUntil() {
    return mayDeliver() ? confirmedAt.plus(SimulationSettings.FENCE) : cluster.now();
  }

  /// Records that a majority has confirmed this node's leadership, provided that the node is the
  /// leader and can reach a majority.
  void confirm() {
    if (cluster.leads(node) && cluster.hasMajority(node)) {
      confirmedAt = cluster.now();
    }
  }

  /// Implements [io.scheduleddb.api.log.Replicator#mayDeliver].
  boolean mayDeliver() {
    confirm();
    return believesToLead() && cluster.now().isBefore(confirmedAt.plus(SimulationSettings.FENCE));
  }

  /// Implements [io.scheduleddb.api.log.Replicator#readable]. A linearizable read fails without a
  /// leader, and otherwise first applies all committed entries.
  long readable(Consistency consistency) {
    if (consistency == Consistency.LINEARIZABLE) {
      SimulatedNode leader = cluster.leader();
      boolean hasLeader = leader != null && cluster.leads(leader) && cluster.hasMajority(leader);
      if (!hasLeader || !node.isReachable() || (believesToLead() && leader != node)) {
        throw new ProblemException(Problem.Kind.UNAVAILABLE, "no leader");
      }
      applyAll();
    }
    return node.applied();
  }

  /// Makes this node the leader, after it has applied all entries of earlier terms.
  void lead(long term) {
    learn();
    applyAll();
    leadingTerm = term;
    lastLedTerm = term;
    node.stateMachine().leading(term);
  }

  /// Steps down. The outcomes of this node's pending commands are unknown.
  void learn() {
    if (believesToLead()) {
      cluster.observer.happened(node, "learns that it is deposed");
      leadingTerm = NOT_LEADING;
      node.stateMachine().following();
      List<Appended> left = List.copyOf(own);
      own.clear();
      left.forEach(this::abandon);
      if (cluster.random().nextBoolean()) {
        queue.forEach(WaitingCommand::failAsUnknown);
        queue.clear();
      }
    }
  }

  /// Handles an entry that this node appended before it was deposed: either fails its commands, or
  /// resends them to the new leader later.
  private void abandon(Appended appended) {
    appended.entry().commands().forEach(node.stateMachine()::abandoned);
    if (!cluster.log().holds(appended.entry()) && cluster.random().nextBoolean()) {
      cluster.after(cluster.randomFaults().millis(6_000), () -> queue.addAll(appended.batch()));
    } else {
      appended.batch().forEach(WaitingCommand::failAsUnknown);
    }
  }

  void submit(WaitingCommand command) {
    queue.add(command);
  }

  /// Returns when the node applies its next entries, or [Instant#MAX] if it can receive none.
  Instant next() {
    return lags() ? appliesAt : Instant.MAX;
  }

  /// Returns whether there are committed entries that this node can receive and hasn't applied.
  private boolean lags() {
    boolean deposedUnknowingly = believesToLead() && !cluster.leads(node);
    return !node.isIsolated()
        && !deposedUnknowingly
        && node.applied() < cluster.committed().size() - 1;
  }

  boolean propose() {
    if (queue.isEmpty()) {
      return false;
    }
    SimulatedNode leader = cluster.leader();
    if (believesToLead()) {
      boolean isDue = queue.stream().anyMatch(each -> !each.deferredUntil().isAfter(cluster.now()));
      if (isDue) {
        append();
      }
      return isDue;
    }
    if (leader == null
        || !leader.isReachable()
        || !leader.believesToLead()
        || !node.isReachable()) {
      return false;
    }
    piggyback();
    List<WaitingCommand> message = List.copyOf(queue);
    if (cluster.delaysForwarding && cluster.random().nextBoolean()) {
      cluster.after(
          cluster.randomFaults().millis(12_000), () -> leader.replica().queue.addAll(message));
    } else {
      leader.replica().queue.addAll(message);
    }
    queue.clear();
    return true;
  }

  private void piggyback() {
    node.stateMachine()
        .piggyback(queue.stream().map(WaitingCommand::command).toList(), node::submit);
  }

  private void append() {
    piggyback();
    List<WaitingCommand> batch = List.copyOf(queue);
    queue.clear();
    List<Command> commands =
        batch.stream().map(each -> node.stateMachine().prepare(each.command())).toList();
    if (cluster.randomFaults().refuses()) {
      commands.forEach(node.stateMachine()::abandoned);
      batch.forEach(WaitingCommand::failAsUnknown);
      return;
    }
    if (cluster.randomFaults().losesResponse()) {
      batch.forEach(WaitingCommand::failAsUnknown);
      own.add(cluster.append(node, commands, List.of()));
      return;
    }
    Appended appended = cluster.append(node, commands, batch);
    own.add(appended);
    batch.forEach(each -> each.home().replica().expect(appended));
  }

  private void expect(Appended appended) {
    expected.put(appended.entry().position(), appended.batch());
  }

  private void applyAll() {
    appliesAt = cluster.now();
    while (apply()) {
      appliesAt = cluster.now();
    }
  }

  boolean apply() {
    if (cluster.now().isBefore(appliesAt) || !lags()) {
      return false;
    }
    List<LogEntry> committed = cluster.committed();
    List<LogEntry> entries =
        List.copyOf(committed.subList((int) node.applied() + 1, committed.size()));
    List<List<Reply>> replies = node.stateMachine().apply(entries);
    for (int i = 0; i < entries.size(); i++) {
      cluster.observer.applied(node, entries.get(i), replies.get(i));
      for (SimulationObserver checker : cluster.checkers) {
        checker.applied(node, entries.get(i), replies.get(i));
      }
    }
    cluster.observer.caughtUp(node);
    for (int i = 0; i < entries.size(); i++) {
      respond(entries.get(i), replies.get(i));
    }
    if (cluster.randomFaults().checkpoints()) {
      node.stateMachine().checkpoint();
    }
    appliesAt = cluster.now().plus(cluster.randomFaults().applying(cluster.leads(node)));
    return true;
  }

  private void respond(LogEntry entry, List<Reply> replies) {
    own.removeIf(each -> each.entry().position().equals(entry.position()));
    List<WaitingCommand> batch = expected.getOrDefault(entry.position(), List.of());
    for (int i = 0; i < batch.size(); i++) {
      if (batch.get(i).home() == node && !batch.get(i).reply().complete(replies.get(i))) {
        Command compensation =
            node.stateMachine().compensation(entry.commands().get(i), replies.get(i));
        if (compensation != null) {
          var _ = node.submit(compensation);
        }
      }
    }
    expected.remove(entry.position());
  }
}
