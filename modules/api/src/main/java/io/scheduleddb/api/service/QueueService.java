package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.store.QueueStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for managing queues. Blocks and reports errors like [JobService].
public interface QueueService {
  /// Throws if the caller isn't allowed to use these settings, or if they violate the egress rules.
  /// Stores nothing.
  void check(Queue queue);

  /// Replaces the settings of a queue.
  ///
  /// @param paused null to keep the current pause state
  Reply.QueueSet put(Queue queue, @Nullable Boolean paused);

  /// Removes the settings of a queue, which then has no limits.
  void delete(String name);

  /// Pauses a queue. Once this returns, none of its calls starts until it is resumed.
  Queue pause(String name, @Nullable String reason);

  Queue resume(String name);

  Details queue(String name, Consistency consistency);

  /// Returns the settings of a queue from this node's store, without counting its load.
  Queue settings(String name);

  /// Returns the settings of a namespace's queues from this node's store.
  List<Queue> settings(NamespaceName namespace);

  /// Returns the queues after `after`, ordered by name.
  Page<Details> queues(String after, int limit, Consistency consistency);

  /// Returns the queues to monitor, from this node's [QueueStore.Reader#monitored]. The result is
  /// cached, so frequent calls are cheap.
  Page<Details> monitored();

  /// A queue with its current load.
  record Details(Queue queue, QueueStore.Load load) {}
}
