package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores queue settings and the tickets of waiting executions.
public interface QueueStore {

  /// The settings, pacing and holds of queues, valid only inside [JobStore#write].
  interface Settings {
    /// Returns the settings of a queue, or null if it has none.
    @Nullable Queue queue(String name);

    /// Inserts or replaces the settings of a queue.
    void put(Queue queue);

    /// Removes the settings of a queue, and returns false if it had none.
    boolean remove(String name);

    /// Returns the number of queues that have settings.
    int count();

    /// Returns when the queue's rate limit next allows a start, in microseconds since the epoch; 0
    /// if it is unrestricted.
    long nextStart(String name);

    /// Sets the next allowed start of a queue that has settings.
    void nextStart(String name, long micros);

    /// Returns the end of the queue's hold, or null if the queue isn't held. A hold blocks all of
    /// the queue's calls. Even a queue without settings can be held.
    @Nullable Instant heldUntil(String name);

    /// Replaces the hold on a queue, or removes it if `until` is null.
    void hold(String name, @Nullable Instant until);

    /// Removes the holds that ended before `now`.
    void forgetHolds(Instant now);
  }

  /// The tickets, valid only inside [JobStore#write].
  interface Writer {
    @Nullable QueueTicket ticket(long job, Instant due);

    /// Inserts or replaces the ticket of an execution.
    void put(QueueTicket ticket);

    void remove(QueueTicket ticket);

    /// Returns the queue's first tickets at a stage, in [QueueTicket#ORDER].
    List<QueueTicket> first(String queue, Stage stage, int limit);

    /// Returns the key's first tickets at a stage, in [QueueTicket#KEY_ORDER].
    List<QueueTicket> first(String queue, String key, Stage stage, int limit);

    /// Returns the first ticket of each [QueueTicket#handler] that waits for a job's key or for its
    /// turn, ordered by handler.
    List<QueueTicket> firstOfEachHandler(String queue, String key, int limit);

    /// Returns the queue's next tickets at the stage of `position`.
    List<QueueTicket> after(String queue, TurnStore.Position position, int limit);

    /// Returns the key's last ticket at a stage, or null.
    @Nullable QueueTicket last(String queue, String key, Stage stage);

    /// Returns the first key after `key` that has a ticket in the queue, or null.
    @Nullable String keyAfter(String queue, String key);

    /// Counts the queue's tickets at a stage, up to `limit`.
    int count(String queue, Stage stage, int limit);

    /// Counts the key's tickets at any of the stages, up to `limit`.
    int count(String queue, String key, List<Stage> stages, int limit);

    Settings settings();

    TurnStore turns();
  }

  /// Read operations. Thread-safe.
  interface Reader {
    @Nullable Queue queue(String name);

    /// Returns the queues after `after` that have settings or jobs, ordered by name.
    List<Queue> queues(String after, int limit);

    /// Returns the ticket of an execution and the state of the queue in `placement`.
    Standing standing(QueuePlacement placement, long job, Instant due);

    /// Returns the queue's first ticket at a stage, or null.
    @Nullable QueueTicket first(String queue, Stage stage);

    /// Returns the key's first ticket at a stage, or null.
    default @Nullable QueueTicket first(String queue, String key, Stage stage) {
      List<QueueTicket> first = first(queue, key, stage, 1);
      return first.isEmpty() ? null : first.getFirst();
    }

    /// Returns the key's first `limit` tickets at a stage.
    List<QueueTicket> first(String queue, String key, Stage stage, int limit);

    Load load(String queue);

    QueueDemand demand(String queue);

    LargestKeys largestKeys(String queue);

    /// Returns whether at least `count` executions in a queue are admitted.
    boolean hasAdmitted(String queue, int count);

    /// Returns the queues that have executions waiting for the queue's limits or for a worker, or
    /// that have a [TurnStore.QueueState].
    List<String> waiting();

    /// Returns the queues to monitor: first those with executions that are leased or waiting (also
    /// for a key), then those with sleepers, then the others that have settings. Each group is
    /// ordered by name, except that namespaces take turns in the first. The unnamed queue
    /// represents jobs without a queue.
    List<Queue> monitored(int limit);
  }

  /// The state of an execution and its queue.
  ///
  /// @param ticket null if the execution isn't queued
  /// @param crowded whether more executions are admitted than allowed, because the limit was
  ///   lowered
  /// @param heldUntil the end of the queue's hold; null if there is none
  /// @param keyLimit the state of the rate limit of the execution's key, or null
  record Standing(
      Queue queue,
      @Nullable QueueTicket ticket,
      boolean crowded,
      @Nullable Instant heldUntil,
      TurnStore.@Nullable KeyLimit keyLimit) {
    /// Returns whether the execution's key is held at `now`.
    public boolean isKeyHeld(Instant now) {
      return keyLimit != null && now.isBefore(keyLimit.heldUntil());
    }

    /// Returns whether the queue is held at `now`.
    public boolean isHeld(Instant now) {
      return heldUntil != null && now.isBefore(heldUntil);
    }
  }

  /// The load of a queue. Each count is capped at [#MOST].
  ///
  /// @param waiting the due executions that are waiting for the queue, their key or a worker
  /// @param inFlight the admitted attempts, which are in flight, about to start or leased
  /// @param oldest the earliest time at which one of the next [#NEXT] executions began to wait;
  ///   null if none is waiting. If priorities differ, an execution further back in the queue may
  ///   have waited slightly longer.
  /// @param heldUntil as in [Standing]
  /// @param sleeping the suspended executions
  record Load(
      int waiting,
      int inFlight,
      @Nullable Instant oldest,
      @Nullable Instant heldUntil,
      int sleeping) {
    /// Creates the load of a queue that isn't held and has no sleepers.
    public Load(int waiting, int inFlight, @Nullable Instant oldest) {
      this(waiting, inFlight, oldest, null, 0);
    }

    public Load withoutHold() {
      return new Load(waiting, inFlight, oldest, null, sleeping);
    }

    /// The cap for each count.
    public static final int MOST = 100_000;

    /// The number of executions that are examined to determine `oldest`. One is not enough, because
    /// the next execution to start may be a retry that has only just rejoined the queue.
    public static final int NEXT = 50;
  }
}
