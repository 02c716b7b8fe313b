package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;

/// Counts attempts and outcomes in the statistics and metrics.
public record ExecutionCounts(
    JobStore.Writer writer, LogEntry entry, Telemetry.Deliveries telemetry) {

  /// Prepares the metrics of a job's handler.
  public void expect(Job job) {
    HandlerKey handler = HandlerKey.of(job.spec());
    if (handler != null) {
      telemetry.handlerSeen(handler);
    }
  }

  public void attemptEnded(Job job, Attempt attempt) {
    HandlerKey handler = HandlerKey.of(job.spec());

    if (handler != null) {
      telemetry.handled(handler, attempt);
    }
    if (LogFeature.STATISTICS.isIn(entry.format())) {
      writer.statistics().count(job.number(), entry.time(), attempt);
    }
    if (handler != null && countsHandlers()) {
      writer.statistics().countForHandler(job.number(), handler, entry.time(), attempt);
    }
  }

  /// Counts a lease that has ended in a suspension.
  public void suspended(Job job, Attempt pass) {
    telemetry.leaseSuspended();
    HandlerKey handler = HandlerKey.of(job.spec());
    if (handler != null && LogFeature.PASSES.isIn(entry.format())) {
      attemptEnded(job, pass);
      telemetry.handlerSuspended(handler);
      writer.statistics().countSuspension(job.number(), handler, entry.time());
    }
  }

  /// Counts a lease that continues a suspended attempt.
  public void resumed(Job job) {
    HandlerKey handler = HandlerKey.of(job.spec());
    if (handler != null && LogFeature.PASSES.isIn(entry.format())) {
      telemetry.handlerResumed(handler);
      writer.statistics().countResumption(job.number(), handler, entry.time());
    }
  }

  /// Counts an outcome, unless it is that of a notification, whose delivery would otherwise offset
  /// the failure that it reports.
  void outcomeRecorded(long number, Outcome outcome) {
    Job job = countsHandlers() ? writer.job(number) : null;
    if (job != null
        && job.id().isNotification()
        && LogFeature.UNCOUNTED_NOTIFICATIONS.isIn(entry.format())) {
      return;
    }
    telemetry.recorded(outcome, 1);
    if (LogFeature.STATISTICS.isIn(entry.format())) {
      writer.statistics().count(number, entry.time(), outcome);
    }
    HandlerKey handler = job == null ? null : HandlerKey.of(job.spec());
    if (handler != null) {
      writer.statistics().countForHandler(number, handler, entry.time(), outcome);
    }
  }

  private boolean countsHandlers() {
    return LogFeature.HANDLER_STATISTICS.isIn(entry.format());
  }
}
