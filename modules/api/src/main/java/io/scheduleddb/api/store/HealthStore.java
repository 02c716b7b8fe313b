package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that finds work that may be overdue, and stores which of it was
/// reported.
public interface HealthStore {

  /// Returns the qualified name of a job's queue, whose local part is empty if it has none.
  static String queueOf(Job job) {
    return Objects.requireNonNullElse(
        job.spec().placement().queue(), job.id().namespace().qualify(""));
  }

  /// Returns the queue and the handler of a ticket as one name.
  static String handlerOf(QueueTicket ticket) {
    return ticket.placement().name() + " " + ticket.handler();
  }

  /// The queries that both the state machine and the leader use.
  interface View {
    /// Returns the incidents of a job, ordered by address.
    List<Incident> incidents(JobId job);

    /// Returns any `limit` incidents whose pending notifications are in a range of one recipient.
    List<Incident> queuedIncidents(Notification.Place first, Notification.Place last, int limit);

    /// Returns until when a queue's executions that exceeded an inherited `limit` have been
    /// reported, or null.
    @Nullable Instant reportedUntil(String queue, Duration limit);
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends View {
    void put(Incident incident);

    void remove(Incident incident);

    /// Returns the first incidents that a notification job delivers, ordered by job.
    List<Incident> carriedBy(long carrier, int limit);

    /// Counts the incidents of a namespace that are over, up to `limit`.
    int countOver(NamespaceName namespace, int limit);

    void reportedUntil(String queue, Duration limit, Instant until);

    /// Forgets the values of [#reportedUntil] that are earlier than `before`.
    void forgetReports(Instant before);
  }

  /// Read operations. Thread-safe.
  interface Reader extends View {
    /// Returns the IDs after `after` that have incidents, in order.
    List<JobId> jobsWithIncidents(String after, int limit);

    /// Returns the numbers after `after` of the jobs for which [JobHealth#needsAttention] holds.
    List<Long> needingAttention(long after, int limit);

    /// Counts those jobs by reason, in time proportional to their number.
    Map<JobHealth.Reason, Long> countNeedingAttention();

    /// Returns the first ticket that waits for a key, and not for a loan of it, or null.
    @Nullable QueueTicket firstWaiter(String queue, String key);

    /// Returns the next executions of a section that may be overdue, with a bounded amount of work.
    ///
    /// @param after null to begin
    Page candidates(Section section, @Nullable SlotEntry after, Selection selection);

    /// Returns the next dependent jobs that aren't paused and have an open run, with a bounded
    /// amount of work: the recurring ones that are unblocked, and the waiting one-time ones whose
    /// own `overdue_after` may end by `horizon` and hasn't been reported.
    Dependents dependents(long after, Instant horizon, int limit);
  }

  /// A range of the entries of due executions. No section has executions that aren't due, so their
  /// number doesn't matter.
  enum Section {
    /// The entries without a start time.
    UNTIMED,
    /// The retries that start later.
    BACKOFF,
    /// The entries that start later because a worker has released them.
    RELEASED,
    /// The entries whose start time has come.
    STARTED;

    /// Returns the exclusive lower bound of the [SlotEntry#at] of its entries.
    public Instant startsAfter(Instant now) {
      return switch (this) {
        case UNTIMED -> JobSpec.LAST_START;
        case BACKOFF, RELEASED -> now;
        case STARTED -> Instant.EPOCH;
      };
    }

    /// Returns the inclusive upper bound, which leaves out the entries that a pause holds.
    public Instant startsUntil(Instant now) {
      return switch (this) {
        case UNTIMED -> ExecutionState.Untimed.LEASED.encoded();
        case BACKOFF, RELEASED -> JobSpec.LAST_START;
        case STARTED -> now;
      };
    }
  }

  /// Which executions of a queue's one-time jobs without their own `overdue_after` are selected.
  enum Scope {
    NONE,
    /// Like [#SUSPECTS], but the store may leave out the jobs without an `on_failure` of their own.
    SUSPECTS_WITH_RULE,
    /// Those that were due an hour before the horizon, and may be stuck: the retries, the
    /// executions that are ready for a handler that isn't excused, and the [idle
    /// holders][QueueTicket.Stage#IDLE_HOLDERS] and [first waiter][Reader#firstWaiter] of a key
    /// that has both.
    SUSPECTS
  }

  /// Selects the executions of recurring jobs, and those of one-time jobs as follows.
  ///
  /// @param horizon leaves out an execution whose job's own `overdue_after` ends later, or that has
  ///   been reported
  /// @param scopes limits the other executions of these queues, as in [#queueOf]
  /// @param excusedHandlers those that don't lack a worker, as in [#handlerOf]
  /// @param slotMillis the length of a slot
  record Selection(
      Instant now,
      Instant horizon,
      Map<String, Scope> scopes,
      Set<String> excusedHandlers,
      long slotMillis,
      int limit) {}

  /// @param next the number after which the list continues, or null at its end
  record Dependents(List<Long> jobs, @Nullable Long next) {}

  /// @param next the position after which the section continues, or null at its end
  record Page(List<SlotEntry> entries, @Nullable SlotEntry next) {}
}
