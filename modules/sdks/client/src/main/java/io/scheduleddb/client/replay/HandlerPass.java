package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One pass of a handler through its steps and waits. Results are the entries of their steps. */
public final class HandlerPass {
  private final PassState pass;
  private final StepNames names;
  private final PassReports reports;
  private final FinalFailures failures;
  private final PassDriver driver;
  private final CallGate gate;
  private final HangingTries hanging;
  private final Waits waits;
  private final Steps steps;
  private final PassOutcome outcome;

  /** Runs a step and returns its value as JSON, or prepares a wait. */
  @FunctionalInterface
  public interface Work<T extends @Nullable Object, E extends Exception> {
    T run(StepId id) throws E;
  }

  @FunctionalInterface
  private interface Call<T extends @Nullable Object, E extends Exception> {
    T run(Branch branch) throws E;
  }

  public HandlerPass(
      Map<String, ?> lease, PassHost host, HandlerThreads threads, HistoryProofs proofs) {
    this(lease, host, threads, proofs, PassDriver.Patience.DEFAULT);
  }

  HandlerPass(
      Map<String, ?> lease,
      PassHost host,
      HandlerThreads threads,
      HistoryProofs proofs,
      PassDriver.Patience patience) {
    String execution = StepNames.identity(lease);
    pass = new PassState(lease, host, threads, proofs.take(execution));
    names = new StepNames(pass, lease);
    reports = new PassReports(pass);
    failures = new FinalFailures(pass, reports);
    driver = new PassDriver(pass, reports, failures, patience);
    gate = new CallGate(pass, names, driver, failures);
    hanging = new HangingTries(pass, reports, failures);
    OpenEvents events = new OpenEvents(pass, names, lease);
    waits = new Waits(pass, names, gate, driver, reports, failures, events);
    steps = new Steps(pass, names, gate, driver, reports, failures, hanging, waits);
    outcome = new PassOutcome(pass, reports, failures, hanging, ids -> proofs.put(execution, ids));
  }

  public PassOutcome outcome() {
    return outcome;
  }

  /** Returns the idempotency key of a step's first use. */
  public static String firstKey(Map<String, ?> lease, String name) {
    return StepNames.key(lease, name);
  }

  /** Returns the idempotency key of the running use of a step, or else of the latest. */
  public String key(String name) {
    return names.key(name);
  }

  /** Fails the attempt, even if the handler catches the returned exception. */
  public <T extends Throwable> T fail(T error) {
    return pass.fail(error);
  }

  public void checkLength(String subject, String name) {
    names.checkLength(subject, name, "");
  }

  /** Checks the value of a step whose work has finished, before its scope commits. */
  public void checkValue(StepId id, @Nullable Object json) {
    steps.checkValue(id, json);
  }

  /** Returns whether all children of a group have been created. */
  public boolean isSealed(StepId group) {
    return pass.locked(() -> pass.stored.isSealed(group));
  }

  /** Returns whether only stored steps had the name of the one whose failure caused the retry. */
  public boolean hasSkippedFailedStep() {
    return steps.hasUsedFailedName && !steps.hasReachedFailedStep;
  }

  /** Refuses all further calls with this message. */
  public void end(String message) {
    gate.endedAs = message;
    hanging.close();
  }

  private <T extends @Nullable Object, E extends Exception> T call(
      String method, String name, Call<T, E> body) throws E {
    String call = method + (name.isEmpty() ? "()" : "(\"" + name + "\")");
    Branch branch = gate.enter(call, method.equals("step"));
    try {
      return body.run(branch);
    } finally {
      gate.leave(branch);
    }
  }

  public Map<?, ?> step(String name, Work<?, ?> work) throws Exception {
    return call("step", name, branch -> steps.run(branch, name, null, work).json());
  }

  public Map<?, ?> tryStep(String name, Retries retries, Work<?, ?> work) throws Exception {
    return call(
        "tryStep",
        name,
        branch -> {
          names.checkLength("the name of the tryStep", name, FailureRecords.BACKOFF);
          retries.check(name, pass);
          return steps.run(branch, name, retries, work).json();
        });
  }

  /**
   * Waits for a sleep or a group.
   *
   * @param method names the call in messages
   * @param kind the server's name for the kind of wait
   */
  public Map<?, ?> await(
      String method, String name, String kind, Work<PendingWait, InterruptedException> begin) {
    return call(method, name, branch -> waits.await(branch, name, kind, begin).json());
  }

  public Map<?, ?> awaitEvent(String name, Duration timeout) {
    return call("waitForEvent", name, branch -> waits.awaitEvent(branch, name, timeout).json());
  }

  /**
   * Returns the event that has won, or empty after the deadline.
   *
   * @param end the field {@code delay} or {@code until} of the deadline
   */
  public Optional<Map<?, ?>> awaitAny(String name, List<String> events, Map<String, Object> end) {
    return call(
        "waitForAny",
        name,
        branch -> waits.awaitAny(branch, name, events, end).map(StepEntry::json));
  }

  public void snooze(Duration delay) {
    call(
        "snooze",
        "",
        branch -> {
          waits.snooze(branch, delay);
          return true;
        });
  }

  public <T extends @Nullable Object> List<T> all(
      int concurrency, List<? extends Callable<T>> functions) throws Exception {
    return call(
        "all",
        "",
        branch -> {
          if (concurrency < 1) {
            throw pass.reject("all() has the concurrency %d; expected at least 1", concurrency);
          } else if (functions.size() > Join.MAX_BRANCHES) {
            throw pass.reject(
                "all() has %d branches; the limit is %d, so use children for more work",
                functions.size(), Join.MAX_BRANCHES);
          }
          Join<T> join = new Join<>(pass, failures, branch);
          join.start(concurrency, functions);
          driver.park(branch);
          return join.outcome();
        });
  }

  /** Returns whether the execution began with a change, and stores that answer. */
  public boolean changed(String name) {
    return call(
        "changed",
        name,
        branch -> {
          names.checkLength("the name of the change", name, History.CHANGED);
          StepId id = new StepId(name + History.CHANGED, 1);
          if (pass.locked(() -> names.hasCalls() || branch.parent != null)) {
            throw pass.fail(
                pass.host.newFailure(
                    "changed(\"%s\") was called after a step or a wait, or in a branch; call it at the beginning of the handler"
                        .formatted(name),
                    false));
          }
          if (!pass.isDone(id) && !reports.store(new NewStep(id, !pass.stored.hasProgress()))) {
            throw pass.unwind(branch);
          }
          return pass.entryOf(id).has("result");
        });
  }

  /** Takes the stored steps and waits with a matching name out of the history. */
  public void retire(Predicate<String> name) {
    synchronized (pass) {
      pass.history.retire(name);
      pass.noteActivity();
    }
  }
}
