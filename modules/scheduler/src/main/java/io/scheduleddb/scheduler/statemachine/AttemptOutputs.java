package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.policy.LateReports;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores the [AttemptOutput] of leases.
final class AttemptOutputs {

  private AttemptOutputs() {}

  /// Stores the output of a report. Without a log of its own, it keeps that of the last heartbeat.
  ///
  /// @param maxBytes the limit for the log and the stack trace
  static void store(StoredLease lease, AttemptOutput reported, int maxBytes, ApplyContext context) {
    String log = reported.log() == null ? heartbeatLog(lease, context) : reported.log();
    if (log == null && !reported.equals(AttemptOutput.NONE)) {
      log = SuspendedLogs.of(lease.id(), context);
    }
    AttemptOutput output =
        new AttemptOutput(log, reported.stackTrace(), reported.result()).limitedTo(maxBytes);
    if (!output.equals(AttemptOutput.NONE)) {
      put(lease.id(), lease.attempt(), output, context);
    }
    if (lease.attempt() > AttemptOutput.MAX_ATTEMPTS + 1) {
      put(lease.id(), lease.attempt() - AttemptOutput.MAX_ATTEMPTS, AttemptOutput.NONE, context);
    }
  }

  /// Keeps the last progress message of an expired lease that has no log.
  static void expired(StoredLease lease, ApplyContext context) {
    String log = heartbeatLog(lease, context);
    store(
        lease,
        new AttemptOutput(log == null ? lease.progress().message() : log, null, null),
        AttemptOutput.MAX_TEXT_BYTES,
        context);
  }

  /// Adds the output of a failure that was reported after its lease had expired. The attempt and
  /// the execution stay as they are.
  static void reportedLate(
      LeaseCommand.Report report, @Nullable String excerpt, ApplyContext context) {
    LeaseId id = report.lease();
    List<Attempt> attempts =
        report.output().equals(AttemptOutput.NONE)
            ? List.of()
            : context.writer().lastAttempts(id.job(), id.due(), AttemptOutput.MAX_ATTEMPTS);
    if (LateReports.isAwaited(id, attempts, context.notes())) {
      AttemptOutput late = report.output();
      String log =
          late.log() != null
              ? late.log()
              : context.notes().note(id.job(), id.due(), ExecutionNote.log(id.attempt()));
      put(
          id,
          id.attempt(),
          new AttemptOutput(
                  log,
                  Objects.requireNonNullElse(late.stackTrace(), ""),
                  late.result() == null ? excerpt : late.result())
              .limitedTo(AttemptOutput.MAX_TEXT_BYTES),
          context);
    }
  }

  /// Replaces the output of an attempt of the lease's execution.
  static void put(LeaseId lease, int attempt, AttemptOutput output, ApplyContext context) {
    context.putNote(lease.job(), lease.due(), ExecutionNote.log(attempt), output.log());
    context.putNote(
        lease.job(), lease.due(), ExecutionNote.stackTrace(attempt), output.stackTrace());
    context.putNote(lease.job(), lease.due(), ExecutionNote.result(attempt), output.result());
  }

  /// Returns the whole result or the response excerpt of an execution's last attempt, or null.
  static @Nullable String lastResult(long job, Instant due, ApplyContext context) {
    String excerpt = context.dependencies().lastResponse(job, due);
    if (excerpt == null || !(excerpt.isEmpty() || ExecutionInputs.fillsExcerpt(excerpt))) {
      return excerpt;
    }
    int attempt = context.writer().lastAttempts(job, due, 1).getLast().number();
    return Objects.requireNonNullElse(
        context.notes().note(job, due, ExecutionNote.result(attempt)), excerpt);
  }

  /// Returns the error of an execution's last attempt, or null.
  static @Nullable String lastError(long job, Instant due, ApplyContext context) {
    List<Attempt> attempts = context.writer().lastAttempts(job, due, 1);
    if (attempts.isEmpty()) {
      return null;
    }
    Attempt.Result last = attempts.getLast().result();
    return last.errorMessage() == null && last.errorType() == ErrorType.HTTP_ERROR
        ? "HTTP " + last.httpStatus()
        : last.errorMessage();
  }

  private static @Nullable String heartbeatLog(StoredLease lease, ApplyContext context) {
    return lease.timing().heartbeatAt() == null
        ? null
        : context.notes().note(lease.job(), lease.due(), ExecutionNote.log(lease.attempt()));
  }
}
