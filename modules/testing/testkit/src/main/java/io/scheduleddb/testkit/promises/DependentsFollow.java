package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.PurgedSuccesses;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A dependent job runs once for each run of its predecessors, only if their outcomes allow it, and
/// never waits forever. The expectations come from the receiver's responses and the history.
public final class DependentsFollow extends Promise {
  /// The responses that the receiver has given, by job and run.
  private final Map<Run, Set<Boolean>> successes = new HashMap<>();

  /// How often users have asked to repeat each run.
  private final Map<Instant, Integer> repeats = new HashMap<>();

  private final Map<String, Job> jobs = new HashMap<>();

  /// The final outcomes of each job by run, which is the epoch for a one-time job.
  private final Map<String, Map<Instant, Outcome>> outcomes = new HashMap<>();

  /// @param due null for a one-time job
  private record Run(String job, @Nullable Instant due) {}

  /// Notes how the receiver responds to a call.
  public void responded(CallSender.Delivery call, boolean success) {
    successes.computeIfAbsent(run(call.job().name(), call), _ -> new HashSet<>()).add(success);
  }

  /// Notes a request to repeat a run with its dependents.
  public void repeated(Instant due) {
    repeats.merge(due, 1, Integer::sum);
  }

  private static Run run(String job, CallSender.Delivery call) {
    return new Run(job, call.recurring() ? call.due() : null);
  }

  /// Checks the call of a job that only its predecessors can have started.
  public void checkCall(CallSender.Delivery call, Schedule.After after) {
    String described = String.valueOf(call.after());
    for (String predecessor : after.predecessors()) {
      String element = "{\"job_id\":\"" + predecessor + "\",\"outcome\":\"";
      if (after.outcome() == AfterOutcome.COMPLETED) {
        check(
            responses(predecessor, call).contains(true),
            "a job ran before its predecessor completed",
            call,
            predecessor);
        check(
            described.contains(element + "completed"),
            "an outcome wasn't passed on",
            call,
            predecessor);
      } else if (after.outcome() == AfterOutcome.ANY) {
        check(
            described.contains(element),
            "a job ran before its predecessor ended",
            call,
            predecessor);
      }
    }
    check(
        after.outcome() != AfterOutcome.FAILED
            || after.predecessors().stream()
                .anyMatch(each -> responses(each, call).contains(false)),
        "a job ran although no predecessor failed",
        call);
    // A redelivery of the failure job gets the current outcomes, which may all be successes by
    // then.
    check(
        !after.outcome().isFailure() || call.attempt() > 1 || described.contains("\"error\":"),
        "a failure job got no error",
        call);
  }

  private Set<Boolean> responses(String job, CallSender.Delivery call) {
    return successes.getOrDefault(run(job, call), Set.of());
  }

  /// Checks a job after all work has ended, whatever users have done to the graph.
  public void checkSettled(Job job, JobStore.Reader store) {
    check(store.dependencies().firstSignal() == null, "an outcome was never passed on");
    check(
        store.dependencies().openRuns(job.number(), 1).isEmpty(),
        "a job is still waiting",
        job.id(),
        store.dependencies().openRuns(job.number(), 3),
        store.entries(job.number()));
    check(job.status().isFinal(), "a job outlives its predecessors", job.id(), job.status());
    for (Execution execution : store.executions(job.number(), null, Integer.MAX_VALUE)) {
      long completions =
          execution.attempts().stream().filter(each -> each.result().errorType() == null).count();
      check(execution.outcome() != null, "an execution never ended", job.id(), execution.due());
      check(
          completions <= 1 + repeats.getOrDefault(execution.due(), 0),
          "a completed execution ran again",
          job.id(),
          execution.due());
      check(
          execution.outcome() != Outcome.SKIPPED || execution.reason() != null,
          "a skip has no reason",
          job.id());
    }
  }

  /// Checks the outcomes in a graph where users have only redelivered failures.
  ///
  /// @param graph the jobs as they were created
  public void checkOutcomes(List<Job> graph, JobStore.Reader store, PurgedSuccesses purged) {
    for (Job job : graph) {
      jobs.put(job.id().name(), job);
      outcomes.put(job.id().name(), readOutcomes(job, store, purged));
    }
    graph.stream()
        .filter(job -> job.spec().schedule() instanceof Schedule.After)
        .forEach(this::checkOutcomes);
  }

  private void checkOutcomes(Job job) {
    Schedule.After after = (Schedule.After) job.spec().schedule();
    Map<Instant, Outcome> own = outcomes(job.id().name());
    List<Map<Instant, Outcome>> predecessors =
        after.predecessors().stream().map(this::outcomes).toList();
    for (Map<Instant, Outcome> predecessor : predecessors) {
      check(
          predecessor.keySet().equals(own.keySet()),
          "a job has other runs than its predecessor",
          job.id(),
          own,
          predecessor);
    }
    own.forEach((run, outcome) -> {
      List<Outcome> before =
          predecessors.stream().map(each -> Objects.requireNonNull(each.get(run))).toList();
      boolean mustRun =
          switch (after.outcome()) {
            case COMPLETED -> before.stream().allMatch(Outcome.COMPLETED::equals);
            case FAILED -> before.contains(Outcome.FAILED);
            case UPSTREAM_FAILED -> hasFailedUpstream(job, run);
            case ANY -> true;
          };
      check(!mustRun || outcome != Outcome.SKIPPED, "a job stayed skipped", job.id(), run, before);
    });
  }

  /// Returns whether a predecessor has failed, or was skipped after a failure.
  private boolean hasFailedUpstream(Job job, Instant run) {
    return job.spec().schedule().predecessors().stream()
        .map(name -> Objects.requireNonNull(jobs.get(name)))
        .anyMatch(before -> {
          Outcome outcome = outcomes(before.id().name()).get(run);
          return outcome == Outcome.FAILED
              || (outcome == Outcome.SKIPPED && hasFailedUpstream(before, run));
        });
  }

  private Map<Instant, Outcome> outcomes(String job) {
    return Objects.requireNonNull(outcomes.get(job));
  }

  private Map<Instant, Outcome> readOutcomes(
      Job job, JobStore.Reader store, PurgedSuccesses purged) {
    Map<Instant, Outcome> byDue = new TreeMap<>();
    purged.of(job.number()).forEach(due -> byDue.put(due, Outcome.COMPLETED));
    for (Execution execution : store.executions(job.number(), null, Integer.MAX_VALUE)) {
      check(execution.outcome() != null, "an execution is still open", job.id(), execution.due());
      byDue.put(execution.due(), Objects.requireNonNull(execution.outcome()));
    }
    if (job.spec().schedule().recurring() || byDue.isEmpty()) {
      return Collections.unmodifiableMap(byDue);
    }
    check(byDue.size() == 1, "a one-time job was released twice", job.id());
    return Map.of(Instant.EPOCH, byDue.values().iterator().next());
  }
}
