package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.store.LargestKeys;
import io.scheduleddb.api.store.QueueDemand;
import io.scheduleddb.api.store.QueueStore;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Port for managing queues. Blocks and reports errors like [JobService].
public interface QueueService {
  /// Throws if the caller isn't allowed to use these settings, or if they violate the egress rules.
  /// Stores nothing.
  void check(Queue queue);

  /// Replaces the settings of a queue.
  ///
  /// @param paused null to keep the current pause state
  /// @param expected the settings from which `queue` was derived, or null. If they have changed
  ///   since, the call fails with `PRECONDITION_FAILED`
  Reply.QueueSet put(Queue queue, @Nullable Boolean paused, @Nullable Queue expected);

  /// Replaces the settings of a queue, whatever they are.
  default Reply.QueueSet put(Queue queue, @Nullable Boolean paused) {
    return put(queue, paused, null);
  }

  /// Removes the settings of a queue, which then has no limits.
  void delete(String name);

  /// Pauses a queue. Once this returns, none of its calls starts until it is resumed.
  Queue pause(String name, @Nullable String reason);

  Queue resume(String name);

  Details queue(String name, Consistency consistency);

  /// Returns the settings of a queue from this node's store, without counting its load.
  Queue settings(String name);

  /// Returns whether a queue has stored settings, according to this node's store.
  boolean hasSettings(String name);

  /// Returns whether a queue has settings or jobs, according to this node's store.
  boolean exists(String name);

  /// Like [#exists], but may stay true after the queue is gone. It is cheap enough for every
  /// create.
  default boolean hasExisted(String name) {
    return exists(name);
  }

  /// Returns the settings of a namespace's queues from this node's store.
  List<Queue> settings(NamespaceName namespace);

  /// Returns the qualified names of a namespace's first queues from this node's store.
  List<String> names(NamespaceName namespace, int limit);

  /// Returns the queues after `after`, ordered by name.
  Page<Details> queues(String after, int limit, Consistency consistency);

  /// Returns the queues to monitor, from this node's [QueueStore.Reader#monitored]. The result is
  /// cached, so frequent calls are cheap.
  Page<Details> monitored();

  /// Returns what the executions of a queue wait for, from this node's store.
  Constraints constraints(String name);

  /// Returns the keys with the largest backlogs, from this node's store.
  LargestKeys largestKeys(String name);

  /// What the executions of a queue wait for.
  ///
  /// @param obstacles those that concern the whole queue
  /// @param hasBusyWorker whether a worker that may offer a handler of `demand` is too busy to poll
  record Constraints(
      QueueDemand demand, List<Obstacle> obstacles, Predicate<String> hasBusyWorker) {}

  /// A queue with its current load.
  record Details(Queue queue, QueueStore.Load load) {}
}
