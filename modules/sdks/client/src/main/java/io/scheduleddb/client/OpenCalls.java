package io.scheduleddb.client;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls of a pass that haven't returned. Each is running, blocked in a wait, or queued for its
 * turn. It isn't thread-safe.
 */
final class OpenCalls {
  private final Set<StepCall> calls = new HashSet<>();
  private final CallOrder order;
  private final PendingWaits waits;

  OpenCalls(CallOrder order, PendingWaits waits) {
    this.order = order;
    this.waits = waits;
  }

  void add(StepCall call) {
    calls.add(call);
  }

  void addWait(StepCall call, PendingWaits.Wait wait) {
    calls.forEach(other -> other.enclosesWait |= other.encloses(call));
    waits.add(call, wait);
    order.entered(call.thread);
  }

  void remove(StepCall call) {
    calls.remove(call);
    waits.remove(call);
    order.left(call);
    wakeFirst();
  }

  /** Reports a successful step, and those inside it, to the enclosing step. */
  void noteInside(StepCall call) {
    for (StepCall outer : calls) {
      if (outer.encloses(call) && outer.isWorking.get()) {
        outer.inside.add(call.id.name());
        outer.inside.addAll(call.inside);
      }
    }
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  boolean isCurrentThreadWorking() {
    return HandlerThreads.isInsideStep()
        && calls.stream()
            .anyMatch(each -> each.isWorking.get() && each.thread.equals(Thread.currentThread()));
  }

  /** Returns whether only the end of a wait can make the handler continue. */
  boolean areAllBlocked(StoredSteps stored) {
    // A step that encloses a wait may be blocked by it.
    return !waits.isChecking()
        && order.isIdle()
        && calls.stream()
            .allMatch(call ->
                call.enclosesWait
                    || (waits.calls().contains(call) && stored.rank(call.id) == null));
  }

  /**
   * Returns the threads in other calls, if a wait could hide a branch's failure from the handler.
   */
  Set<Thread> hidingFailureOf(StepCall call) {
    return waits.calls().isEmpty()
        ? Set.of()
        : calls.stream()
            .map(each -> each.thread)
            .filter(thread -> !thread.equals(call.thread))
            .collect(Collectors.toSet());
  }

  boolean hasTurn(StepCall call, long cursor) {
    if (!call.equals(order.first())) {
      return false;
    }
    if (waits.isChecking() || calls.stream().anyMatch(this::isInRequest)) {
      // A slow request must not make its thread, or one that joins it, look absent.
      order.noteActivity();
    }
    return order.isTurnOfFirst(cursor);
  }

  private boolean isInRequest(StepCall call) {
    return !call.isQueued && !call.isWorking.get() && !waits.calls().contains(call);
  }

  boolean isFirst(StepCall call) {
    return call.equals(order.first()) || call.equals(waits.first());
  }

  void wakeFirst() {
    Stream.concat(Stream.ofNullable(order.first()), Stream.ofNullable(waits.first()))
        .forEach(StepCall::wake);
  }

  void wakeAll() {
    order.wakeAll();
    waits.calls().forEach(StepCall::wake);
  }
}
