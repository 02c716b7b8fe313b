package io.scheduleddb.testkit.promises;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.Exemptions;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queued executions start in order. In a queue, the execution that has waited longest starts
/// first, and each priority level counts as ten seconds of waiting. Among the executions with one
/// concurrency key, the oldest starts first.
///
/// When an execution starts, the check ignores the executions that were enqueued after the queue
/// had admitted it. It also ignores those that moved to another queue. An execution that already
/// holds a key keeps it for its retries, which doesn't count as overtaking. In a queue that has had
/// another order, it compares only executions with the same key and priority.
final class QueueOrderHolds extends Promise {
  /// The maximum time between an execution's admit from its queue and its start, plus a margin.
  private static final Duration AHEAD = Duration.ofMillis(510);

  private static final long MILLIS_PER_PRIORITY = 10_000;

  private final Map<ExecutionKey, Instant> enqueuedAt = new HashMap<>();
  private final Map<KeyHolder, Instant> firstEnqueuedAt = new HashMap<>();
  private final Set<JobHistory> histories = new HashSet<>();
  private final Set<String> reordered = new HashSet<>();

  private record ExecutionKey(long job, Instant due) {}

  /// An execution or redelivery, which holds its concurrency key until it ends.
  private record KeyHolder(long job, Instant due, SlotEntry.Cause cause) {
    KeyHolder(SlotEntry entry) {
      this(entry.job(), entry.due(), entry.cause());
    }
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (Reply reply : replies) {
      if (reply instanceof Reply.QueueSet set && set.queue().reorders()) {
        reordered.add(set.queue().name());
      }
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof QueueCommand.Enqueue enqueue
        && logged.reply() instanceof Reply.Done) {
      enqueuedAt.put(new ExecutionKey(enqueue.entry().job(), enqueue.entry().due()), logged.time());
      firstEnqueuedAt.putIfAbsent(new KeyHolder(enqueue.entry()), logged.time());
      histories.add(history);
    }
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    JobStore.Reader reader = node.reader();
    @Nullable Job job = reader.job(history.id());
    if (job == null
        || !job.spec().placement().waits()
        || history.exemptions().covers(call.due(), Exemption.PLACEMENT_CHANGED)) {
      return;
    }
    @Nullable QueueTicket ticket = ticket(reader, job, call.due());
    @Nullable SlotEntry entry = entry(reader, job, call.due());
    if (ticket == null || ticket.stage() != Stage.ADMITTED || entry == null) {
      return;
    }
    for (JobHistory other : histories) {
      @Nullable Job waiting = other == history ? null : reader.job(other.id());
      if (waiting != null && waiting.spec().placement().name().equals(ticket.placement().name())) {
        checkBefore(reader, waiting, other.exemptions(), ticket, entry);
      }
    }
  }

  private static @Nullable QueueTicket ticket(JobStore.Reader reader, Job job, Instant due) {
    return reader.queues().standing(job.spec().placement(), job.number(), due).ticket();
  }

  private static @Nullable SlotEntry entry(JobStore.Reader reader, Job job, Instant due) {
    return reader.entries(job.number()).stream()
        .filter(entry -> entry.due().equals(due))
        .findFirst()
        .orElse(null);
  }

  private void checkBefore(
      JobStore.Reader reader,
      Job waiting,
      Exemptions exemptions,
      QueueTicket starts,
      SlotEntry started) {
    Instant admittedAt = started.at().minus(AHEAD);
    Instant hasKeySince = firstEnqueuedAt.getOrDefault(new KeyHolder(started), Instant.MAX);
    for (SlotEntry entry : reader.entries(waiting.number())) {
      @Nullable QueueTicket other =
          entry.state() == QUEUED && !exemptions.covers(entry.due(), Exemption.PLACEMENT_CHANGED)
              ? ticket(reader, waiting, entry.due())
              : null;
      Instant since =
          enqueuedAt.getOrDefault(new ExecutionKey(waiting.number(), entry.due()), Instant.MAX);
      boolean hadItsKey =
          other != null && other.stage() == Stage.KEY && !since.isBefore(hasKeySince);
      if (other != null && !hadItsKey && since.isBefore(admittedAt)) {
        check(
            !isBefore(other, starts),
            "an occurrence started before one that was ahead of it in the queue",
            other,
            starts);
      }
    }
  }

  private boolean isBefore(QueueTicket waiting, QueueTicket starts) {
    QueuePlacement placement = waiting.placement();
    if (reordered.contains(placement.name())
        && (placement.jobKey() == null || !placement.equals(starts.placement()))) {
      return false;
    }
    return switch (waiting.stage()) {
      case QUEUE -> placement.key() == null && rank(waiting) < rank(starts);
      case KEY, TURN ->
          Objects.equals(placement.key(), starts.placement().key())
              && waiting.since().isBefore(starts.since());
      case AHEAD, ADMITTED, RETRY, READY, LEASED, SUSPENDED, LENDING, LENT -> false;
    };
  }

  private static long rank(QueueTicket ticket) {
    return ticket.since().toEpochMilli() - MILLIS_PER_PRIORITY * ticket.placement().priority();
  }
}
