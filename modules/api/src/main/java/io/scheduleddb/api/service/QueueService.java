package io.scheduleddb.api.service;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.store.QueueStore;
import org.jspecify.annotations.Nullable;

/// Port for managing queues. Blocks and reports errors like [JobService].
public interface QueueService {
  /// Replaces the settings of a queue.
  ///
  /// @param paused null to keep the current pause state
  Reply.QueueSet put(Queue queue, @Nullable Boolean paused);

  /// Removes the settings of a queue, which then has no limits.
  void delete(String name);

  /// Pauses a queue. Once this returns, none of its calls starts until it is resumed.
  Queue pause(String name, @Nullable String reason);

  Queue resume(String name);

  Shown queue(String name, Consistency consistency);

  /// Returns the queues after `after`, ordered by name.
  Page<Shown> queues(String after, int limit, Consistency consistency);

  /// Returns the queues to monitor, from this node's [QueueStore.Reader#watched]. The result is
  /// cached, so frequent calls are cheap.
  Page<Shown> watched();

  /// A queue with its current load.
  record Shown(Queue queue, QueueStore.Load load) {}
}
