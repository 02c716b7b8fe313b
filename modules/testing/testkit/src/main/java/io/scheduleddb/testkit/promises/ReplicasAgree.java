package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An entry produces the same replies on every replica and in every replay.
final class ReplicasAgree extends Promise {
  private final Map<Long, List<Reply>> known = new HashMap<>();

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    List<Reply> first = known.putIfAbsent(entry.position().index(), replies);
    check(
        first == null || first.equals(replies),
        "the same entry produced different replies",
        node,
        entry,
        replies);
  }
}
