package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.telemetry.AttemptTrace.LeaseEnd;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import io.scheduleddb.scheduler.tracing.LeaseSpans;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds diagnostics to the reports of one command, and records the spans of the leases they end.
final class ReportDiagnostics {
  private final AttemptTraces traces;
  private final CommandClient commandClient;
  private final Map<LeaseId, LeaseSpans> spans = new HashMap<>();
  private boolean hasCaughtUp;

  ReportDiagnostics(AttemptTraces traces, CommandClient commandClient) {
    this.traces = traces;
    this.commandClient = commandClient;
  }

  /// Returns how a report ends its lease, or null if the lease continues.
  static @Nullable LeaseEnd end(LeaseReport.Action action) {
    return switch (action) {
      case LeaseReport.Complete _ -> LeaseEnd.COMPLETED;
      case LeaseReport.Fail _ -> LeaseEnd.FAILED;
      case LeaseReport.Release _ -> LeaseEnd.RELEASED;
      case LeaseReport.Suspend _ -> LeaseEnd.SUSPENDED;
      case LeaseReport.Heartbeat _, LeaseReport.SaveStep _, LeaseReport.BeginWaits _ -> null;
    };
  }

  /// Returns the report with the diagnostics that its attempt should store.
  LeaseCommand.Report prepare(LeaseCommand.Report report, @Nullable String failedStep) {
    LeaseId id = report.lease();
    Job job = end(report.action()) != null && traces.mayBeSampled(id) ? job(id) : null;
    if (job == null && failedStep == null) {
      return report;
    }
    if (job != null) {
      spans.computeIfAbsent(id, _ -> traces.spans(job, id));
    }
    return report.with(
        new AttemptDiagnostics(
            job == null ? null : traces.id(job, id.due(), id.attempt()), failedStep));
  }

  private @Nullable Job job(LeaseId id) {
    if (!hasCaughtUp && traces.mayLackSpans(id)) {
      commandClient.catchUp(Consistency.LINEARIZABLE);
      hasCaughtUp = true;
    }
    return traces.reader().job(id.job());
  }

  /// Records the spans of a report's lease, if the report has ended it.
  void applied(LeaseCommand.Report report, ReportResult result, InstantSource clock) {
    LeaseSpans own =
        result instanceof ReportResult.Accepted && !spans.isEmpty()
            ? spans.remove(report.lease())
            : null;
    if (own != null) {
      own.record(
          Objects.requireNonNull(end(report.action())),
          report.diagnostics().failedStep(),
          clock.instant());
    }
  }
}
