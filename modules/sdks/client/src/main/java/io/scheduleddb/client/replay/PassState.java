package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branches of a pass, and how it has ended. A handler can catch anything, so an ending is
 * recorded here before it is thrown.
 */
final class PassState {
  private static final Duration LONGEST_MARGIN = Duration.ofSeconds(5);

  final PassHost host;
  final StoredSteps stored;
  final PassMarks marks;
  final History history;
  final Branch root = new Branch(null, new Object());

  /** The running branches of {@code all}, in the order in which they have started. */
  final Map<Thread, Branch> forked = new LinkedHashMap<>();

  /** The branches that have thrown while their call of {@code all} waits for others. */
  final List<Branch> failedBranches = new ArrayList<>();

  private final HandlerThreads threads;

  @Nullable Ending ending;
  boolean hadConcurrency;

  /** The number of steps and groups that this pass has started. */
  int started;

  /** When a branch last began, ended or changed its state, as a {@link System#nanoTime}. */
  long activeAt = System.nanoTime();

  PassState(Map<String, ?> lease, PassHost host, HandlerThreads threads, Set<StepId> proven) {
    this.host = host;
    this.threads = threads;
    stored = new StoredSteps(lease);
    marks = new PassMarks(lease);
    history = new History(stored, marks, proven);
  }

  synchronized <T extends @Nullable Object> T locked(Supplier<T> action) {
    return action.get();
  }

  synchronized boolean isDone(StepId id) {
    return stored.isDone(id);
  }

  /** Returns the entry of a step that is done. */
  synchronized StepEntry entryOf(StepId id) {
    return Objects.requireNonNull(stored.get(id));
  }

  /** Returns the branch of the current thread, or null if it has none. */
  @Nullable Branch current() {
    Thread thread = Thread.currentThread();
    return threads.contains(thread) ? root : forked.get(thread);
  }

  List<Branch> branches() {
    return Stream.concat(Stream.of(root), forked.values().stream()).toList();
  }

  void noteActivity() {
    activeAt = System.nanoTime();
    if (root.isParked()) {
      root.unpark();
    }
  }

  /** Unwinds all blocked calls. */
  void end(Ending reason) {
    ending = reason;
    for (Branch branch : branches()) {
      if (branch.blocker != null) {
        branch.blocker = null;
        branch.isUnwound = true;
        branch.unpark();
      }
    }
  }

  /** Returns the error that unwinds a branch. */
  synchronized Error unwind(Branch branch) {
    branch.isUnwound = true;
    return host.newSuspension();
  }

  synchronized <T extends Throwable> T fail(T error) {
    if (!(ending instanceof Ending.Fail)) {
      end(new Ending.Fail(error));
    }
    return error;
  }

  /** Fails the execution for a misuse. */
  RuntimeException reject(String format, Object... arguments) {
    return fail(host.newFailure(format.formatted(arguments), true));
  }

  /** Returns how long before the work timeout a pass ends, so that its reports arrive in time. */
  Duration margin() {
    return Collections.min(List.of(LONGEST_MARGIN, host.workTimeout().dividedBy(4)));
  }

  Duration timeUntilMargin() {
    return host.workTimeout().minus(margin()).minus(host.elapsed());
  }
}
