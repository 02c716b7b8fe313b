package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JitterOffset;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.policy.RetryBudget;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps an execution that crashes its worker from using up the attempts of its neighbors.
///
/// A crash expires all leases of a worker, and nothing shows which one caused it. Most crashes have
/// other causes, so the first retries run together. An execution is *isolated* after its second
/// crash in a row, or if another could end it. It then shares no worker with any execution that
/// follows a crash. Other executions may join it, because they get this protection in turn.
///
/// An instance serves one poll. It returns a retry that the worker can't take to its backoff, so
/// that the retry blocks nothing in the queue.
final class CrashIsolation {

  /// Bounds the work of one poll. Further open retries of a namespace aren't considered.
  private static final int MAX_LEASES_READ = 2_000;

  /// A retry is offered again after about this fraction of its wait, so a long wait stays cheap.
  private static final int DELAY_DIVISOR = 10;

  private static final long MIN_DELAY_MILLIS = 1_000;
  private static final long MAX_DELAY_MILLIS = 60_000;

  /// What an execution needs, or the most that any execution of a worker does.
  private enum Suspicion {
    NONE,
    CRASHED,
    ISOLATED
  }

  private final LeaseRequest request;
  private final ApplyContext context;

  /// Null until the worker's leases have been read.
  private @Nullable Suspicion held;

  CrashIsolation(LeaseRequest request, ApplyContext context) {
    this.request = request;
    this.context = context;
  }

  /// Records how a lease has ended, and returns its verdict with any explanation.
  static Verdict leaseEnded(
      Job job,
      SlotEntry entry,
      StoredLease lease,
      boolean hasExpired,
      Verdict verdict,
      ApplyContext context) {
    if (!hasExpired || !mayHaveCrashed(lease) || !context.has(LogFeature.CRASH_ISOLATION)) {
      clear(lease, context);
      return verdict;
    }
    int attempt = RetryBudget.countedAttempt(context.notes(), entry);
    int crashes = 1 + Objects.requireNonNullElse(context.note(entry, ExecutionNote.CRASHES), 0);
    if (verdict instanceof Verdict.Retry(Instant at)) {
      Instant nextCrash = at.plus(Duration.between(lease.timing().leasedAt(), context.now()));
      RetryPolicy policy = job.spec().retry();
      boolean isLast =
          attempt + 1 >= policy.maxAttempts()
              || RetryRules.isTooLate(nextCrash, context.now(), policy, entry, context.writer());
      context.putNote(entry, ExecutionNote.CRASHES, crashes);
      context.putNote(entry, ExecutionNote.ISOLATED, crashes > 1 || isLast ? true : null);
      return verdict;
    }
    boolean wasIsolated = context.note(entry, ExecutionNote.ISOLATED) != null;
    clear(lease, context);
    return wasIsolated && verdict instanceof Verdict.Final(Outcome outcome, _)
        ? new Verdict.Final(
            outcome,
            "its lease expired "
                + crashes
                + " times in a row, also apart from other retries; check whether this job crashes or blocks its worker")
        : verdict;
  }

  /// Records that the worker has survived a lease.
  static void clear(StoredLease lease, ApplyContext context) {
    if (suspicion(lease.job(), lease.due(), lease.attempt(), context) != Suspicion.NONE) {
      context.putNote(lease.job(), lease.due(), ExecutionNote.CRASHES, null);
      context.putNote(lease.job(), lease.due(), ExecutionNote.ISOLATED, null);
    }
  }

  /// Returns false if the heartbeats of an expired lease show that only its handler was slow.
  private static boolean mayHaveCrashed(StoredLease lease) {
    StoredLease.Timing timing = lease.timing();
    return lease.isOfWorker()
        && (timing.heartbeatAt() == null || timing.workDeadline().isAfter(timing.expiresAt()));
  }

  private static Suspicion suspicion(long job, Instant due, int attempt, ApplyContext context) {
    if (attempt == 1 || context.notes().note(job, due, ExecutionNote.CRASHES) == null) {
      return Suspicion.NONE;
    }
    return context.notes().note(job, due, ExecutionNote.ISOLATED) == null
        ? Suspicion.CRASHED
        : Suspicion.ISOLATED;
  }

  /// Returns whether the worker may lease a queued execution, and otherwise postpones that.
  boolean admits(Job job, SlotEntry entry, QueueTicket ticket) {
    Suspicion own = suspicion(entry.job(), entry.due(), entry.attempt(), context);
    if (own == Suspicion.NONE) {
      return true;
    }
    held = held == null ? readHeld() : held;
    if (held == Suspicion.NONE || (held == Suspicion.CRASHED && own == Suspicion.CRASHED)) {
      held = own;
      return true;
    }
    context.putTicket(ticket.with(null));
    QueueTickets.suspendForRetry(entry, context);
    context.executions().move(job, entry, new Timed(context.now().plus(delay(job, entry))));
    return false;
  }

  /// Includes the worker's other queues. Workers without a name count as one.
  private Suspicion readHeld() {
    return context
        .writer()
        .leases()
        .retries(NamespaceName.of(request.queue()), MAX_LEASES_READ)
        .stream()
        .filter(lease -> Objects.equals(lease.holder().worker(), request.worker()))
        .map(lease -> suspicion(lease.job(), lease.due(), lease.attempt(), context))
        .max(Comparator.naturalOrder())
        .orElse(Suspicion.NONE);
  }

  /// Spreads the retries, so that one is offered soon after the worker can take it.
  private Duration delay(Job job, SlotEntry entry) {
    StoredLease last = context.writer().leases().lease(entry.job(), entry.due());
    long waited =
        last == null ? 0 : Duration.between(last.timing().expiresAt(), context.now()).toMillis();
    Duration mean =
        Duration.ofMillis(Math.clamp(waited / DELAY_DIVISOR, MIN_DELAY_MILLIS, MAX_DELAY_MILLIS));
    return Duration.ofMillis(mean.toMillis() / 2).plus(JitterOffset.of(job.id(), mean));
  }
}
