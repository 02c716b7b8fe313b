package io.scheduleddb.client.replay;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Admits calls to a pass, and unwinds those that are cancelled or come after its end. */
final class CallGuard {
  /** Leaves room for a call in the {@code finally} block of every branch. */
  private static final int MAX_REFUSED_CALLS = 5000;

  private static final long REFUSAL_PAUSE_MS = 100;
  static final String INSIDE_STEP =
      "%s was called inside a step, whose work would run again; wait between steps";

  private final PassState pass;
  private final StepNames names;
  private final CallOrder order;
  private final CaughtFailures caught;
  private final LateCalls late;
  private final PassGate gate;
  private int refusedCalls;

  /** The message for calls after the handler and its interceptors have ended. */
  volatile @Nullable String endedAs;

  CallGuard(
      PassState pass,
      StepNames names,
      CallOrder order,
      CaughtFailures caught,
      LateCalls late,
      PassGate gate) {
    this.pass = pass;
    this.names = names;
    this.order = order;
    this.caught = caught;
    this.late = late;
    this.gate = gate;
  }

  StepCall enter(String method, String name, String kind) {
    if (pass.locked(() -> !pass.isOpen() && ++refusedCalls > MAX_REFUSED_CALLS)) {
      pass.host.warn(
          "loop",
          "keeps calling steps after its pass has ended; in a loop, rethrow the exceptions that you do not expect, and never catch JobSuspension");
      long end = pass.timer.millis() + REFUSAL_PAUSE_MS;
      pass.timer.await(() -> pass.timer.millis() >= end);
      // Few loops catch an error.
      throw pass.host.newSuspension();
    }
    synchronized (pass) {
      boolean isBranch = pass.threads.isBranch();
      if (!late.unwound.contains(Thread.currentThread()) && (isBranch || pass.isOpen())) {
        caught.calling(isBranch, !kind.equals("step"));
      }
      StepCall call = new StepCall(names.next(name), method, kind, isBranch, ++pass.serial);
      admit(call);
      pass.hasBranches |= !call.isNested && (isBranch || pass.threads.hasForked());
      boolean isRetry = caught.previousTry(call) != null;
      if (!isRetry && !call.isNested && !pass.isSequential() && gate.races.needsTrial(call)) {
        gate.repeatPass();
        throw unwind(call);
      }
      pass.calls.add(call);
      gate.entered(call);
      order.enter(call, isRetry);
      if (isBranch && !call.isNested) {
        call.probe = pass.timer.probe();
      }
      return call;
    }
  }

  private void admit(StepCall call) {
    if (!call.isStep() && isWorking()) {
      throw pass.reject(
          INSIDE_STEP, call.method + (call.isSnooze() ? "()" : "(\"" + call.givenName() + "\")"));
    }
    if (isWorking()) {
      refuseNestedTries(call);
    }
    RuntimeException overtaken = pass.isOpen() ? gate.races.changedWinner(call) : null;
    if (overtaken == null && pass.failure == null) {
      overtaken = order.expired.lateClaim(call);
    }
    if (overtaken != null) {
      late.wake();
      throw pass.fail(overtaken);
    }
    if (pass.suspension != null && pass.failure == null && !isWorking()) {
      late.arrived(call);
    }
    if (endedAs != null) {
      throw new IllegalStateException(endedAs);
    }
    if (!pass.isOpen()) {
      requireActive(call);
    }
    if (!call.isSnooze()) {
      names.begin(call, isWorking());
    }
  }

  /** A backoff can't be inside a step, and a further try would repeat the names inside it. */
  private void refuseNestedTries(StepCall call) {
    for (StepCall outer : pass.calls) {
      if (outer.encloses(call)
          && (outer.method.equals(Tries.METHOD) || call.method.equals(Tries.METHOD))) {
        throw pass.reject(
            "%s(\"%s\") was called inside %s(\"%s\"), but tryStep can't be nested with steps; call them one after the other, or retry several steps as a child with call",
            call.method, call.id.name(), outer.method, outer.id.name());
      }
    }
  }

  private boolean isWorking() {
    return HandlerThreads.enclosingWork() != null
        && pass.calls.stream()
            .anyMatch(each -> each.isWorking.get() && each.thread.equals(Thread.currentThread()));
  }

  void requireActive(StepCall call) {
    synchronized (pass) {
      if (pass.failure != null) {
        throw new IllegalStateException("the attempt has already failed", pass.failure);
      } else if (gate.isCancelled(call) || !(pass.isOpen() || isWorking())) {
        throw unwind(call);
      }
    }
  }

  /** Returns the suspension to throw, or throws the cancellation of a branch. */
  Error unwind(StepCall call) {
    synchronized (pass) {
      late.unwound.add(call.thread);
      if (gate.isCancelled(call)) {
        cancel(call);
        throw new CancellationException("the thread that called " + call.id + " was interrupted");
      }
      return pass.host.newSuspension();
    }
  }

  void cancel(StepCall call) {
    if (pass.isOpen() && !call.isSnooze() && !call.isDelivered) {
      // A result that an earlier pass has received may have been cancelled by a wrong winner.
      if (pass.rank(call).order() > pass.history().horizon) {
        pass.marks.add(call.isStep() ? Mark.FREE : Mark.CANCELLED, call.markId());
      }
      pass.hasDecided = true;
    }
  }

  void leave(StepCall call) {
    synchronized (pass) {
      pass.calls.remove(call);
      if (call.isStep()) {
        names.allowRetry(call.id);
      }
      pass.threads.left(call);
      gate.noteActivity();
    }
  }
}
