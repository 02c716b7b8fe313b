package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.JobGraph;
import io.scheduleddb.api.dependency.JobGraph.Phase;
import io.scheduleddb.api.dependency.JobGraph.Step;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.policy.ObstacleRules;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the graph around one job. It isn't a snapshot, but each job is read after its
/// predecessors, so no job appears to lag behind them.
public final class GraphReader {
  private static final int MAX_JOBS = 2_500;
  private static final int MAX_EDGES = 20_000;

  private final JobStore.Reader reader;
  private final Predicate<JobSpec> visible;
  private final Instant now;
  private final Map<String, Step> steps = new HashMap<>();
  private boolean truncated;

  /// @param depth see [GraphNode]
  private record Found(Job job, @Nullable String name, int depth) {}

  /// @param visible the jobs that the caller may see; the graph doesn't extend through others
  public GraphReader(JobStore.Reader reader, Predicate<JobSpec> visible, Instant now) {
    this.reader = reader;
    this.visible = visible;
    this.now = now;
  }

  /// @param requested the scheduled time of the run, or null for the newest run
  public JobGraph read(Job start, @Nullable Instant requested) {
    List<Found> found = connected(start);
    Instant due =
        !start.spec().schedule().recurring()
            ? null
            : requested != null ? requested : newestRun(found);
    List<JobGraph.Member> members = new ArrayList<>(found.size());
    for (Found each : found) {
      Step step = step(each.job, due);
      steps.put(each.job.id().name(), step);
      members.add(new JobGraph.Member(each.job.id(), each.name, each.job.spec().schedule(), step));
    }
    return new JobGraph(due, members, truncated);
  }

  private List<Found> connected(Job start) {
    List<Found> found = new ArrayList<>();
    Set<Long> seen = new HashSet<>(Set.of(start.number()));
    Deque<Long> unread = new ArrayDeque<>(seen);
    int edges = 0;
    // Each dependency is read from both of its ends, including those of jobs that aren't shown.
    int ends = 0;
    while (!unread.isEmpty()
        && found.size() < MAX_JOBS
        && edges < MAX_EDGES
        && ends <= 2 * MAX_EDGES) {
      long number = unread.remove();
      Job job = reader.job(number);
      GraphNode node = reader.dependencies().node(number);
      if (job != null && node != null && visible.test(job.spec())) {
        found.add(new Found(job.bare(), job.spec().name(), node.depth()));
        List<Long> neighbors =
            Stream.concat(
                    reader.dependencies().predecessors(number).stream()
                        .map(Dependency::predecessor),
                    reader.dependencies().dependents(number, 0, MAX_JOBS + 1).stream()
                        .map(Dependency::job))
                .toList();
        edges += job.spec().schedule().predecessors().size();
        ends += neighbors.size();
        neighbors.stream().filter(seen::add).forEach(unread::add);
      }
    }
    truncated = !unread.isEmpty();
    found.sort(Comparator.comparingInt(Found::depth).thenComparingLong(each -> each.job.number()));
    return found;
  }

  /// Returns the newest run that has begun, or else the first one to come.
  private @Nullable Instant newestRun(List<Found> found) {
    TreeSet<Instant> begun = new TreeSet<>();
    // A trigger's scheduled time can be slightly ahead of this node's clock.
    Instant limit = now.plus(DeliveryFence.CLOCKS_APART);
    for (Found each : found) {
      reader.entries(each.job.number()).stream()
          .filter(entry ->
              !entry.due().isAfter(now) || entry.cause().origin() != SlotEntry.Origin.SCHEDULED)
          .forEach(entry -> begun.add(entry.due()));
      reader
          .executions(each.job.number(), limit, 1)
          .forEach(execution -> begun.add(execution.due()));
    }
    return !begun.isEmpty() || found.isEmpty()
        ? begun.floor(Instant.MAX)
        : found.getFirst().job.nextDue();
  }

  /// Reads in the order in which an execution progresses, so that it can't be missed.
  private Step step(Job job, @Nullable Instant due) {
    boolean recurring = job.spec().schedule().recurring();
    Instant key = recurring ? due : DependentRun.ONCE;
    if (key == null) {
      return new Step(Phase.IDLE, null, null, List.of(), "it hasn't run yet");
    }
    DependentRun run = reader.dependencies().run(job.number(), key);
    if (run != null && run.state() == DependentRun.State.WAITING) {
      return waiting(job, key, due);
    }
    SlotEntry entry =
        recurring
            ? reader.openExecutions().entry(job.number(), key)
            : reader.entries(job.number()).stream().findFirst().orElse(null);
    if (entry != null) {
      return open(entry);
    }
    Execution execution = recurring ? reader.execution(job.number(), key) : lastEnded(job);
    if (execution != null && execution.outcome() != null) {
      return new Step(
          Phase.ENDED, execution.outcome(), execution.due(), List.of(), execution.reason());
    }
    return withoutRecord(job, key, due);
  }

  private @Nullable Execution lastEnded(Job job) {
    return job.status() == JobStatus.PAUSED
        ? null
        : reader.executions(job.number(), null, 5).stream()
            .filter(each -> each.recordedAt() != null)
            .max(Comparator.comparing(each -> Objects.requireNonNull(each.recordedAt())))
            .orElse(null);
  }

  private Step open(SlotEntry entry) {
    return switch (entry.state()) {
      case ExecutionState.Timed(Instant at) when at.isAfter(now) ->
          open(entry, entry.isFirst() ? Phase.SCHEDULED : Phase.RETRYING, null);
      case ExecutionState.Timed _ -> open(entry, Phase.RUNNING, null);
      case ExecutionState.Untimed.LEASED ->
          reader.leases().isSuspended(entry)
              ? open(entry, Phase.WAITING, "it is sleeping, or waiting for its children")
              : open(entry, Phase.RUNNING, null);
      case ExecutionState.Untimed.QUEUED ->
          open(entry, Phase.WAITING, "it is waiting in its queue");
      case ExecutionState.Untimed.PARKED, ExecutionState.Untimed.HELD ->
          open(
              entry,
              Phase.WAITING,
              "it is waiting for another execution, or for the job to be resumed");
    };
  }

  private static Step open(SlotEntry entry, Phase phase, @Nullable String reason) {
    return new Step(phase, null, entry.due(), List.of(), reason);
  }

  private Step withoutRecord(Job job, Instant key, @Nullable Instant due) {
    List<String> predecessors = job.spec().schedule().predecessors();
    boolean isAhead =
        predecessors.stream()
            .map(steps::get)
            .anyMatch(
                step -> step != null && step.phase() != Phase.ENDED && step.phase() != Phase.IDLE);
    if (job.status() != JobStatus.CANCELLED
        && (isAhead || (!predecessors.isEmpty() && isSignaled(key)))) {
      return waiting(job, key, due);
    }
    Instant next = job.nextDue();
    if (job.status() == JobStatus.PAUSED && next != null && (due == null || due.equals(next))) {
      return new Step(Phase.WAITING, null, next, List.of(), "the job is paused");
    }
    return new Step(
        Phase.IDLE,
        null,
        null,
        List.of(),
        job.status() == JobStatus.CANCELLED
            ? "the job was cancelled"
            : "it has no execution in this run");
  }

  private boolean isSignaled(Instant key) {
    OutcomeSignal signal = reader.dependencies().firstSignal();
    return signal != null && signal.due().equals(key);
  }

  private Step waiting(Job job, Instant key, @Nullable Instant due) {
    List<String> waitingFor = ObstacleRules.predecessors(job, key, reader).names();
    return new Step(
        Phase.WAITING,
        null,
        due,
        waitingFor,
        job.status() == JobStatus.PAUSED ? "the job is paused" : null);
  }
}
