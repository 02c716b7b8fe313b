package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.QuotaWait;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [QueueStore] that records whose turn it is: among the keys of a queue, and among
/// the queues of a namespace. Valid only inside [JobStore#write].
public interface TurnStore {
  /// What a queue needs besides its settings to order its executions.
  ///
  /// @param lastTurn the highest [QueueTicket#turn] so far
  /// @param limitedKeys the number of its [KeyLimit]s
  /// @param reordered how far a change of the settings has been applied; null if it is complete
  /// @param resumedKey the key up to which a resume has ended the holds; null if it is complete
  record QueueState(
      long lastTurn, int limitedKeys, @Nullable Position reordered, @Nullable String resumedKey) {
    /// The state that isn't stored.
    public static final QueueState NONE = new QueueState(0, 0, null, null);

    public QueueState withLastTurn(long turn) {
      return new QueueState(turn, limitedKeys, reordered, resumedKey);
    }

    public QueueState plusLimitedKeys(int count) {
      return new QueueState(lastTurn, limitedKeys + count, reordered, resumedKey);
    }

    public QueueState withReordered(@Nullable Position position) {
      return new QueueState(lastTurn, limitedKeys, position, resumedKey);
    }

    public QueueState withResumedKey(@Nullable String key) {
      return new QueueState(lastTurn, limitedKeys, reordered, key);
    }
  }

  /// A position in [QueueTicket#ORDER] among the tickets at one stage.
  record Position(Stage stage, int level, long rank, long job, Instant due) {
    public static Position before(Stage stage) {
      return new Position(stage, Integer.MIN_VALUE, 0, 0, Instant.EPOCH);
    }

    public static Position of(QueueTicket ticket) {
      return new Position(
          ticket.stage(), ticket.level(), ticket.rank(), ticket.job(), ticket.due());
    }
  }

  /// The state of one key's rate limit. It exists only until the key has its whole burst again.
  ///
  /// @param rate identifies the rate for which `nextMicros` is valid
  /// @param nextMicros see [LeaseLimits.Pace]
  /// @param heldUntil the end of the delay that a receiver or handler has requested, or the epoch
  /// @param checkAt when the key may start an execution again, or else when this record expires
  record KeyLimit(
      String queue, String key, int rate, long nextMicros, Instant heldUntil, Instant checkAt) {
    /// The identity in a fair queue without `key_rate`, where the record is only a hold.
    public static final int NO_RATE = 0;

    /// Returns the stored identity of a rate.
    public static int identify(Queue.@Nullable Rate rate) {
      return rate == null
          ? NO_RATE
          : List.of((long) rate.starts(), rate.period().toMillis(), (long) rate.burst())
              .toString()
              .hashCode();
    }

    /// Returns the key's state under the queue's current rate. A new rate starts afresh.
    public LeaseLimits.Pace pace(Queue.Rate current) {
      return new LeaseLimits.Pace(current, rate == identify(current) ? nextMicros : 0);
    }

    /// Returns when the key may next start an execution.
    public Instant opensAt(Queue.Rate current) {
      Instant opens = pace(current).opensAt();
      return opens.isAfter(heldUntil) ? opens : heldUntil;
    }
  }

  QueueState state(String queue);

  void put(String queue, QueueState state);

  @Nullable KeyLimit keyLimit(String queue, String key);

  /// Returns the first key limits of a queue, ordered by [KeyLimit#checkAt] and then by key.
  List<KeyLimit> keyLimits(String queue, int limit);

  /// Returns the first key limits of a namespace other than the default one, by queue and key.
  List<KeyLimit> keyLimits(NamespaceName namespace, int limit);

  /// Returns up to `limit` key limits of a queue that are held after `now`, ordered by key and
  /// beginning after the key `after`.
  List<KeyLimit> heldKeys(String queue, String after, Instant now, int limit);

  /// Inserts or replaces a key limit, which counts toward the history of its namespace. Returns
  /// whether it is new.
  boolean put(KeyLimit limit);

  void remove(KeyLimit limit);

  /// Returns the queues that wait for the quota of a namespace, in order.
  List<QuotaWait> line(NamespaceName namespace);

  void put(QuotaWait wait);

  void remove(QuotaWait wait);
}
