package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.QueuePlacement;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An execution's position in its queue and among the executions with the same concurrency key. The
/// ticket exists for as long as the execution has a slot entry.
///
/// @param job the job's number; together with `due`, it identifies the execution
/// @param placement the job's placement when the ticket was issued
/// @param since the planned start of the first attempt; executions with the same key run in this
///   order
/// @param asked the planned start of the current attempt
/// @param tried whether a former leader may have made a call that was never recorded
/// @param work null unless the execution is queued for a worker, or suspended
/// @param level takes precedence over all other ordering, lowest first. It is 0 unless the queue
///   has strict priorities, or the execution waits to borrow a key
/// @param turn in a fair queue, its position in the round, as a time in microseconds; otherwise 0.
///   While the execution waits to borrow a key, it identifies the lender
public record QueueTicket(
    long job,
    Instant due,
    QueuePlacement placement,
    Instant since,
    Instant asked,
    Stage stage,
    boolean tried,
    @Nullable Work work,
    int level,
    long turn) {
  /// The waiting time that is equivalent to one priority level.
  public static final Duration STEP = Duration.ofSeconds(10);

  /// The levels below this are those of the executions that wait to borrow a key.
  public static final int MIN_PRIORITY_LEVEL = -50;

  /// The order in which waiting executions start.
  public static final Comparator<QueueTicket> ORDER =
      Comparator.comparingInt(QueueTicket::level)
          .thenComparingLong(QueueTicket::rank)
          .thenComparingLong(QueueTicket::job)
          .thenComparing(QueueTicket::due);

  /// The order among the executions with the same key.
  public static final Comparator<QueueTicket> KEY_ORDER =
      Comparator.comparingInt(QueueTicket::level)
          .thenComparing(QueueTicket::since)
          .thenComparingLong(QueueTicket::job)
          .thenComparing(QueueTicket::due);

  /// What a worker must offer to take an execution.
  ///
  /// @param deadline when the execution exceeds `misfire_max_age` or its suspension ends; null for
  ///   never
  public record Work(String handler, @Nullable Instant deadline) {}

  /// Creates a ticket in the default order.
  public QueueTicket(
      long job,
      Instant due,
      QueuePlacement placement,
      Instant since,
      Instant asked,
      Stage stage,
      boolean tried,
      @Nullable Work work) {
    this(job, due, placement, since, asked, stage, tried, work, 0, 0);
  }

  /// Creates the ticket of an execution that doesn't wait for a worker.
  public QueueTicket(
      long job,
      Instant due,
      QueuePlacement placement,
      Instant since,
      Instant asked,
      Stage stage,
      boolean tried) {
    this(job, due, placement, since, asked, stage, tried, null);
  }

  /// An execution's progress through its queue.
  public enum Stage {
    /// Not queued yet, because it isn't due or the dispatcher hasn't reached it. Once it is due,
    /// later executions with the same key wait for it.
    AHEAD,
    /// Waiting for other executions with the same key.
    KEY,
    /// Holding its key and waiting for the queue's limits.
    QUEUE,
    /// Admitted: its attempt is in flight, or starts at the time of its slot entry.
    ADMITTED,
    /// Waiting for a retry. It keeps its key, so later executions can't overtake it.
    RETRY,
    /// Holding its key and waiting for a worker. The queue's limits apply when a worker asks.
    READY,
    /// Leased, and holding its key. Without a key, only a lease that follows another has a ticket.
    LEASED,
    /// Holding its key, and waiting for the key's next turn or for its rate limit.
    TURN,
    /// Suspended, or released with a delay, without its key. The ticket keeps only its age, and the
    /// deadline of a wait.
    SUSPENDED,
    /// Suspended and holding its key, which one of its descendants can borrow.
    LENDING,
    /// A descendant holds its key. It gets the key back before any other execution, and waits for
    /// that even if it has been woken.
    LENT;

    /// The stages of an execution that keeps its key through a suspension.
    public static final List<Stage> LENDERS = List.of(LENDING, LENT);

    /// The stages of an execution that keeps others from its key while it waits itself.
    public static final List<Stage> IDLE_HOLDERS = List.of(RETRY, LENDING, LENT);

    /// The stages that a suspended execution can have.
    public static final List<Stage> OF_SLEEPERS = List.of(SUSPENDED, LENDING, LENT, RETRY);

    /// The stages in which an execution is queued.
    public static final List<Stage> WAITING = List.of(READY, QUEUE, TURN, KEY);

    /// The stages in which an execution no longer waits for its key.
    public static final List<Stage> PROMOTED = List.of(READY, QUEUE);

    /// The stages for which [#hasKey] holds.
    public static final List<Stage> HOLDING_KEY =
        Stream.of(values()).filter(Stage::hasKey).toList();

    /// Returns whether the execution holds its key, which blocks others.
    public boolean hasKey() {
      return this != AHEAD && this != KEY && this != SUSPENDED && this != LENT;
    }
  }

  /// Returns the ticket of an entry that isn't queued yet.
  public static QueueTicket ahead(
      SlotEntry entry, QueuePlacement placement, Instant since, boolean tried) {
    return new QueueTicket(
        entry.job(), entry.due(), placement, since, entry.at(), Stage.AHEAD, tried);
  }

  /// Returns the sort key among waiting executions; the lowest starts first. Each priority level is
  /// worth [#STEP] of waiting, so low priorities can't starve.
  public long rank() {
    return turn == 0 ? since.toEpochMilli() - placement.priority() * STEP.toMillis() : turn;
  }

  /// Returns a copy with another position.
  public QueueTicket ordered(int level, long turn) {
    return new QueueTicket(job, due, placement, since, asked, stage, tried, work, level, turn);
  }

  /// Returns the ticket that has a stored level and rank. This one must be in the default order.
  public QueueTicket ranked(int level, long rank) {
    return ordered(level, rank == rank() ? 0 : rank);
  }

  /// Returns whether the execution waits only for its queue or for a worker.
  public boolean isPromoted() {
    return Stage.PROMOTED.contains(stage);
  }

  /// Returns whether the execution waits to borrow its key from an ancestor.
  public boolean awaitsLoan() {
    return level < MIN_PRIORITY_LEVEL;
  }

  /// Returns whether `other` has the same queue and key as this ticket, regardless of priority.
  public boolean isIn(QueuePlacement other) {
    return placement.name().equals(other.name())
        && Objects.equals(placement.jobKey(), other.jobKey());
  }

  /// Returns a copy with the given placement, for which [#isIn] holds.
  public QueueTicket in(QueuePlacement placement) {
    return new QueueTicket(job, due, placement, since, asked, stage, tried, work, level, turn);
  }

  /// Returns a copy at the given stage.
  public QueueTicket at(Stage stage) {
    return new QueueTicket(job, due, placement, since, asked, stage, tried, work, level, turn);
  }

  /// Returns when an execution that waits for a worker is missed, or null.
  public @Nullable Instant deadline() {
    return work == null ? null : work.deadline();
  }

  /// Returns the handler that a worker must offer, or an empty text for a call.
  public String handler() {
    return work == null ? "" : work.handler();
  }

  /// Returns a copy for the given work.
  public QueueTicket with(@Nullable Work work) {
    return new QueueTicket(job, due, placement, since, asked, stage, tried, work, level, turn);
  }

  /// Returns a copy that has received its key, and now waits for the queue or for a worker.
  public QueueTicket holdingKey() {
    return at(work == null ? Stage.QUEUE : Stage.READY);
  }

  /// Returns what the execution waited for, as recorded in the history.
  public String reason() {
    String key = placement.key();
    return stage == Stage.KEY || placement.queue() == null
        ? "concurrency_key \"" + key + "\""
        : (stage == Stage.READY ? "a worker of queue \"" : "queue \"") + placement.queue() + "\"";
  }

  /// Returns how long an attempt that starts at `at` had to wait.
  public Duration waited(Instant at) {
    return at.isBefore(asked) ? Duration.ZERO : Duration.between(asked, at);
  }
}
