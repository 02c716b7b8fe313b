package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import org.jspecify.annotations.Nullable;

/// Keeps the error that ends a worker's process, which it sends as a heartbeat with a stack trace.
///
/// The worker can't know which job has caused the error. Failing its attempts would bypass
/// [CrashIsolation], and an ordinary heartbeat would make the expiry look like a slow handler, or
/// cost a held lease an attempt. So the lease stays unchanged, and its expiry gets the error.
final class CrashReports {
  private CrashReports() {}

  static boolean isCrash(LeaseCommand.Report report, ApplyContext context) {
    return report.action() instanceof LeaseReport.Heartbeat
        && report.output().stackTrace() != null
        && context.has(LogFeature.CRASH_REPORTS);
  }

  static ReportResult store(AttemptOutput output, StoredLease lease, ApplyContext context) {
    // The expiry of a held lease records no attempt, and the next lease gets the same number.
    if (!lease.mayBeHeld()) {
      AttemptOutputs.store(lease, output, AttemptOutput.MAX_TEXT_BYTES, context);
    }
    return new ReportResult.Extended(lease.timing().expiresAt(), lease.phase().stop());
  }

  /// Returns the stack trace of the crash that an open lease has reported, or null.
  static @Nullable String stackTrace(StoredLease lease, ApplyContext context) {
    return context.has(LogFeature.CRASH_REPORTS)
        ? context.notes().note(lease.job(), lease.due(), ExecutionNote.stackTrace(lease.attempt()))
        : null;
  }

  /// Returns the error message of an expired lease.
  static String expiryMessage(
      StoredLease lease, @Nullable String stackTrace, ApplyContext context) {
    if (stackTrace != null) {
      String error = stackTrace.lines().findFirst().orElse("");
      return Utf8Text.head("the process crashed: " + error, LeaseReport.MAX_EXCERPT_BYTES);
    }
    StoredLease.Timing timing = lease.timing();
    if (!timing.workDeadline().isAfter(timing.expiresAt())) {
      return "not finished within work_timeout " + timing.terms().workTimeout();
    }
    String silence = "no heartbeat within heartbeat_timeout " + timing.terms().heartbeatTimeout();
    return lease.isOfWorker() && context.has(LogFeature.CRASH_REPORTS)
        ? silence + "; the worker probably crashed, so check its log"
        : silence;
  }
}
