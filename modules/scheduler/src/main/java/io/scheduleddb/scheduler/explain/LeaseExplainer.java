package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.StopReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Explains the attempts that are leases.
final class LeaseExplainer {
  private static final int MAX_WAITS = 10;

  private LeaseExplainer() {}

  /// Explains an open lease: who holds it, and when it expires.
  static Reason open(StoredLease lease) {
    StoredLease.Holder holder = lease.holder();
    StoredLease.Timing timing = lease.timing();
    StopReason stop = lease.phase().stop();
    String stopText = stop == null ? null : stop.name().toLowerCase(Locale.ROOT);
    String who =
        !lease.isOfWorker()
            ? "the receiver"
            : holder.worker() == null ? "a worker" : "worker \"" + holder.worker() + "\"";
    String text =
        "%s has been working on attempt %d since %s, and its lease expires at %s"
            .formatted(who, lease.attempt(), timing.leasedAt(), timing.expiresAt());
    return Reason.of(
            Code.LEASE,
            stop == null
                ? text
                : text + "; it is asked to stop, because the execution was " + stopText)
        .with("attempt", lease.attempt())
        .with("worker", holder.worker())
        .with("leased_at", timing.leasedAt())
        .with("heartbeat_at", timing.heartbeatAt())
        .with("expires_at", timing.expiresAt())
        .with("stop", stopText);
  }

  /// Explains what a suspended execution waits for, the earliest deadline first.
  static List<Reason> suspended(StoredLease lease, JobStore.Reader reader) {
    StepRecords records = StepRecords.of(reader.notes(), lease.job(), lease.due());
    List<StoredStep> waits = records == null ? List.of() : AwaitedWaits.of(records);
    List<Reason> reasons = new ArrayList<>();
    Instant snoozeEnd = records == null ? null : records.state().snoozedUntil;
    Instant until = snoozeEnd == null && waits.isEmpty() ? lease.timing().expiresAt() : snoozeEnd;
    if (until != null) {
      reasons.add(Reason.of(Code.SLEEP, "it is snoozing until " + until).with("until", until));
      addLackOfRoom(lease, reader, reasons);
    }
    waits.stream().limit(MAX_WAITS).forEach(wait -> reasons.add(waiting(wait)));
    return reasons;
  }

  /// Reports if an execution was suspended because its step or children were refused.
  private static void addLackOfRoom(
      StoredLease lease, JobStore.Reader reader, List<Reason> reasons) {
    NoteType.LackingRoom lacking =
        reader.notes().note(lease.job(), lease.due(), ExecutionNote.AWAITS_ROOM);
    Long refusedUnder =
        reader.notes().note(lease.job(), lease.due(), ExecutionNote.CHILDREN_REFUSED);
    if (lacking == NoteType.LackingRoom.DISK) {
      reasons.add(
          Reason.of(
              Code.STORAGE_HOLD,
              "its step was refused because a disk is nearly full; it resumes once other executions have completed, jobs are deleted or the volume is enlarged"));
    } else if (lacking != null) {
      reasons.add(
          Reason.of(
                  Code.QUEUE,
                  "its step was refused because its namespace is beyond max_bytes; it resumes once other executions have completed, jobs are deleted or the quota is raised")
              .with("queue", lease.holder().queue())
              .with("quota", lacking));
    } else if (Objects.equals(refusedUnder, lease.fence())) {
      reasons.add(
          Reason.of(
              Code.CHILDREN,
              "a request for children was refused during its last lease, because of max_jobs, max_bytes or a full disk"));
    }
  }

  private static Reason waiting(StoredStep wait) {
    String name = StepNames.quoted(wait.name());
    Instant until = Objects.requireNonNull(wait.until());
    ChildCounts counts = wait.group().current();
    Reason reason =
        switch (wait.kind()) {
          case EVENT ->
              Reason.of(
                  Code.EVENT,
                  "it is waiting for the event %s, until %s at the latest".formatted(name, until));
          case CHILDREN ->
              Reason.of(
                      Code.CHILDREN,
                      "it is waiting for %d of the %d children in group %s (%d completed, %d unsuccessful), until %s at the latest"
                          .formatted(
                              counts.open(),
                              counts.total(),
                              name,
                              counts.of(Outcome.COMPLETED),
                              counts.unsuccessful(),
                              until))
                  .with("total", counts.total())
                  .with("open", counts.open())
                  .with("completed", counts.of(Outcome.COMPLETED));
          case SLEEP, STEP, FAILURE ->
              Reason.of(Code.SLEEP, "it is sleeping in step %s until %s".formatted(name, until));
        };
    return reason.with("step", StepNames.plain(wait.name())).with("until", until);
  }

  /// Explains which worker can take an execution.
  ///
  /// @param opening the text before the queue and the handler
  static Reason needsWorker(QueueTicket ticket, String opening) {
    QueueTicket.Work work = Objects.requireNonNull(ticket.work());
    String queue = ticket.placement().queue();
    String text =
        "%s queue \"%s\" for the handler \"%s\""
            .formatted(opening, queue, ResumableHandlers.plain(work.handler()));
    if (ResumableHandlers.isMarked(work.handler())) {
      text += " with resumable: true, because it has steps";
    }
    return Reason.of(
            Code.WORKER,
            work.deadline() == null ? text : text + ", and is missed at " + work.deadline())
        .with("queue", queue)
        .with("handler", ResumableHandlers.plain(work.handler()))
        .with("since", ticket.asked())
        .with("missed_at", work.deadline());
  }

  /// Describes how a lease ended. Returns null for a call, and for a completed callback, whose
  /// record is that of a call with a 202 response.
  static @Nullable String ending(Attempt.Result result) {
    ErrorType error = result.errorType();
    if (error == null) {
      return result.httpStatus() == 0 ? "was completed by a worker" : null;
    }
    if (error == ErrorType.WORK_FAILED
        && result.httpStatus() == ThrottledReceivers.TOO_MANY_REQUESTS) {
      return "was rate limited";
    }
    return error.isOfLease() ? "ended with " + error.text() : null;
  }
}
