package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;

/// Starts a job's redeliveries and backfills, a few at a time.
///
/// A job may have thousands of them, and the dispatcher keeps due entries in memory. So only one
/// starts, unless they may overlap, and the others are parked. Every transition that ends such an
/// execution or resumes the job calls [#fill]. None starts while the job is paused.
final class RedeliveryPacing {
  /// The maximum number of open redeliveries and backfills per job. It is limited because
  /// cancelling the job ends all of them in one transaction.
  static final int MAX_OPEN = RedeliveryService.Backfill.MOST;

  /// How many of a job's redeliveries and backfills run concurrently if overlap is allowed.
  private static final int MAX_CONCURRENT = 100;

  private RedeliveryPacing() {}

  /// Returns how many more redeliveries and backfills a job may open.
  static int room(Job job, ReadContext context) {
    return MAX_OPEN - context.store().countRedeliveries(job.number(), MAX_OPEN);
  }

  /// Starts the next waiting execution if the one that ended was a redelivery or backfill.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    boolean redeliveryOrBackfill =
        event.concluded() && event.cause().origin().isRedeliveryOrBackfill();
    Job job = redeliveryOrBackfill ? context.writer().job(event.job()) : null;
    if (job != null) {
      fill(job, context);
    }
  }

  /// Starts waiting executions up to the concurrency limit.
  static void fill(Job job, ApplyContext context) {
    if (job.status() == JobStatus.PAUSED) {
      return;
    }
    int started = context.writer().redeliveries().started(job.number()).size();
    SlotEntry next = context.writer().redeliveries().waiting(job.number());
    while (next != null && started < concurrency(job, next)) {
      context.executions().start(job, next);
      started++;
      next = context.writer().redeliveries().waiting(job.number());
    }
  }

  private static int concurrency(Job job, SlotEntry entry) {
    Overlap wanted = entry.cause().overlap();
    Overlap overlap = wanted == null ? job.spec().policies().overlap() : wanted;
    return overlap == Overlap.ALLOW ? MAX_CONCURRENT : 1;
  }
}
