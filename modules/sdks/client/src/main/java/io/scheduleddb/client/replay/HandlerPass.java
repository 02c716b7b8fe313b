package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.StepCall.Phase;
import io.scheduleddb.client.replay.WorkerNotes.Note;
import io.scheduleddb.client.text.ErrorText;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One pass of a handler through its steps and waits, which any of its threads can call. */
public final class HandlerPass {
  private final PassState pass;
  private final StepNames names;
  private final CallOrder order;
  private final CaughtFailures caught;
  private final PassReports reports;
  private final PassGate gate;
  private final PassOutcome outcome;
  private final CallGuard guard;
  private final Tries tries;
  private final Choices choices;

  /** Runs a step and returns its value as JSON, or prepares a wait. */
  @FunctionalInterface
  public interface Work<T extends @Nullable Object, E extends Exception> {
    T run(StepId id) throws E;
  }

  public HandlerPass(Map<String, ?> lease, PassHost host, HandlerThreads threads) {
    this(lease, host, threads, new PassTimer());
  }

  HandlerPass(Map<String, ?> lease, PassHost host, HandlerThreads threads, PassTimer timer) {
    pass = new PassState(lease, host, threads, timer);
    names = new StepNames(pass);
    order = new CallOrder(pass);
    caught = new CaughtFailures(pass, names);
    LateCalls late = new LateCalls(pass, order.limit);
    reports = new PassReports(pass, caught);
    gate = new PassGate(pass, order, late, reports, caught);
    guard = new CallGuard(pass, names, order, caught, late, gate);
    outcome = new PassOutcome(pass, order, caught, late, reports, gate);
    tries = new Tries(this, pass, names);
    choices = new Choices(this, pass, names);
  }

  public Tries tries() {
    return tries;
  }

  public Choices choices() {
    return choices;
  }

  public PassOutcome outcome() {
    return outcome;
  }

  /** Returns the text from which the idempotency key of a step is derived. */
  public String keyText(String name) {
    return pass.locked(() -> names.keyText(name));
  }

  /** Fails the attempt, even if the handler catches the returned exception. */
  public <T extends Throwable> T fail(T error) {
    return pass.fail(error);
  }

  public void checkLength(String subject, String name) {
    names.checkLength(subject, name);
  }

  /** Returns whether all children of a group have been created. */
  public boolean isSealed(StepId group) {
    return pass.locked(
        () -> Stream.ofNullable(pass.stored.get(group)).anyMatch(each -> each.has("sealed")));
  }

  /** Refuses all further calls with this message. */
  public void end(String message) {
    guard.endedAs = message;
  }

  /** Runs a step unless it is stored, and converts its entry before its turn. */
  public <R extends @Nullable Object> R step(
      String name, Work<?, ?> work, Function<Map<?, ?>, R> read) throws Exception {
    tries.forgetKey(name);
    return step("step", name, work, entry -> read.apply(tries.requirePlain(entry)));
  }

  <R extends @Nullable Object> R step(
      String method, String name, Work<?, ?> work, Function<Map<?, ?>, R> read) throws Exception {
    StepCall call = guard.enter(method, name, "step");
    try {
      if (!pass.locked(() -> pass.stored.isDone(call.id))) {
        start(call);
        run(call, work);
      }
      StepEntry entry = entryOf(call);
      if (entry.is("failure")) {
        throw replayFailure(call, entry);
      }
      return deliver(call, read);
    } finally {
      guard.leave(call);
    }
  }

  private void run(StepCall call, Work<?, ?> work) throws Exception {
    Object json;
    try {
      json = HandlerThreads.work(call, () -> work.run(call.id));
    } catch (Exception | Error e) {
      if (!pass.host.isSuspension(e)) {
        failed(call, e);
      } else if (pass.locked(() -> call.enclosesWait)) {
        pass.reject(CallGuard.INSIDE_STEP, "a wait on another thread");
      }
      throw e;
    }
    reports.storeFailures(() ->
        caught.take(
            each -> each.id.name().equals(call.id.name()) && !each.id.equals(call.id), false));
    reports.store(
        pass.<@Nullable Note>locked(() ->
            call.inside.isEmpty() || !pass.stored.hasRoom()
                ? null
                : pass.stored.notes.ofNesting(call.id.name(), call.inside)));
    reports.store(new Note(call.id, "step", json));
  }

  private void failed(StepCall call, Throwable error) {
    pass.host.log("The step " + call.id + " failed: " + ErrorText.summary(error));
    boolean isCancelled =
        call.isBranch
            && (call.thread.isInterrupted()
                || ErrorText.chain(error).stream()
                    .anyMatch(each ->
                        each instanceof InterruptedException
                            || each.getClass() == InterruptedIOException.class));
    synchronized (pass) {
      if (pass.host.isStopped()) {
        // The step was interrupted, so the handler must not continue as if it had failed.
        pass.fail(error);
      }
      call.rank = new Rank(pass.stored.cursor(), Long.MAX_VALUE);
      // The waits of its siblings should be known when it throws.
      call.delayMs = call.isBranch ? PassTimer.GRACE_MS / 2 : 0;
    }
    if (!isCancelled && !call.isNested) {
      gate.await(call, Phase.READY);
    }
    synchronized (pass) {
      caught.add(call, error, isCancelled);
      if (isCancelled || gate.isCancelled(call)) {
        guard.cancel(call);
      } else if (!pass.isOpen() && pass.failure == null && !call.isNested) {
        outcome.failUnobserved(call.id, error);
      }
    }
  }

  private Exception replayFailure(StepCall call, StepEntry entry) {
    Throwable error = StoredFailures.recreate(entry.details());
    // Only the last try has a rank.
    if (pass.locked(() -> caught.triesLeft(entry) <= 1)) {
      awaitTurn(call);
    }
    synchronized (pass) {
      caught.addReplay(call, entry, error);
    }
    if (error instanceof Error fatal) {
      throw fatal;
    }
    return error instanceof Exception exception ? exception : new RuntimeException(error);
  }

  /**
   * Returns the converted entry of a wait once it is over, or throws the suspension.
   *
   * @param method names the call in messages
   * @param kind the server's name for the kind of wait, or {@code snooze}
   */
  public <R extends @Nullable Object> R await(
      String method,
      String name,
      String kind,
      Work<PendingWait, InterruptedException> begin,
      Function<Map<?, ?>, R> read)
      throws InterruptedException {
    StepCall call = guard.enter(method, name, kind);
    try {
      if (!pass.locked(() -> pass.stored.isDone(call.id))) {
        if (kind.equals("children") && !isSealed(call.id)) {
          start(call);
        }
        guard.requireActive(call);
        addWait(call, begin.run(call.id));
        if (!gate.await(call, Phase.WAITING)) {
          throw guard.unwind(call);
        }
        if (call.wait instanceof Choice choice) {
          reports.storeFailures(() -> caught.takeBefore(call));
          reports.store(new Note(call.id, "step", pass.locked(choice::decide)));
        }
      }
      return deliver(call, read);
    } finally {
      guard.leave(call);
    }
  }

  private void addWait(StepCall call, PendingWait wait) {
    synchronized (pass) {
      for (StepCall other : pass.calls) {
        other.enclosesWait |= other.encloses(call);
      }
      call.wait = wait;
    }
  }

  /** Stores the decisions that have led to new work, before that work can have an effect. */
  private void start(StepCall call) throws InterruptedException {
    if (call.isBranch && !call.isNested && pass.locked(order::isBehind)) {
      gate.await(call, Phase.STARTING);
    }
    guard.requireActive(call);
    boolean followsRace;
    synchronized (pass) {
      pass.calls.stream()
          .filter(each -> !each.isDelivered && gate.isCancelled(each))
          .forEach(guard::cancel);
      followsRace =
          pass.hasDecided
              || (!call.isNested && pass.calls.stream().anyMatch(each -> each.since < call.since));
      pass.hasDecided = false;
    }

    reports.storeFailures(() -> caught.takeBefore(call));
    if (followsRace) {
      reports.flushMarks();
    }
    synchronized (pass) {
      guard.requireActive(call);
      caught.started++;
      order.expired.workStarts();
      pass.hasReachedFailedStep |= pass.isFailedStep(call.id);
    }
  }

  private StepEntry entryOf(StepCall call) {
    return pass.locked(() -> Objects.requireNonNull(pass.stored.get(call.id)));
  }

  /** Converts a result before its turn, so that the time this takes can't decide a race. */
  private <R extends @Nullable Object> R deliver(StepCall call, Function<Map<?, ?>, R> read) {
    try {
      return read.apply(entryOf(call).json());
    } finally {
      awaitTurn(call);
      synchronized (pass) {
        names.succeed(call);
        caught.succeeded(call);
      }
    }
  }

  private void awaitTurn(StepCall call) {
    call.rank = pass.locked(() -> pass.rank(call));
    if (call.isNested || gate.await(call, Phase.READY)) {
      return;
    }
    synchronized (pass) {
      // A finished step may return out of turn, because its branch can't start anything else.
      if (!call.isStep() || (pass.suspension != null && !pass.host.isStopped())) {
        throw guard.unwind(call);
      }
      guard.cancel(call);
    }
  }
}
