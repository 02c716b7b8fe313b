package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.PassMarks.MarkType;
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
  private final HandlerThreads threads;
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
      HandlerThreads threads,
      StepNames names,
      CallOrder order,
      CaughtFailures caught,
      LateCalls late,
      PassGate gate) {
    this.pass = pass;
    this.threads = threads;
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
      boolean isBranch = threads.isBranch();
      if (!late.unwound.contains(Thread.currentThread()) && (isBranch || pass.isOpen())) {
        caught.calling(isBranch, !kind.equals("step"));
      }
      StepCall call = new StepCall(names.next(name), kind, isBranch);
      admit(call, method);
      if (caught.previousTry(call) == null && gate.repeatsPassFor(call)) {
        throw unwind(call);
      }
      pass.hasBranches |= !call.isNested && (isBranch || threads.hasForked());
      pass.calls.add(call);
      boolean mayBeLoser = gate.races.mayBeLoser(call);
      gate.entered(call);
      order.enter(call, mayBeLoser, caught.previousTry(call) != null);
      call.isTask.set(threads.isTask());
      if (isBranch && !call.isNested && !call.isTask.get()) {
        call.probe = pass.timer.probe();
      }
      return call;
    }
  }

  private void admit(StepCall call, String method) {
    if (!call.isStep() && isWorking()) {
      throw pass.reject(
          INSIDE_STEP, method + (call.isSnooze() ? "()" : "(\"" + call.id.name() + "\")"));
    }
    RuntimeException overtaken = pass.failure == null ? order.lateClaim(call) : null;
    if (overtaken != null) {
      late.wake();
      throw pass.fail(overtaken);
    }
    if (pass.suspension != null && pass.failure == null && !isWorking()) {
      gate.races.arrivedLate(call);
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

  private boolean isWorking() {
    return pass.calls.stream()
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
      if (!gate.races.mayHaveWon(call)) {
        pass.marks.add(call.isStep() ? MarkType.FREE : MarkType.CANCELLED, call.markId);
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
      threads.left(call);
      gate.noteActivity();
    }
  }
}
