package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call of a step or a wait. Its thread stays in the call until the call has its turn. */
final class StepCall {
  enum Phase {
    /** Its thread runs work, sends a request or is about to return. */
    ACTIVE,
    /** It is a new step that lets the stored results go first. */
    STARTING,
    WAITING,
    /** It has a result, which hasn't been delivered. */
    READY
  }

  /** The kind of a {@code waitForAny}, which blocks like a wait but is stored as a step. */
  static final String CHOICE = "choice";

  final StepId id;
  final int serial;
  final String kind;

  /** The method that the handler has called. */
  final String method;

  final Thread thread = Thread.currentThread();
  final boolean isBranch;

  /** True while the step's work runs. The threads that the work starts inherit it. */
  final AtomicBoolean isWorking = new AtomicBoolean();

  private final @Nullable AtomicBoolean enclosing = HandlerThreads.enclosingWork();
  final boolean isNested = enclosing != null;

  /** The names of the steps that have succeeded inside it, at any depth. */
  final Set<String> inside = new LinkedHashSet<>();

  /** Reports whether its branch is still at work after it has returned. */
  Supplier<Activity> probe = () -> Activity.ENDED;

  /** The last call that has returned to its branch. */
  @Nullable StepCall previous;

  /** The mark that records it if it is concurrent. */
  Mark role;

  private @Nullable String markId;
  boolean isDelivered;

  /** Whether it was delivered while earlier calls were missing. */
  boolean wasOutOfTurn;

  Phase phase = Phase.ACTIVE;
  @Nullable PendingWait wait;

  /** The highest order that the handler had received when it first made the call. */
  long since;

  Rank rank = Rank.UNFINISHED;

  /** Whether no earlier pass is known to have made the call. */
  boolean isNew;

  /** Whether it is new, although an earlier pass got further. */
  boolean isAdded;

  /** Whether a thread that this step's work started has waited. */
  boolean enclosesWait;

  /** The time since the last activity that must pass before its result is delivered. */
  long delayMs;

  StepCall(StepId id, String method, String kind, boolean isBranch, int serial) {
    this.id = id;
    this.serial = serial;
    this.role = isBranch ? Mark.BRANCH : Mark.HANDLER;
    this.method = method;
    this.kind = kind;
    this.isBranch = isBranch;
  }

  String markId() {
    if (markId == null) {
      markId = id.markId();
    }
    return markId;
  }

  /** Returns the name that the handler has passed. */
  String givenName() {
    String name = id.name();
    return kind.equals(CHOICE) ? name.substring(0, name.length() - Choice.DECISION.length()) : name;
  }

  boolean isStep() {
    return kind.equals("step");
  }

  String storedKind() {
    return kind.equals(CHOICE) ? "step" : kind;
  }

  boolean isSnooze() {
    return kind.equals("snooze");
  }

  boolean encloses(StepCall other) {
    return isWorking.equals(other.enclosing);
  }

  /** Returns whether both are inside the same step, or inside none. */
  boolean isBeside(StepCall other) {
    return Objects.equals(enclosing, other.enclosing);
  }
}
