package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The steps and children of one execution.
///
/// Each record is an [ExecutionNote], so it counts toward quotas and is purged with the history.
/// The keys have this order, in which a purge also deletes them:
///
/// 1. The [StepState]. Without it, the other records are never read.
/// 2. For each generation: values, the records of [ChildList], marks, the list of open waits, and
///    then the steps and the IDs of [EventList]. So the records that a completion or a restart
///    makes obsolete are one range, from [#FIRST_KEY].
public record StepRecords(NoteStore.Reader notes, long job, Instant due, StepState state) {
  public static final String FIRST_KEY = "#";

  private static final ExecutionNote<String> PARENT = ExecutionNote.text("!parent");
  private static final String VALUE = "a";
  private static final String MARK = "m";
  private static final String OPEN_WAIT = "o";
  private static final int FEW_WAITS = 4;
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

  /// Returns whether any child of an execution currently has an outcome other than `completed`.
  public static boolean hasFailedChildren(NoteStore.Reader notes, long job, Instant due) {
    StepRecords records = of(notes, job, due);
    return records != null
        && records.state.children > 0
        && records.steps().stream().anyMatch(step -> step.group().current().unsuccessful() > 0);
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

  /// Returns the waits that have begun and not ended, the earliest deadline first.
  public List<StoredStep> openWaits() {
    List<String> names = new ArrayList<>(range(openWaitKind(), "", StepLimits.MAX_STEPS).keySet());
    Optional.ofNullable(LegacyWaits.open(state)).ifPresent(names::add);
    return names.stream()
        .flatMap(name -> Stream.ofNullable(step(name)))
        .filter(step -> !step.isDone())
        .sorted(
            Comparator.comparing((StoredStep step) -> Objects.requireNonNull(step.until()))
                .thenComparingInt(StoredStep::number))
        .toList();
  }

  /// Returns whether a step is among the [#openWaits].
  public boolean isOpenWait(StoredStep step) {
    return !step.isDone()
        && step.until() != null
        && (step.name().equals(LegacyWaits.open(state))
            || get(openWaitKind(), step.name()) != null);
  }

  /// Adds a wait, which must be [StepState#lastStep], to the [#openWaits].
  public void open(NoteStore.Writer store, StoredStep wait) {
    if (!LegacyWaits.begin(state)) {
      put(store, openWaitKind(), wait.name(), "");
    }
  }

  /// Empties the [#openWaits]. Each keeps its deadline, in case a redelivery begins it again.
  public void abandonWaits(NoteStore.Writer store) {
    state.endSuspension();
    Set<String> names = range(openWaitKind(), "", FEW_WAITS + 1).keySet();
    if (names.size() > FEW_WAITS) {
      // Their records go with those of the steps.
      state.waitRound++;
    } else {
      names.forEach(name -> put(store, openWaitKind(), name, null));
    }
  }

  /// Returns whether it has so many [#openWaits] that an operation on all executions of its job
  /// must not read them.
  public boolean hasManyOpenWaits() {
    return range(openWaitKind(), "", FEW_WAITS + 1).size() > FEW_WAITS;
  }

  /// Returns whether it has [#openWaits] other than that of [LegacyWaits].
  public boolean hasListedWaits() {
    return !range(openWaitKind(), "", 1).isEmpty();
  }

  private String openWaitKind() {
    return state.waitRound == 0 ? OPEN_WAIT : OPEN_WAIT + state.waitRound;
  }

  /// Stores that a step or wait has finished, with the next order, and returns it.
  public StoredStep finish(NoteStore.Writer store, StoredStep step, Instant now) {
    StoredStep done = step.ended(now).withOrder(state.nextOrder());
    putStep(store, done);
    if (step.kind().isWait()) {
      state.lastWaitOrder = done.storedOrder();
      put(store, openWaitKind(), step.name(), null);
    }
    return done;
  }

  /// Returns all steps, in the order of creation.
  public List<StoredStep> steps() {
    return range(STEP, "", StepLimits.MAX_STEPS).entrySet().stream()
        .map(each -> StepCodec.step(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingInt(StoredStep::number))
        .toList();
  }

  public StepList list() {
    List<StoredStep> steps = steps();
    return list(steps, state.isCompleted ? Map.of() : range(VALUE, "", StepLimits.MAX_STEPS));
  }

  /// Returns the waits that have ended with a higher order than `order`.
  public StepList waitsEndedAfter(int order) {
    List<StoredStep> ended =
        state.lastWaitOrder <= order
            ? List.of()
            : steps().stream()
                .filter(step -> step.kind().isWait() && step.isDone() && step.order() > order)
                .toList();
    Map<String, String> values = new LinkedHashMap<>();
    ended.forEach(step -> values.computeIfAbsent(step.name(), this::value));
    return list(ended, values);
  }

  private StepList list(List<StoredStep> steps, Map<String, String> values) {
    Map<String, List<ChildResult>> failures = new LinkedHashMap<>();
    for (StoredStep step : steps) {
      if (!state.isCompleted && step.group().counts().unsuccessful() > 0) {
        failures.put(step.name(), children(step).firstFailures());
      }
    }
    return new StepList(state.restarts, steps, values, failures);
  }

  public @Nullable String value(String name) {
    return get(VALUE, name);
  }

  public boolean hasEventIds() {
    return !range(EventList.ID, "", 1).isEmpty();
  }

  public List<String> marks() {
    return state.marks == 0
        ? List.of()
        : List.copyOf(range(MARK, "", StepLimits.MAX_MARKS).keySet());
  }

  public boolean hasMark(String mark) {
    return get(MARK, mark) != null;
  }

  /// Adds marks that it doesn't have yet, and saves the state.
  public void addMarks(NoteStore.Writer store, List<String> marks) {
    marks.forEach(mark -> put(store, MARK, mark, ""));
    state.marks += marks.size();
    save(store);
  }

  public EventList events(String name) {
    return new EventList(this, name);
  }

  public ChildList children(StoredStep group) {
    return new ChildList(this, group);
  }

  public @Nullable ChildRecord child(StoredStep group, String key) {
    return children(group).child(key);
  }

  public boolean hasOpenDescendants() {
    return state.openChildren > 0 || new OpenDescendants(job, due).next(notes, 0) != null;
  }

  /// Returns the key before which all records are obsolete.
  public String obsoleteBefore() {
    return key(state.isCompleted ? STEP : "", "");
  }

  public void save(NoteStore.Writer store) {
    store.putNote(job, due, ExecutionNote.STEPS, StepCodec.encode(state::write));
  }

  /// Gives the state, steps, values, marks and event IDs to another execution of the job, which
  /// must have none. Children and open waits can't move, because other records refer to their
  /// execution.
  public void moveTo(NoteStore.Writer store, Instant otherDue) {
    StepRecords other = new StepRecords(notes, job, otherDue, state);
    for (String kind : List.of(VALUE, MARK, STEP, EventList.ID)) {
      range(kind, "", Math.max(StepLimits.MAX_STEPS, state.marks))
          .forEach((name, text) -> {
            put(store, kind, name, null);
            other.put(store, kind, name, text);
          });
    }
    store.putNote(job, due, ExecutionNote.STEPS, null);
    other.save(store);
  }

  public void putStep(NoteStore.Writer store, StoredStep step) {
    put(store, STEP, step.name(), StepCodec.encode(out -> StepCodec.write(out, step)));
  }

  public void putValue(NoteStore.Writer store, String name, String value) {
    put(store, VALUE, name, value);
  }

  void put(NoteStore.Writer store, String kind, String name, @Nullable String text) {
    store.putNote(job, due, ExecutionNote.text(key(kind, name)), text);
  }

  @Nullable String get(String kind, String name) {
    return notes.note(job, due, ExecutionNote.text(key(kind, name)));
  }

  Map<String, String> range(String kind, String after, int limit) {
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
