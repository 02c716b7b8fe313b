package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.policy.Cancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Opens leases, and asks their holders to stop.
///
/// Invariant: an execution is `LEASED` exactly if its [StoredLease] is open, or it is suspended.
public final class Leases {
  private Leases() {}

  /// Returns a new lease for an entry's attempt, with the checkpoint of the previous lease.
  public static StoredLease create(
      Job job,
      SlotEntry entry,
      long fence,
      StoredLease.Holder holder,
      StoredLease.Timing timing,
      ApplyContext context) {
    StoredLease previous = context.writer().leases().lease(entry.job(), entry.due());
    if (previous != null && previous.isSuspended()) {
      context.counts().resumed(job);
    }
    StoredLease.Progress progress =
        new StoredLease.Progress(
            null, null, previous == null ? null : previous.progress().checkpoint());
    StoredLease lease =
        new StoredLease(
            entry.job(), entry.due(), entry.attempt(), fence, holder, timing, progress, Phase.OPEN);
    Cancellation cancellation = Cancellation.of(job, entry, context.notes());
    return cancellation == null ? lease : lease.cancelling(cancellation.reason());
  }

  /// Stores the lease of an execution that has just become `LEASED`.
  public static void begin(
      Job job, StoredLease lease, @Nullable QueueTicket ticket, ApplyContext context) {
    context.writer().leases().put(lease);
    context.events().expiresAt(lease.timing().expiresAt());
    if (ticket != null && ticket.placement().jobKey() == null) {
      if (lease.isOfWorker() && ticket.since().isBefore(ticket.asked()) && keepPlaces(context)) {
        // The lease knows only how long its own attempt has waited.
        context.putTicket(withoutKey(lease, ticket.since()));
      } else {
        context.writer().queues().remove(ticket);
      }
    } else if (ticket != null) {
      context.putTicket(ticket.with(null).at(Stage.LEASED));
    }
    if (ticket != null && !ticket.placement().name().equals(lease.holder().queue())) {
      context.free(ticket.placement()); // The job was moved to another queue during its call.
    }
    if (ticket != null
        && ticket.stage() == Stage.ADMITTED
        && context.queues().settings(ticket.placement().name()).reorders()
        && context.has(LogFeature.INDEPENDENT_KEYS)) {
      context.free(ticket.placement()); // A callback no longer counts among the admitted calls.
    }
    ExecutionTransitions.markInProgress(job, context);
  }

  /// Opens the lease of a callback whose receiver has responded with 202. The entry has been
  /// removed.
  public static void accepted(
      Job job, SlotEntry entry, Attempt call, LeaseTerms terms, ApplyContext context) {
    StoredLease.Holder holder =
        StoredLease.Holder.receiver(call.node(), job.spec().placement().name(), false);
    Duration lateness = call.lateness().truncatedTo(ChronoUnit.MILLIS);
    StoredLease.Timing timing =
        StoredLease.Timing.starting(context.now(), terms, lateness, call.waited());
    context.executions().restore(job, entry, entry.attempt(), LEASED);
    begin(
        job,
        create(job, entry, call.fence(), holder, timing, context),
        context.ticket(entry),
        context);
  }

  /// Opens the lease of a callback whose report has overtaken the record of its call.
  public static StoredLease openEarly(Job job, SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    String node = grant == null || grant.owners().isEmpty() ? "" : grant.owners().getFirst();
    StoredLease.Holder holder =
        StoredLease.Holder.receiver(node, job.spec().placement().name(), true);
    LeaseTerms terms = EarlyLeaseTerms.of(job, entry, context);
    StoredLease.Timing timing =
        StoredLease.Timing.starting(context.now(), terms, Duration.ZERO, Duration.ZERO);
    StoredLease lease = create(job, entry, context.position().index(), holder, timing, context);
    context.executions().move(job, entry, LEASED);
    begin(job, lease, context.ticket(entry), context);
    return lease;
  }

  /// Returns the lease with this ID if it is open, and otherwise null.
  public static @Nullable StoredLease open(LeaseId id, ApplyContext context) {
    StoredLease lease = context.writer().leases().lease(id.job(), id.due());
    return lease != null && lease.phase().isOpen() && lease.id().equals(id) ? lease : null;
  }

  /// Asks the holder of an entry's lease, if it has one, to stop because of a cancel. The execution
  /// stays open until the holder reports or the lease expires.
  public static void cancel(SlotEntry entry, @Nullable String reason, ApplyContext context) {
    StoredLease lease = leaseOf(entry, context);
    if (lease != null && lease.phase() != Phase.CANCELLING) {
      context.writer().leases().put(lease.cancelling(reason));
    }
  }

  /// Like [#cancel], because a later execution replaces the entry's.
  public static void replace(SlotEntry entry, ApplyContext context) {
    StoredLease lease = leaseOf(entry, context);
    if (lease != null && lease.phase() == Phase.OPEN) {
      context.writer().leases().put(lease.in(Phase.REPLACING));
    }
  }

  private static @Nullable StoredLease leaseOf(SlotEntry entry, ApplyContext context) {
    return entry.state() == LEASED
        ? context.writer().leases().lease(entry.job(), entry.due())
        : null;
  }

  /// Frees the share of its queue's concurrency that a lease has held.
  public static void free(StoredLease lease, ApplyContext context) {
    if (!lease.holder().queue().isEmpty()) {
      context.free(new QueuePlacement(lease.holder().queue(), QueuePlacement.USUAL_PRIORITY, null));
    }
  }

  /// Returns the ticket of a leased execution. Without a key, it usually has none, so it is
  /// rebuilt.
  public static QueueTicket ticket(StoredLease lease, SlotEntry entry, ApplyContext context) {
    Instant since =
        Objects.requireNonNullElse(
            StepRecords.stateOf(context.notes(), entry).queuedAt,
            lease.timing().leasedAt().minus(lease.timing().waited()));
    return Objects.requireNonNullElse(context.ticket(entry), withoutKey(lease, since));
  }

  private static QueueTicket withoutKey(StoredLease lease, Instant since) {
    QueuePlacement placement =
        new QueuePlacement(lease.holder().queue(), QueuePlacement.USUAL_PRIORITY, null);
    return new QueueTicket(lease.job(), lease.due(), placement, since, since, Stage.LEASED, false);
  }

  /// Returns whether an execution keeps its position through any number of releases and rate
  /// limits.
  public static boolean keepPlaces(ApplyContext context) {
    return context.has(LogFeature.RESUMABLE_RULES);
  }

  public static @Nullable String stopReason(StoredLease lease) {
    return lease.phase() == Phase.REPLACING
        ? "replaced by a later execution"
        : lease.cancelReason();
  }
}
