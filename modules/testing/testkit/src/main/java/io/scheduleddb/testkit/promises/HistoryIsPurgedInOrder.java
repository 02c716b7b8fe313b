package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Early purging removes the least valuable history first, keeps unfinished and failed jobs with
/// their last error, and never lets a resent outbox row create a second job.
public final class HistoryIsPurgedInOrder extends Promise {
  /// Covers the difference between the clocks that stamp an attempt and its outcome, and the delay
  /// of a job that was cancelled before its time.
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private final boolean checksOrder;
  private final Map<JobId, Job> created = new LinkedHashMap<>();
  private final Map<Long, JobStatus> statuses = new LinkedHashMap<>();
  private final Set<String> confirmed = new HashSet<>();
  private final Map<JobId, String> keysById = new HashMap<>();

  /// @param checksOrder false if a quota or `keep_completed` purges too, each in its own order
  public HistoryIsPurgedInOrder(boolean checksOrder) {
    this.checksOrder = checksOrder;
  }

  /// Checks a command when it is first applied.
  public void logged(Command command, Reply reply, JobStore.Reader store) {
    if (reply instanceof Reply.Stored stored && stored.created()) {
      check(
          created.put(stored.job().id(), stored.job()) == null,
          "a resent row created a second job",
          command);
    }
    switch (command) {
      case JobCommand.CreateJob create when create.idempotencyKey() != null ->
          keysById.put(create.spec().id(), create.idempotencyKey());
      case HistoryCommand.ConfirmCreates(var keys) -> confirmed.addAll(keys);
      case HistoryCommand.PurgeSuccesses(var executions) ->
          checkOrder(PurgeStage.SUCCESSES, executions, store);
      case HistoryCommand.PurgeEarly(var stage, var executions) ->
          checkOrder(stage, executions, store);
      default -> {}
    }
    for (Job original : created.values()) {
      Job job = store.job(original.number());
      JobStatus before =
          job == null ? statuses.get(original.number()) : statuses.put(job.number(), job.status());
      check(
          job != null || before == JobStatus.COMPLETED || before == JobStatus.CANCELLED,
          "an unfinished or failed job was purged",
          original.id(),
          before);
    }
  }

  /// Checks that nothing remains that is both older and less valuable than what a command purges.
  private void checkOrder(
      PurgeStage stage, List<HistoryCommand.Recorded> purged, JobStore.Reader store) {
    if (!checksOrder || stage == PurgeStage.EARLIER_OUTPUT) {
      return;
    }
    Instant newest =
        purged.stream()
            .map(HistoryCommand.Recorded::at)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    for (Job job : created.values()) {
      for (Execution execution : store.executions(job.number(), null, 1)) {
        if (execution.outcome() != null
            && Objects.requireNonNull(execution.recordedAt()).plus(MARGIN).isBefore(newest)) {
          check(
              contents(job, execution, store).stream().allMatch(each -> each.compareTo(stage) >= 0),
              "less valuable history outlived " + stage,
              job.id(),
              contents(job, execution, store));
        }
      }
    }
  }

  /// Returns the stages that can still remove something from an execution that has ended.
  private static Set<PurgeStage> contents(Job job, Execution execution, JobStore.Reader store) {
    Set<PurgeStage> stages = EnumSet.noneOf(PurgeStage.class);
    if (execution.outcome() == Outcome.COMPLETED) {
      stages.add(PurgeStage.SUCCESSES);
    } else if (execution.outcome() == Outcome.CANCELLED) {
      stages.add(PurgeStage.CANCELLATIONS);
    }
    List<Attempt> attempts = execution.attempts();
    for (Attempt attempt : attempts) {
      boolean isLast = attempt.equals(attempts.getLast());
      if (store.notes().note(job.number(), execution.due(), ExecutionNote.log(attempt.number()))
          != null) {
        stages.add(isLast ? PurgeStage.LAST_LOGS : PurgeStage.EARLIER_OUTPUT);
      }
      if (store
              .notes()
              .note(job.number(), execution.due(), ExecutionNote.stackTrace(attempt.number()))
          != null) {
        stages.add(isLast ? PurgeStage.LAST_TRACES : PurgeStage.EARLIER_OUTPUT);
      }
    }
    return stages;
  }

  /// Checks the leader's store after a long period of disk pressure, when no retry can arrive.
  public void ended(JobStore.Reader store) {
    created.forEach((id, original) -> {
      Job job = store.job(id);
      if (job == null) {
        check(
            store.earlyPurge().purgedThrough(id) != null || confirmed.contains(keysById.get(id)),
            "a row that can be resent has no purge mark",
            id);
      } else if (job.status().isFinal()) {
        Execution last = store.executions(job.number(), null, 1).stream().findFirst().orElse(null);
        check(
            last != null
                && !last.attempts().isEmpty()
                && last.attempts().getLast().result().errorType() != null,
            "a finished job has no error",
            id);
        Set<PurgeStage> left = contents(job, Objects.requireNonNull(last), store);
        check(left.isEmpty(), "old history was not purged", id, left);
      }
    });
  }
}
