package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LateCancellation;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.model.SpecPhase;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A recurring job has exactly one execution per due time, across failovers, restarts, DST
/// transitions and clock jumps. The exceptions are due times after the job was cancelled, and due
/// times within a pause that hasn't ended.
final class NeitherSkippedNorDoubled extends Promise {
  private final Map<Long, LateCancellation> cancelled = new HashMap<>();

  /// The last pause of each job, by job number. The checker keeps its own copy, because a job's
  /// record of its pause is removed once the job has advanced past the end of the pause. That can
  /// happen after a cancel command is prepared and before it is applied.
  private final Map<Long, Pause> pauses = new HashMap<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    LateCancellation late = LateCancellation.of(logged, history.requests().cancelAsked());
    if (late != null) {
      cancelled.put(late.job().number(), late.after(pauses.get(late.job().number())));
    }
    if (logged.reply() instanceof Reply.Changed(Job changed)) {
      boolean over = changed.status() != JobStatus.PAUSED;
      pauses.compute(changed.number(), (_, _) -> over ? changed.pause() : null);
    }
    Job job = logged.created(history.id());
    if (job != null && history.recurring()) {
      boolean first =
          history.requests().createdBy().stream()
              .anyMatch(clock -> Objects.equals(history.dues().after(clock), job.nextDue()));
      boolean far = !Objects.requireNonNull(job.nextDue()).isBefore(history.dues().horizon());
      boolean excluding = !job.spec().exclude().isNothing();
      check(
          first || far || excluding,
          "a new job doesn't start at its first due time",
          history.requests().createdBy(),
          job);
    }
    if (logged.command() instanceof CalendarCommand.RescheduleJob move
        && logged.reply() instanceof Reply.Rescheduled(_, boolean moved)
        && moved
        && move.expected() != null) {
      boolean sent = !history.calls().arrivals(move.expected()).isEmpty();
      boolean fresh = !sent && !history.calls().hasStarted(move.expected());
      check(fresh, "an occurrence was rescheduled after it had started", move, history);
    }
  }

  @Override
  void started(SeenCall call, JobHistory history) {
    check(history.isDue(call.due()), "the due time isn't in the schedule", call, history);
    boolean moved = history.deviations().isPassed(call.due()) && history.isScheduled(call.due());
    check(!moved, "an occurrence started after it was rescheduled", call, history);
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    for (Execution execution : newest) {
      boolean due = history.isDue(execution.due());
      check(due, "the due time isn't in the schedule", execution, history);
    }
  }

  @Override
  void ended(FinalJobState ending, JobHistory history) {
    if (ending.stored() == null || !history.recurring()) {
      return;
    }
    Job job = ending.job();
    // A redelivered or backfilled time counts only if the schedule had delivered it before.
    List<Instant> recorded =
        counted(ending, history).stream().filter(history::isScheduled).toList();
    long limit = limit(recorded, ending, history);
    check(limit == 0 || recorded.size() <= limit, "more than max_occurrences", recorded, history);
    List<Instant> atMost = countedAtMost(ending, history);
    boolean mayBeUsed =
        limit > 0
            && atMost.size() + missedButNotReplaced(ending, history)
                >= history.spec().bounds().maxOccurrences();
    Instant last =
        atMost.stream().filter(history::isScheduled).max(Instant::compareTo).orElse(Instant.MIN);
    checkNoneSkipped(ending, mayBeUsed ? last : Instant.MAX, history);
    checkNext(ending, limit > 0 && recorded.size() >= limit, history);
    check(
        job.status() != JobStatus.COMPLETED
            || mayBeUsed
            || history.dueAfter(begun(ending, history)) == null,
        "the job completed before its last occurrence",
        ending,
        history);
  }

  /// Returns how many missed executions have no replacement among the due times that the cancel
  /// command lists. Either they still counted toward `max_occurrences` when the command was
  /// prepared, because they were queued or none was a misfire yet. Or they were missed in a queue
  /// after the job's last execution, and the cancel preceded the job's rescheduling.
  private static long missedButNotReplaced(FinalJobState ending, JobHistory history) {
    Instant asked = history.requests().cancelAsked();
    if (asked == null || ending.job().status() != JobStatus.CANCELLED) {
      return 0;
    }
    Instant exhausted = history.mayWait() ? history.deviations().exhaustedSince() : null;
    Instant since = exhausted != null && exhausted.isBefore(asked) ? exhausted : asked;
    List<Instant> missed =
        ending.executions().stream()
            .filter(each -> each.outcome() == Outcome.MISSED)
            .filter(each -> Objects.requireNonNull(each.recordedAt()).isAfter(since))
            .map(Execution::due)
            .toList();
    boolean counted =
        history.mayWait()
            || missed.stream().noneMatch(due -> LateCancellation.wasMisfire(due, asked, history));
    return counted ? missed.size() : 0;
  }

  /// Returns the maximum number of executions, or 0 if there is no limit. A job that had reached
  /// its limit when it was replaced also gets the first execution of its new schedule.
  private static long limit(List<Instant> recorded, FinalJobState ending, JobHistory history) {
    long limit = history.spec().bounds().maxOccurrences();
    if (limit == 0 || history.phases().size() == 1) {
      return limit;
    }
    List<Instant> newest = dues(history.phases().getLast(), begun(ending, history));
    return Math.max(limit, recorded.stream().filter(due -> !newest.contains(due)).count() + 1);
  }

  /// Returns the scheduled executions that count toward `max_occurrences`.
  private List<Instant> counted(FinalJobState ending, JobHistory history) {
    LateCancellation late = cancelled.get(ending.job().number());
    return late == null ? history.scheduled(ending.counted()) : late.counted(ending, history);
  }

  /// Like [#counted], but includes every execution that may have counted when the job was
  /// cancelled: one that was close to `misfire_max_age`, and one that the dispatcher processed
  /// while the cancel command was in flight.
  private List<Instant> countedAtMost(FinalJobState ending, JobHistory history) {
    LateCancellation late = cancelled.get(ending.job().number());
    Set<Instant> all =
        new TreeSet<>(
            late == null
                ? history.scheduled(ending.counted())
                : late.countedAtMost(ending, history));
    if (history.phases().size() == 1) {
      all.addAll(history.scheduled(ending.processed()));
    }
    all.addAll(history.scheduled(ending.held()));
    return List.copyOf(all);
  }

  /// Returns the latest due time that must have started.
  private static Instant begun(FinalJobState ending, JobHistory history) {
    return ending.now().minus(history.jitterOffset());
  }

  private static List<Instant> dues(SpecPhase phase, Instant end) {
    Instant first = Objects.requireNonNull(phase.job().nextDue());
    return phase.dues().between(first, end);
  }

  /// Checks that the job's current schedule skipped no due time up to `until`.
  private void checkNoneSkipped(FinalJobState ending, Instant until, JobHistory history) {
    SpecPhase last = history.phases().getLast();
    Set<Instant> all = ending.recorded();
    for (Instant due : dues(last, begun(ending, history))) {
      boolean had =
          !due.isAfter(last.from())
              || due.isAfter(until)
              || all.contains(due)
              || ending.held().contains(due)
              || history.mayLack(due, ending.job().status());
      check(had, "an occurrence is skipped", due, all, history, ending.job());
    }
  }

  /// Checks that an active job is waiting for its next execution, with nothing in flight. A due
  /// time that was already recorded as cancelled under an earlier schedule isn't expected again.
  private void checkNext(FinalJobState ending, boolean used, JobHistory history) {
    Job job = ending.job();
    boolean waits = job.status() == JobStatus.PENDING || job.status() == JobStatus.IN_PROGRESS;
    @Nullable Instant next = job.nextDue();
    if (waits) {
      Instant expected = history.dueAfter(begun(ending, history));
      while (expected != null
          && !expected.equals(next)
          && (history.deviations().isPassed(expected) || ending.recorded().contains(expected))) {
        expected = history.dueAfter(expected);
      }
      boolean far = expected == null && next != null && !next.isBefore(history.dues().horizon());
      check(
          far || Objects.equals(next, expected),
          "the job isn't waiting for its next due time",
          expected,
          ending);
      check(!used, "the job is still active after its last occurrence", ending);
    }
    boolean still = Objects.requireNonNull(ending.seen()).status() == job.status();
    check(still, "a call is still in flight after the quiet period", ending);
  }
}
