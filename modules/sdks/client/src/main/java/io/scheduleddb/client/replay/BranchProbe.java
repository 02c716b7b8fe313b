package io.scheduleddb.client.replay;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Determines from a thread's stack whether it is still at work on the task that has made a call.
 *
 * <p>Nothing else distinguishes {@code anyOf}, whose winner reads after its last call, from {@code
 * allOf} with a finished branch. The first must not be suspended, and the second must not wait.
 */
final class BranchProbe implements Supplier<BranchProbe.Activity> {
  enum Activity {
    WORKING,
    /** It waits for the result of another thread, which may do its work or may be a branch. */
    AWAITING,
    /** It waits for a lock, a permit or a queue. */
    BLOCKED,
    ENDED
  }

  private final Thread thread = Thread.currentThread();
  private final Optional<String> task = taskIn(List.of(thread.getStackTrace()));
  private boolean isFinished;

  /** Returns what the branch does. The call must have returned. */
  @Override
  public Activity get() {
    if (isFinished || !thread.isAlive()) {
      return Activity.ENDED;
    }
    List<StackTraceElement> stack = List.of(thread.getStackTrace());
    // A thread that is parked in a call has been given to another job.
    isFinished =
        !taskIn(stack).equals(task)
            || stack.stream()
                .anyMatch(each -> each.getClassName().equals(PassGate.class.getName()));
    if (isFinished) {
      return Activity.ENDED;
    }
    if (!isJoining(stack)) {
      return thread.getState() == Thread.State.BLOCKED ? Activity.BLOCKED : Activity.WORKING;
    }
    boolean awaitsResult =
        stack.stream()
            .takeWhile(BranchProbe::isJdk)
            .map(BranchProbe::nameOf)
            .anyMatch(each ->
                each.matches(".*(Future|Executor|ForkJoinTask|CountDownLatch|Thread\\.join).*"));
    // The tasks of invokeAll and invokeAny are usually branches, which have their own probes.
    boolean hasBranches =
        stack.stream().anyMatch(each -> each.getMethodName().matches("invokeAll|invokeAny"));
    return awaitsResult && !hasBranches ? Activity.AWAITING : Activity.BLOCKED;
  }

  /**
   * Returns whether the current thread runs a task as {@code invokeAll} submits it. {@code
   * invokeAny}, a completion service and a completable future wrap theirs differently.
   */
  static boolean isPlainTask() {
    List<String> methods =
        Stream.of(Thread.currentThread().getStackTrace()).map(BranchProbe::nameOf).toList();
    return methods.stream().filter("java.util.concurrent.FutureTask.run"::equals).count() == 1
        && methods.stream().noneMatch(each -> each.contains("CompletableFuture"));
  }

  /** Returns whether application code may be waiting for another branch, and not for I/O. */
  static boolean isJoining(List<StackTraceElement> stack) {
    List<String> methods =
        stack.stream().takeWhile(BranchProbe::isJdk).map(BranchProbe::nameOf).toList();
    return methods.stream()
            .anyMatch(each ->
                each.matches(
                    ".*(LockSupport\\.park|Future.*\\.get|(Queue|Deque)\\.poll.*|Object\\.wait|invokeAll|invokeAny)"))
        && Stream.of("java.util.", "java.lang.Thread.", "java.lang.Object.")
            .anyMatch(methods.get(methods.size() - 1)::startsWith);
  }

  /** Returns the outermost application method, or in a pool the one that the pool has called. */
  private static Optional<String> taskIn(List<StackTraceElement> stack) {
    return stack.stream()
        .takeWhile(each -> !each.getMethodName().equals("runWorker"))
        .filter(each -> !isJdk(each))
        .reduce((inner, outer) -> outer)
        .map(BranchProbe::nameOf);
  }

  private static boolean isJdk(StackTraceElement frame) {
    // Only some stack traces include hidden classes, such as those of lambdas.
    String name = frame.getClassName();
    return name.contains("/") || Stream.of("java.", "jdk.", "sun.").anyMatch(name::startsWith);
  }

  private static String nameOf(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }
}
