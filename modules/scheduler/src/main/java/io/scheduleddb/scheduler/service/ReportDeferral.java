package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.StandbyPolls;
import io.scheduleddb.scheduler.policy.DeferralRules;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Decides whether reports may wait for another command's log entry. Thread-safe.
///
/// Only completions may. A worker that waits for the response before its next poll would be idle
/// meanwhile, so it must be polling, or say that it doesn't wait. The SDKs say so, because they
/// send the report and the next poll together, and the report usually arrives first.
public final class ReportDeferral {
  /// More completions than these are worth a log entry of their own.
  private static final int MAX_REPORTS = 16;

  /// A worker may send one request of outcomes at a time, so a deferred one also delays the next.
  /// Nothing is therefore deferred for this long after an outcome that others may be waiting for.
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final StandbyPolls polls;
  private final InstantSource clock;
  private volatile Instant awaitedAt = Instant.EPOCH;

  public ReportDeferral(JobStore.Reader reader, StandbyPolls polls, InstantSource clock) {
    this.reader = reader;
    this.polls = polls;
    this.clock = clock;
  }

  /// Returns whether a command with these reports may be deferred.
  public boolean allows(List<LeaseCommand.Report> reports, boolean isDeferrable) {
    if (reports.isEmpty() || reports.size() > MAX_REPORTS) {
      return false;
    }
    for (LeaseCommand.Report report : reports) {
      if (report.action() instanceof LeaseReport.Suspend) {
        awaitedAt = clock.instant();
      }
      if (!(report.action() instanceof LeaseReport.Complete
          && allows(report.lease(), isDeferrable))) {
        return false;
      }
    }
    return Duration.between(awaitedAt, clock.instant()).abs().compareTo(PAUSE) > 0;
  }

  private boolean allows(LeaseId id, boolean isDeferrable) {
    StoredLease lease = reader.leases().lease(id.job(), id.due());
    if (lease == null || lease.phase() != StoredLease.Phase.OPEN || !lease.id().equals(id)) {
      return false;
    }
    String worker = lease.holder().worker();
    if (worker == null || !(isDeferrable || polls.isPolling(lease.holder().queue(), worker))) {
      return false;
    }
    Job job = reader.job(id.job());
    if (job != null && DeferralRules.blocksNothing(job, reader)) {
      return true;
    }
    awaitedAt = clock.instant();
    return false;
  }
}
