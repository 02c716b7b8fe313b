// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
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
    /** It waits for a future, a lock or a queue, and so perhaps for another branch. */
    BLOCKED,
    ENDED
  }

  private static final Predicate<String> BLOCKS =
      Pattern.compile(
              ".*(LockSupport\\.park|Future.*\\.get|(Queue|Deque)\\.poll.*|Object\\.wait|invokeAll|invokeAny)")
          .asMatchPredicate();

  private final Thread thread = Thread.currentThread();

  /** Most probes are never read, and a throwable resolves its frames only on demand. */
  private final Throwable origin = new Throwable();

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
        !taskIn(stack).equals(taskIn(List.of(origin.getStackTrace())))
            || stack.stream()
                .anyMatch(each -> each.getClassName().equals(PassGate.class.getName()));
    if (isFinished) {
      return Activity.ENDED;
    }
    return isJoining(stack) || thread.getState() == Thread.State.BLOCKED
        ? Activity.BLOCKED
        : Activity.WORKING;
  }

  /** Returns whether application code may be waiting for another branch, and not for I/O. */
  static boolean isJoining(List<StackTraceElement> stack) {
    List<String> methods =
        stack.stream().takeWhile(BranchProbe::isJdk).map(BranchProbe::nameOf).toList();
    return methods.stream().anyMatch(BLOCKS)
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
