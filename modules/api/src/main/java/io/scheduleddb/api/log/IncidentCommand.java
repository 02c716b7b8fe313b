package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.schema.HealthCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that report work that isn't happening, or end such a report. None changes an
/// execution.
public sealed interface IncidentCommand extends Command {

  /// Records the stalls of recurring jobs, and reports the overdue executions of one-time jobs. A
  /// finding is ignored if its execution has ended, or its job was paused or has succeeded since
  /// `checkedAt`.
  record ReportStalls(Instant checkedAt, List<Finding> findings) implements IncidentCommand {
    public ReportStalls {
      findings = List.copyOf(findings);
    }
  }

  /// @param stall null if the job's stall has ended
  /// @param since when the stall began
  record Finding(long job, @Nullable Stall stall, Instant since) {}

  /// Reports the executions of a queue that have exceeded an inherited or default `limit` by
  /// `until`. Applies only if the last such report is an hour older.
  record ReportBacklog(String queue, Duration limit, Instant until, List<OverdueGroup> groups)
      implements IncidentCommand {
    public static final Duration MIN_INTERVAL = Duration.ofHours(1);

    public ReportBacklog {
      groups = List.copyOf(groups);
    }
  }

  /// The overdue executions that have one destination, with the job and scheduled time of the
  /// oldest.
  record OverdueGroup(long job, Instant due, int count) {}

  /// Brings the incidents of jobs in line with their health and rules, as of the log's time.
  record ReconcileIncidents(List<JobId> jobs) implements IncidentCommand {
    public ReconcileIncidents {
      jobs = List.copyOf(jobs);
    }
  }

  /// Ends the failure of a recurring job without a success, and resolves its alerts.
  record AcknowledgeFailure(JobId id) implements IncidentCommand, ClientCommand<Reply.Changed> {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(180, ReportStalls.class)
                .write((out, it) -> {
                  out.time(1, it.checkedAt());
                  out.messages(2, it.findings(), Types::writeFinding);
                })
                .read(in -> new ReportStalls(in.time(1), in.messages(2, Types::readFinding)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(181, ReportBacklog.class)
                .write(Types::writeBacklog)
                .read(in ->
                    new ReportBacklog(
                        in.text(1), in.span(2), in.time(3), in.messages(4, Types::readGroup)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(182, ReconcileIncidents.class)
                .write((out, it) -> it.jobs().forEach(id -> out.text(1, id.value())))
                .read(in -> new ReconcileIncidents(in.all(1, id -> new JobId(id.text()))))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(183, AcknowledgeFailure.class)
                .write((out, it) -> out.text(1, it.id().value()))
                .read(in -> new AcknowledgeFailure(new JobId(in.text(1))))
                .auditSubject(it -> it.id().value())
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    private static void writeFinding(ProtoWriter out, Finding finding) {
      out.number(1, finding.job());
      out.maybeMessage(2, finding.stall(), HealthCodec::writeStall);
      out.time(3, finding.since());
    }

    private static Finding readFinding(ProtoReader reader) {
      ProtoFields in = reader.fields();
      return new Finding(in.number(1), in.maybeMessage(2, HealthCodec::readStall), in.time(3));
    }

    private static void writeBacklog(ProtoWriter out, ReportBacklog report) {
      out.text(1, report.queue());
      out.span(2, report.limit());
      out.time(3, report.until());
      out.messages(4, report.groups(), Types::writeGroup);
    }

    private static void writeGroup(ProtoWriter out, OverdueGroup group) {
      out.number(1, group.job());
      out.time(2, group.due());
      out.number(3, group.count());
    }

    private static OverdueGroup readGroup(ProtoReader reader) {
      ProtoFields in = reader.fields();
      return new OverdueGroup(in.number(1), in.time(2), in.small(3));
    }
  }
}
