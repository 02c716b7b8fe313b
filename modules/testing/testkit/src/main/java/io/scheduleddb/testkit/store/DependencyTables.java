package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of [Tables] that holds dependencies and notes, with its read operations.
final class DependencyTables implements DependencyStore.Reader, NoteStore.Reader {
  private static final Comparator<Input> INPUT_ORDER =
      Comparator.comparing(Input::execution).thenComparing(Input::name);
  private static final Comparator<SignalKey> SIGNAL_ORDER =
      Comparator.comparingLong(SignalKey::graph)
          .thenComparing(SignalKey::due)
          .thenComparingLong(SignalKey::job);

  /// The edges to each job's predecessors, ordered by name.
  final NavigableMap<Long, List<Dependency>> edges = new TreeMap<>();

  final NavigableMap<Long, Position> positions = new TreeMap<>();
  final NavigableMap<Long, Map<DependencyStore.Mark, Instant>> marks = new TreeMap<>();
  final NavigableMap<Tables.ExecutionKey, DependentRun> runs = new TreeMap<>();
  final NavigableMap<SignalKey, OutcomeSignal> signals = new TreeMap<>(SIGNAL_ORDER);
  final NavigableMap<Input, Content> inputs = new TreeMap<>(INPUT_ORDER);

  private final NavigableMap<Long, Job> jobs;
  private final NavigableMap<String, Long> ids;

  record Position(long root, int depth, long version) {}

  record SignalKey(long graph, Instant due, long job) {
    static SignalKey of(OutcomeSignal signal) {
      return new SignalKey(signal.graph(), signal.due(), signal.job());
    }
  }

  /// The key of an input. The name is that of a predecessor, or the key of a note.
  record Input(Tables.ExecutionKey execution, String name) {
    static Input of(long job, Instant due, String name) {
      return new Input(new Tables.ExecutionKey(job, due), name);
    }
  }

  record Content(@Nullable Outcome outcome, @Nullable String text) {
    PredecessorResult named(String name) {
      return new PredecessorResult(name, Objects.requireNonNull(outcome), text);
    }
  }

  DependencyTables(NavigableMap<Long, Job> jobs, NavigableMap<String, Long> ids) {
    this.jobs = jobs;
    this.ids = ids;
  }

  /// Returns the inputs of a job's executions that are due from `from` to `to`, inclusive.
  NavigableMap<Input, Content> inputs(long job, Instant from, Instant to) {
    return inputs.subMap(Input.of(job, from, ""), true, Input.of(job, to, "\uffff"), true);
  }

  @Override
  public @Nullable GraphNode node(JobId id) {
    Long number = ids.get(id.value());
    return number == null ? null : node(number);
  }

  @Override
  public @Nullable GraphNode node(long number) {
    Job job = jobs.get(number);
    Position at = positions.getOrDefault(number, new Position(number, 0, 0));
    return job == null
        ? null
        : new GraphNode(
            number, job.spec().schedule().recurring(), job.status(), at.root, at.depth, at.version);
  }

  @Override
  public List<Dependency> predecessors(long job) {
    return edges.getOrDefault(job, List.of());
  }

  @Override
  public List<Dependency> dependents(long predecessor, long after, int limit) {
    if (edges.isEmpty()) {
      return List.of();
    }
    return edges.tailMap(after, false).values().stream()
        .flatMap(List::stream)
        .filter(edge -> edge.predecessor() == predecessor)
        .limit(limit)
        .toList();
  }

  @Override
  public @Nullable DependentRun run(long job, Instant due) {
    return runs.get(new Tables.ExecutionKey(job, due));
  }

  @Override
  public List<DependentRun> openRuns(long job, int limit) {
    return Tables.of(job, runs).values().stream()
        .filter(run -> run.state() != DependentRun.State.SKIPPED)
        .limit(limit)
        .toList();
  }

  @Override
  public @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state) {
    return runs.values().stream()
        .filter(run -> run.graph() == graph && run.due().equals(due) && run.state() == state)
        .min(Comparator.comparingInt(DependentRun::depth))
        .orElse(null);
  }

  @Override
  public List<PredecessorResult> results(long job, Instant due) {
    return inputs(job, due, due).entrySet().stream()
        .filter(each -> each.getValue().outcome != null)
        .map(each -> each.getValue().named(each.getKey().name))
        .toList();
  }

  @Override
  public @Nullable String text(long job, Instant due, ExecutionNote<?> note) {
    Content content = inputs.get(Input.of(job, due, note.key()));
    return content == null ? null : content.text;
  }

  @Override
  public @Nullable OutcomeSignal firstSignal() {
    return signals.values().stream()
        .min(Comparator.comparingLong(OutcomeSignal::index))
        .orElse(null);
  }

  @Override
  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return signals.get(SignalKey.of(signal));
  }

  @Override
  public boolean hasSignals(long graph, Instant due) {
    return signals.keySet().stream().anyMatch(key -> key.graph() == graph && key.due().equals(due));
  }

  @Override
  public SequencedMap<String, String> range(
      long job, Instant due, String after, String before, int limit) {
    SequencedMap<String, String> notes = new LinkedHashMap<>();
    inputs
        .subMap(Input.of(job, due, after), false, Input.of(job, due, before), false)
        .entrySet()
        .stream()
        .limit(limit)
        .forEach(each ->
            notes.put(each.getKey().name(), Objects.requireNonNull(each.getValue().text())));
    return notes;
  }
}
