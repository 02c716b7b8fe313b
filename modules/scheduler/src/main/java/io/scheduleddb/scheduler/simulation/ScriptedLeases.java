package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.LeaseService;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// Plays the workers and the callback receiver of a simulation. Each attempt takes the script's
/// response time, sends heartbeats in time, and then reports what the script's status implies. The
/// work continues during an outage, and is reported afterward.
final class ScriptedLeases {
  private final JobSimulation.Receiver receiver;
  private final InstantSource clock;
  private final List<Work> open = new ArrayList<>();

  /// @param heartbeatAt when the next heartbeat is due
  private record Work(
      String token, LeaseTerms terms, int status, Instant heartbeatAt, Instant end) {
    Instant next() {
      return heartbeatAt.isBefore(end) ? heartbeatAt : end;
    }
  }

  ScriptedLeases(JobSimulation.Receiver receiver, InstantSource clock) {
    this.receiver = receiver;
    this.clock = clock;
  }

  /// Begins an attempt that succeeds if `status` is 2xx.
  void begin(String token, LeaseTerms terms, int status) {
    open.add(
        new Work(
            token,
            terms,
            status,
            nextHeartbeat(terms),
            clock.instant().plus(receiver.responseTime())));
  }

  /// Heartbeats are as rare as the lease allows, because each one is a log entry.
  private Instant nextHeartbeat(LeaseTerms terms) {
    Duration timeout = terms.heartbeatTimeout();
    return timeout == null ? Instant.MAX : clock.instant().plus(timeout).minusSeconds(1);
  }

  /// Sends the reports that are due; returns whether there were any.
  boolean report(LeaseService leases) {
    Instant now = clock.instant();
    List<Work> due = open.stream().filter(work -> !work.next().isAfter(now)).toList();
    open.removeAll(due);
    for (Work work : due) {
      if (!work.end.isAfter(now)) {
        var _ =
            send(
                leases,
                work,
                work.status / 100 == 2
                    ? new LeaseReport.Complete(null)
                    : failure("simulated status " + work.status));
      } else if (send(leases, work, new LeaseReport.Heartbeat(null, null, null))
          instanceof ReportResult.Extended extended) {
        if (extended.stop() == null) {
          open.add(
              new Work(work.token, work.terms, work.status, nextHeartbeat(work.terms), work.end));
        } else {
          var _ = send(leases, work, failure("stopped"));
        }
      }
    }
    return !due.isEmpty();
  }

  private static LeaseReport.Action failure(String error) {
    return new LeaseReport.Fail(error, false, null, null, null);
  }

  private static ReportResult send(LeaseService leases, Work work, LeaseReport.Action action) {
    return leases.report(List.of(new LeaseReport(work.token, action))).getFirst();
  }

  /// Returns when the next report is due, or [Instant#MAX] if no attempt is open.
  Instant next() {
    return open.stream().map(Work::next).min(Instant::compareTo).orElse(Instant.MAX);
  }
}
