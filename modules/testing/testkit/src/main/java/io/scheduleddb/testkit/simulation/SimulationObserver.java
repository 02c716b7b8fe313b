package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import java.util.List;

/// Receives the events of a simulated cluster as they happen.
public interface SimulationObserver {
  /// An observer that ignores all events.
  SimulationObserver NONE = new SimulationObserver() {};

  /// Called when a leader starts a call. The leader may make the call itself or delegate it to
  /// another node.
  default void started(SimulatedNode node, Delivery delivery) {}

  /// Called when a leader loses contact with the node to which it delegated a call.
  default void lost(SimulatedNode node, Delivery delivery) {}

  /// Called when a node applies an entry, including a replay after a power cut.
  default void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {}

  /// Called when a node has applied all available entries, so that its store can be read.
  default void caughtUp(SimulatedNode node) {}

  /// Called when a node has lost its newest transactions or installed a snapshot.
  default void onStateReset(SimulatedNode node) {}

  /// Called for any other event of a node.
  default void happened(SimulatedNode node, String what) {}
}
