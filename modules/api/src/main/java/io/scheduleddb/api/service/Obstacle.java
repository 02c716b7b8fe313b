package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// What keeps an execution from starting. `waiting_for`, explanations, a queue's diagnosis, health
/// and notifications all render these values. Names of queues are qualified.
public sealed interface Obstacle {
  /// The values of `waiting_for`, which shows that of an execution's first obstacle.
  enum Kind {
    PREDECESSORS,
    JOB_PAUSED,
    /// Its queue or concurrency key.
    QUEUE,
    DELIVERIES_PAUSED,
    EARLIER_EXECUTION,
    UNIQUE_KEY,
    /// A limit of the node, the namespace or the receiver.
    CAPACITY,
    WORKER;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A bound on the rate or the concurrency of starts, which other work has used up.
  sealed interface Limit extends Obstacle {}

  /// @param names those that haven't ended
  record Predecessors(List<String> names) implements Obstacle {
    public Predecessors {
      names = List.copyOf(names);
    }
  }

  /// @param isParent whether the paused job is an ancestor
  record JobPaused(boolean isParent) implements Obstacle {}

  /// Another execution of the job must end first.
  record EarlierExecution() implements Obstacle {}

  /// It is a child that takes the outcome of the job that held its unique key.
  record UniqueKey(JobId holder) implements Obstacle {}

  record DeliveriesPaused(DeliveryState.Paused pause) implements Obstacle {}

  /// A disk is nearly full.
  record DiskFull(Instant since) implements Obstacle {}

  record QueuePaused(Queue queue) implements Obstacle {}

  /// A receiver or handler has reported a rate limit.
  record Throttled(Queue queue, Instant until) implements Limit {}

  record ConcurrencyReached(Queue queue) implements Limit {}

  record RateReached(Queue queue, Queue.Rate rate) implements Limit {}

  /// @param field `concurrency` or `call_rate`
  record QuotaReached(NamespaceName namespace, String field) implements Limit {}

  /// Other executions hold its concurrency key, or the key waits for its turn or its rate limit.
  ///
  /// @param key null for the turn that the jobs without a key share in a fair queue
  record Key(@Nullable String key) implements Obstacle {}

  /// A worker must poll for the ticket's handler.
  record Worker(QueueTicket ticket) implements Obstacle {}

  /// Its turn in a queue whose limits may delay it, even if none is reached at the moment.
  record Turn(Queue queue) implements Obstacle {}

  /// The dispatcher hasn't started its call, because of a limit that only the leader knows.
  ///
  /// @param hasQuota whether its namespace limits calls
  record Capacity(boolean hasQuota) implements Limit {}

  default Kind kind() {
    return switch (this) {
      case Predecessors _ -> Kind.PREDECESSORS;
      case JobPaused _ -> Kind.JOB_PAUSED;
      case EarlierExecution _ -> Kind.EARLIER_EXECUTION;
      case DeliveriesPaused _ -> Kind.DELIVERIES_PAUSED;
      case UniqueKey _ -> Kind.UNIQUE_KEY;
      case DiskFull _, QuotaReached _, Capacity _ -> Kind.CAPACITY;
      case QueuePaused _, Throttled _, ConcurrencyReached _, RateReached _, Key _, Turn _ ->
          Kind.QUEUE;
      case Worker _ -> Kind.WORKER;
    };
  }
}
