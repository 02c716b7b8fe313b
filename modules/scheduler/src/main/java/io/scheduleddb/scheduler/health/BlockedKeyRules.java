package io.scheduleddb.scheduler.health;

import static io.scheduleddb.scheduler.health.OpenExecution.latest;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.policy.BlockedKey;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which executions report a [BlockedKey], and since when it has been blocked.
///
/// Any number of jobs can wait for one key, so the first holder reports it. The first waiter does
/// too, unless its destination gets the holder's report. A key with a moving backlog is never
/// blocked for long, because the hour restarts with each holder.
final class BlockedKeyRules {
  private BlockedKeyRules() {}

  /// @param isHolder whether the execution holds the key, or waits for it
  record Finding(Instant since, boolean isHolder) {}

  /// Returns the blocked key that an execution must report after a while, or null.
  static @Nullable Finding of(OpenExecution open, Instant now) {
    JobStore.Reader reader = open.reader();
    QueueTicket ticket = open.job().spec().placement().key() == null ? null : open.ticket();
    BlockedKey blocked =
        ticket != null && mayReport(ticket, reader) ? BlockedKey.of(ticket, reader) : null;
    if (ticket == null || blocked == null) {
      return null;
    }
    boolean isHolder = ticket.equals(blocked.holders().getFirst());
    boolean reports =
        isHolder || (ticket.equals(blocked.waiter()) && !isReportedByHolder(open, blocked));
    Instant since = reports ? since(blocked, reader, now) : null;
    return since == null ? null : new Finding(since, isHolder);
  }

  private static boolean mayReport(QueueTicket ticket, JobStore.Reader reader) {
    String key = ticket.placement().jobKey();
    return ticket.stage() == Stage.KEY && key != null
        ? ticket.equals(reader.health().firstWaiter(ticket.placement().name(), key))
        : Stage.IDLE_HOLDERS.contains(ticket.stage());
  }

  private static boolean isReportedByHolder(OpenExecution waiter, BlockedKey blocked) {
    Job holder = waiter.reader().job(blocked.holders().getFirst().job());
    if (holder == null || holder.status() == JobStatus.PAUSED) {
      return false;
    }
    NotificationRules rules = NotificationRules.of(holder, waiter.reader());
    String address = rules.address(true);
    return rules.overdueAfter() == null
        && address != null
        && address.equals(NotificationRules.of(waiter.job(), waiter.reader()).address(true));
  }

  /// Returns null if one of the executions has just ended, or is about to continue.
  private static @Nullable Instant since(BlockedKey blocked, JobStore.Reader reader, Instant now) {
    OpenExecution waiter = execution(blocked.waiter(), reader);
    if (waiter == null || waiter.entry().state() != ExecutionState.Untimed.QUEUED) {
      return null;
    }
    Instant since = latest(waiter.waitingSince(), waiter.start(now));
    for (QueueTicket ticket : blocked.holders()) {
      OpenExecution holder = execution(ticket, reader);
      if (holder == null || isAboutToStart(holder.entry(), now)) {
        return null;
      }
      since = latest(since, holder.start(now), firstInterruption(holder, ticket.stage(), now));
    }
    return since.isAfter(JobSpec.LAST_START) ? null : since;
  }

  private static boolean isAboutToStart(SlotEntry entry, Instant now) {
    return entry.state() instanceof ExecutionState.Timed(Instant at) && !at.isAfter(now);
  }

  /// Returns when a holder first failed or began to wait. At the stage `RETRY`, it may have
  /// released the key during its earlier waits, so these don't count.
  private static Instant firstInterruption(OpenExecution holder, Stage stage, Instant now) {
    SlotEntry entry = holder.entry();
    StepRecords records = holder.steps();
    Stream<Instant> waits =
        records == null
            ? Stream.empty()
            : records.steps().stream()
                .filter(step -> step.kind().isWait())
                .map(StoredStep::startedAt);
    Stream<Instant> failures =
        entry.isFirst()
            ? Stream.empty()
            : holder.reader().attempts(entry.job(), entry.due()).stream()
                .filter(attempt -> attempt.number() > entry.cause().before())
                .map(attempt -> attempt.result().endedAt());
    Instant first =
        Stream.concat(waits, failures)
            .min(Instant::compareTo)
            .orElseGet(() -> firstPostponement(holder, now));
    return stage == Stage.RETRY
        ? latest(first, holder.lastEnd(step -> step.kind().isWait()))
        : first;
  }

  /// Estimates when a worker first snoozed or released an execution, which leaves no record.
  private static Instant firstPostponement(OpenExecution holder, Instant now) {
    Instant firstPass = StepRecords.stateOf(holder.reader().notes(), holder.entry()).startedAt;
    StoredLease lease = holder.lease();
    return latest(
        Objects.requireNonNullElse(firstPass, lease == null ? now : lease.timing().leasedAt()),
        holder.lastWork());
  }

  private static @Nullable OpenExecution execution(QueueTicket ticket, JobStore.Reader reader) {
    Job job = reader.job(ticket.job());
    SlotEntry entry = reader.openExecutions().entry(ticket.job(), ticket.due());
    return job == null || entry == null ? null : new OpenExecution(job, entry, reader);
  }
}
