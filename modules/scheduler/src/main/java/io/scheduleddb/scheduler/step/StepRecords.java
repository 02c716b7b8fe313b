package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The steps and children of one execution.
///
/// Each record is an [ExecutionNote], so it counts toward quotas and is purged with the history.
/// The keys have this order, in which a purge also deletes them:
///
/// 1. The [StepState]. Without it, the other records are never read.
/// 2. For each generation: values, children, [OpenDescendants], the results of children, and then
///    the steps. So the records that a completion or a restart makes obsolete are one range, from
///    [#FIRST_KEY].
public record StepRecords(NoteStore.Reader notes, long job, Instant due, StepState state) {
  public static final String FIRST_KEY = "#";

  private static final ExecutionNote PARENT = new ExecutionNote("!parent");
  private static final String VALUE = "a";
  private static final String CHILD = "c";
  private static final String CHILD_RESULT = "r";
  private static final String STEP = "s";

  /// Returns the records of an execution, or null if it has never stored a step or suspended.
  public static @Nullable StepRecords of(NoteStore.Reader notes, long job, Instant due) {
    String text = notes.note(job, due, ExecutionNote.STEPS);
    return text == null
        ? null
        : new StepRecords(notes, job, due, StepState.read(StepCodec.decode(text)));
  }

  /// Returns whether an execution has records other than its state, which a purge deletes first.
  public static boolean hasRemains(NoteStore.Reader notes, long job, Instant due) {
    return !notes.range(job, due, FIRST_KEY, FIRST_KEY + "~", 1).isEmpty();
  }

  /// Returns the state of an open execution, which is empty if it has no records.
  public static StepState stateOf(NoteStore.Reader notes, SlotEntry entry) {
    StepRecords records = of(notes, entry.job(), entry.due());
    return records == null ? new StepState() : records.state;
  }

  /// Returns the parent of a job, or null if it isn't a child. An ordinary job needs no query.
  public static @Nullable ParentLink parentOf(NoteStore.Reader notes, Job job) {
    String text =
        job.spec().labels().containsKey(ParentLink.LABEL)
            ? notes.note(job.number(), DependentRun.ONCE, PARENT)
            : null;
    return text == null ? null : StepCodec.link(text);
  }

  public static void link(NoteStore.Writer store, long child, ParentLink link) {
    store.putNote(
        child, DependentRun.ONCE, PARENT, StepCodec.encode(out -> StepCodec.write(out, link)));
  }

  public @Nullable StoredStep step(@Nullable String name) {
    String text = name == null ? null : get(STEP, name);
    return name == null || text == null ? null : StepCodec.step(name, text);
  }

  /// Returns the sleep or group that the execution is suspended for, or null.
  public @Nullable StoredStep awaited() {
    return state.awaitsLastStep ? step(state.lastStep) : null;
  }

  /// Returns all steps, in the order of creation.
  public List<StoredStep> steps() {
    return range(STEP, "", StepLimits.MAX_STEPS).entrySet().stream()
        .map(each -> StepCodec.step(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingInt(StoredStep::number))
        .toList();
  }

  public StepList list() {
    return new StepList(
        state.restarts,
        steps(),
        state.isCompleted ? Map.of() : range(VALUE, "", StepLimits.MAX_STEPS));
  }

  public @Nullable String value(String name) {
    return get(VALUE, name);
  }

  public @Nullable ChildRecord child(StoredStep group, String key) {
    String text = get(CHILD + group.number(), key);
    return text == null ? null : StepCodec.child(text);
  }

  public @Nullable String childResult(StoredStep group, String key) {
    return get(CHILD_RESULT + group.number(), key);
  }

  /// Returns the children whose keys follow `after`. Each result is read when it is consumed.
  public Stream<ChildResult> children(StoredStep group, String after, int limit) {
    return range(CHILD + group.number(), after, limit).entrySet().stream()
        .map(each -> {
          ChildRecord child = StepCodec.child(each.getValue());
          Outcome outcome = child.seenIn(group.group());
          return new ChildResult(
              each.getKey(),
              child.id(),
              outcome,
              outcome == Outcome.COMPLETED
                  ? ExecutionInputs.asResult(childResult(group, each.getKey()))
                  : null);
        });
  }

  /// Returns the key before which all records are obsolete.
  public String obsoleteBefore() {
    return key(state.isCompleted ? STEP : "", "");
  }

  public void save(NoteStore.Writer store) {
    store.putNote(job, due, ExecutionNote.STEPS, StepCodec.encode(state::write));
  }

  public void putStep(NoteStore.Writer store, StoredStep step) {
    put(store, STEP, step.name(), StepCodec.encode(out -> StepCodec.write(out, step)));
  }

  public void putValue(NoteStore.Writer store, String name, String value) {
    put(store, VALUE, name, value);
  }

  public void putChild(NoteStore.Writer store, StoredStep group, String key, ChildRecord child) {
    put(store, CHILD + group.number(), key, StepCodec.encode(out -> StepCodec.write(out, child)));
  }

  public void putChildResult(
      NoteStore.Writer store, StoredStep group, String key, @Nullable String result) {
    put(store, CHILD_RESULT + group.number(), key, result);
  }

  private void put(NoteStore.Writer store, String kind, String name, @Nullable String text) {
    store.putNote(job, due, new ExecutionNote(key(kind, name)), text);
  }

  private @Nullable String get(String kind, String name) {
    return notes.note(job, due, new ExecutionNote(key(kind, name)));
  }

  private Map<String, String> range(String kind, String after, int limit) {
    String prefix = key(kind, "");
    Map<String, String> byName = new LinkedHashMap<>();
    notes
        .range(job, due, prefix + after, prefix.replace('.', '/'), limit)
        .forEach((key, text) -> byName.put(key.substring(prefix.length()), text));
    return byName;
  }

  /// The separator sorts before digits and letters, and directly before `/`.
  static String key(long generation, String kind, String name) {
    return FIRST_KEY + HexFormat.of().toHexDigits(generation) + kind + "." + name;
  }

  private String key(String kind, String name) {
    return key(state.generation, kind, name);
  }
}
