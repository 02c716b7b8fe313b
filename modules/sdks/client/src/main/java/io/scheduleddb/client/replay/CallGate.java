package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Admits calls to a pass, and decides when a new one may start. */
final class CallGate {
  /** Leaves room for calls in the {@code finally} block of every branch. */
  private static final int MAX_REFUSED_CALLS = 5000;

  private static final Duration REFUSAL_PAUSE = Duration.ofMillis(100);

  private final PassState pass;
  private final StepNames names;
  private final PassDriver driver;
  private final FinalFailures failures;
  private int refusedCalls;

  /** The message for calls after the handler and its interceptors have ended. */
  volatile @Nullable String endedAs;

  CallGate(PassState pass, StepNames names, PassDriver driver, FinalFailures failures) {
    this.pass = pass;
    this.names = names;
    this.driver = driver;
    this.failures = failures;
  }

  /**
   * Returns the caller's branch, which must {@link #leave}.
   *
   * @param call describes the call for messages
   * @param isPlainStep whether it may be inside a step
   */
  Branch enter(String call, boolean isPlainStep) {
    Branch branch;
    synchronized (pass) {
      branch = callersBranch(call);
      if (!branch.isUnwound && (pass.ending == null || pass.ending instanceof Ending.Probe)) {
        admit(branch, call, isPlainStep);
        return branch;
      }
    }
    if (pass.locked(() -> ++refusedCalls > MAX_REFUSED_CALLS)) {
      pass.host.warn(
          "loop",
          "keeps calling steps after its pass has ended; in a loop, never catch JobSuspension");
      LockSupport.parkNanos(REFUSAL_PAUSE.toNanos());
    }
    throw pass.unwind(branch);
  }

  private Branch callersBranch(String call) {
    Branch branch = pass.current();
    Thread caller = branch == null ? null : branch.caller;
    if (endedAs != null) {
      // A future is likely to hide the exception.
      pass.host.warn("ended", "calls %s after it has ended, which has no effect".formatted(call));
      throw new IllegalStateException(endedAs);
    } else if (branch == null || (caller != null && !caller.equals(Thread.currentThread()))) {
      throw pass.fail(
          pass.host.newFailure(
              "%s was called on a thread that is not the handler's; run concurrent calls with job.all(() -> job.step(...), () -> job.sleep(...)), and wait for the first of several events with waitForAny"
                  .formatted(call),
              false));
    }
    return branch;
  }

  private void admit(Branch branch, String call, boolean isPlainStep) {
    RunningStep outer = branch.steps.peek();
    if (outer != null && outer.isTry) {
      throw pass.reject(
          "%s was called inside tryStep(\"%s\"), whose tries would repeat it; call them one after the other, or retry several steps as a child with call",
          call, outer.id.name());
    } else if (outer != null && !isPlainStep) {
      throw pass.reject(
          "%s was called inside a step, whose work would run again; call it between steps", call);
    }
    StepId caught = pass.stored.caughtError;
    if (caught != null) {
      pass.fail(
          pass.host.newFailure(
              "release 1.5 has stored a caught exception of the step %s, which a handler no longer gets; let a 1.5 worker finish this execution, or redeliver it with restart"
                  .formatted(caught),
              false));
      throw pass.unwind(branch);
    }
    branch.caller = Thread.currentThread();
    pass.noteActivity();
  }

  void leave(Branch branch) {
    synchronized (pass) {
      if (branch.steps.isEmpty()) {
        branch.caller = null;
      }
      pass.noteActivity();
    }
  }

  /** Returns the next use of a name, which stays pending until {@link StepNames#release}. */
  StepId claim(Branch branch, String name, String kind) {
    synchronized (pass) {
      StepId id = names.begin(branch, name, kind);
      if (branch.steps.isEmpty()) {
        pass.history.reach(id);
      }
      return id;
    }
  }

  /** Returns once a call that isn't stored may start, and stores the failures that led to it. */
  void start(Branch branch, StepId id, boolean hasEffect) {
    Branch.Held held = new Branch.Held(id, hasEffect);
    if (pass.locked(() -> pass.history.obstacle(held).isPresent())) {
      driver.block(branch, held);
    }
    if (pass.locked(() -> pass.ending == null) && !pass.host.isStopped()) {
      failures.storeSeenBy(branch);
    }
    synchronized (pass) {
      if (pass.ending != null) {
        throw pass.unwind(branch);
      }
      pass.started += hasEffect ? 1 : 0;
    }
  }
}
