package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.scheduler.leader.BudgetPlanner;
import io.scheduleddb.scheduler.policy.Cancellation;
import io.scheduleddb.scheduler.policy.Reservations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds due entries while the write budget has no room for their outcomes. A held entry is not
/// evaluated, so nothing is recorded for it and a recurring job doesn't advance. It waits like an
/// entry at the quota of a namespace, in a scope that no namespace has.
final class StorageGate {
  private static final String PREFERRED = NamespaceLimiter.PREFIX + "(held, preferred)";
  private static final String OTHERS = NamespaceLimiter.PREFIX + "(held)";
  private static final String FAILING = NamespaceLimiter.PREFIX + "(held, failing)";
  static final List<String> SCOPES = List.of(PREFERRED, OTHERS, FAILING);

  /// How many held entries of each scope a step releases at most.
  private static final int MAX_RELEASED = 128;

  private final BudgetPlanner planner;
  private final Reservations reservations;
  private final CallLimiter callLimiter;
  private final DispatchEntries entries;
  private final SpilledEntries spilled;

  StorageGate(
      BudgetPlanner planner,
      Reservations reservations,
      CallLimiter callLimiter,
      DispatchEntries entries,
      SpilledEntries spilled) {
    this.planner = planner;
    this.reservations = reservations;
    this.callLimiter = callLimiter;
    this.entries = entries;
    this.spilled = spilled;
  }

  /// Makes an entry wait if there is no room for it, and returns whether it did.
  boolean holds(SlotEntry entry, Job job) {
    WriteBudget budget = planner.left();
    boolean yields = budget.allowsStart(false) && planner.rests(job);
    if ((budget.allowsStart(false) && !yields)
        || Cancellation.of(job, entry, reservations.notes()) != null) {
      return false;
    }
    boolean isPreferred = reservations.isPreferred(job, entry);
    if (isPreferred && budget.allowsStart(true)) {
      return false;
    }
    String scope = isPreferred ? PREFERRED : yields ? FAILING : OTHERS;
    if (spilled.keeps(entry, scope, job.id().namespace())) {
      entries.awaitPermit(entry, scope);
    }
    if (yields) {
      entries.offerPermit(OTHERS);
    }
    return true;
  }

  /// Charges the budget for an entry whose call has started, or that is being queued or ended.
  void charge(Job job) {
    if (planner.left().isLimited()) {
      // A worker's result is reserved with its lease.
      planner.spend(
          job.spec().target() instanceof Target.Http
              ? reservations.of(job)
              : Reservations.ATTEMPT_BYTES);
    }
  }

  /// Lets held entries be evaluated again. Returns whether more may follow in the next step.
  boolean release() {
    WriteBudget budget = planner.left();
    boolean hasMore =
        release(PREFERRED, budget.isLimited() ? budget.resumeBytes() : Long.MAX_VALUE);
    long startBytes = budget.isLimited() ? budget.startBytes() : Long.MAX_VALUE;
    // During a hold, most of these return at once, so they are no reason for another step.
    hasMore |= release(FAILING, startBytes) && !budget.isHeld();
    return release(OTHERS, startBytes) || hasMore;
  }

  private boolean release(String scope, long bytes) {
    long starts = Math.min(MAX_RELEASED, Math.ceilDiv(bytes, Reservations.ATTEMPT_BYTES));
    for (int i = 0; i < starts && callLimiter.waiting(scope) > 0; i++) {
      entries.offerPermit(scope);
    }
    return starts > 0 && callLimiter.waiting(scope) > 0;
  }

  static boolean isHold(@Nullable String scope) {
    return scope != null && SCOPES.contains(scope);
  }
}
