package io.scheduleddb.client.replay;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells from a pooled thread's stack whether it still runs the task that has made a call. It
 * recognizes {@code ThreadPoolExecutor} and {@code ForkJoinPool}.
 */
final class BranchProbe implements Supplier<BranchProbe.Activity> {
  enum Activity {
    WORKING,
    ENDED,
    UNKNOWN
  }

  private final Thread thread = Thread.currentThread();
  private final Optional<String> task = taskIn(List.of(thread.getStackTrace()));
  private boolean isFinished;

  /** Returns what the branch does. The call must have returned. */
  @Override
  public Activity get() {
    if (isFinished || task.isEmpty()) {
      return isFinished ? Activity.ENDED : Activity.UNKNOWN;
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
    return thread.getState() == Thread.State.BLOCKED || isJoining(stack)
        ? Activity.UNKNOWN
        : Activity.WORKING;
  }

  /** Returns whether application code may be waiting for another branch, and not for I/O. */
  static boolean isJoining(List<StackTraceElement> stack) {
    List<String> methods =
        stack.stream().takeWhile(BranchProbe::isJdk).map(BranchProbe::nameOf).toList();
    return methods.stream()
            .anyMatch(
                each -> each.matches(".*(LockSupport\\.park|Object\\.wait|invokeAll|invokeAny)"))
        && Stream.of("java.util.", "java.lang.Thread.", "java.lang.Object.")
            .anyMatch(methods.get(methods.size() - 1)::startsWith);
  }

  /** Returns the outermost application method that a pool has called. */
  private static Optional<String> taskIn(List<StackTraceElement> stack) {
    return Stream.iterate(stack.size() - 1, i -> i >= 0, i -> i - 1)
        .map(stack::get)
        .dropWhile(each ->
            !nameOf(each).endsWith("ThreadPoolExecutor.runWorker")
                && !nameOf(each).endsWith("ForkJoinPool.runWorker"))
        .skip(1)
        .filter(each -> !isJdk(each))
        .findFirst()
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
