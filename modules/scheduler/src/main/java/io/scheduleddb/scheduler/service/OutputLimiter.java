package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.policy.Reservations;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reduces the output of a request's reports as space on a disk or in their namespace runs out. An
/// outcome is never refused for lack of space, and a result that another job needs is never
/// dropped.
final class OutputLimiter {
  /// The size of an error that is followed by a retry, while optional output is dropped.
  private static final int BRIEF_ERROR_BYTES = 128;

  private static final String DROPPED = "[dropped: the disk or max_bytes was nearly full]";

  private enum Room {
    AMPLE,
    /// Output is shortened.
    SHORT,
    /// Optional output is dropped.
    NONE
  }

  private final JobStore.Reader reader;
  private final Capacity capacity;
  private final Map<NamespaceName, Long> usedBytes = new HashMap<>();
  private @Nullable Room diskRoom;

  OutputLimiter(JobStore.Reader reader, Capacity capacity) {
    this.reader = reader;
    this.capacity = capacity;
  }

  LeaseCommand.Report fit(LeaseCommand.Report report) {
    AttemptOutput output = report.output();
    boolean isRetried = report.retry() instanceof Verdict.Retry;
    Job job = output.size() > 0 || isRetried ? reader.job(report.lease().job()) : null;
    Room room = job == null ? Room.AMPLE : room(job.id().namespace(), output.size());
    if (job == null || room == Room.AMPLE) {
      return report;
    }
    boolean keepsResult =
        output.result() == null || (!isRetried && Reservations.in(reader).isResultNeeded(job));
    String result = keepsResult ? output.result() : AttemptOutput.TRUNCATED;
    if (room == Room.SHORT) {
      AttemptOutput shortened =
          new AttemptOutput(output.log(), output.stackTrace(), result)
              .limitedTo(AttemptOutput.SHORT_TEXT_BYTES);
      return report.with(shortened);
    }
    return switch (report.action()) {
      case LeaseReport.Fail fail when isRetried ->
          new LeaseCommand.Report(
              report.lease(), fail.brief(BRIEF_ERROR_BYTES), report.retry(), noted(output, null));
      case LeaseReport.Fail _, LeaseReport.Complete _ -> report.with(noted(output, result));
      // Without its stack trace, the report of a crash would extend the lease.
      case LeaseReport.Heartbeat _ when output.stackTrace() != null ->
          report.with(new AttemptOutput(null, DROPPED, null));
      // A note would replace or interrupt the log that the attempt has stored so far.
      default -> report.with(new AttemptOutput(null, null, result));
    };
  }

  /// Replaces a log and a stack trace by a note, so that they don't appear to be missing.
  private static AttemptOutput noted(AttemptOutput output, @Nullable String result) {
    return new AttemptOutput(
        output.log() == null ? null : DROPPED,
        output.stackTrace() == null ? null : DROPPED,
        result);
  }

  private Room room(NamespaceName namespace, int bytes) {
    Room disk = diskRoom();
    Room quota = disk == Room.NONE ? disk : quotaRoom(namespace, bytes);
    return quota == Room.AMPLE ? disk : quota;
  }

  /// This node's own disk counts too, because the budget follows it with a delay.
  private Room diskRoom() {
    if (diskRoom == null) {
      WriteBudget budget = reader.writeBudget();
      if (budget.isLow() || capacity.headroom().isLow()) {
        diskRoom = Room.NONE;
      } else {
        diskRoom = budget.isLimited() || capacity.shortage() != null ? Room.SHORT : Room.AMPLE;
      }
    }
    return diskRoom;
  }

  private Room quotaRoom(NamespaceName name, int bytes) {
    Namespace namespace = reader.namespaces().namespace(name);
    long max = namespace == null ? 0 : namespace.quota().maxBytes();
    if (max == 0) {
      return Room.AMPLE;
    }
    long used = usedBytes.computeIfAbsent(name, _ -> reader.namespaces().usage(name).total());
    if (used + bytes <= max) {
      usedBytes.put(name, used + bytes);
      return Room.AMPLE;
    }
    // Half of the overdraft of steps stays for them.
    return used - max < (Overdraft.STEPS.bytes(max) - max) / 2 ? Room.SHORT : Room.NONE;
  }
}
