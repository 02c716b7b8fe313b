package io.scheduleddb.client.replay;

import io.scheduleddb.client.text.ErrorText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code step} and {@code tryStep}, each as a loop over tries and backoffs. A failed try is
 * stored with what follows it, so neither a crash nor a deployment gives a later pass another
 * outcome. A plain step has only the tries that it finds stored, and one more.
 */
final class Steps {
  private static final int MAX_REASON_BYTES = 512;

  private final PassState pass;
  private final StepNames names;
  private final CallGate gate;
  private final PassDriver driver;
  private final PassReports reports;
  private final FinalFailures failures;
  private final HangingTries hanging;
  private final Waits waits;

  /** Whether this pass has run the step whose failure caused the retry. */
  volatile boolean hasReachedFailedStep;

  /** Whether it has used that step's name, possibly only for stored steps. */
  volatile boolean hasUsedFailedName;

  /** One try of a call. Only {@code tryStep} has retries. */
  private record Try(Branch branch, StepId id, int number, @Nullable Retries retries) {}

  Steps(
      PassState pass,
      StepNames names,
      CallGate gate,
      PassDriver driver,
      PassReports reports,
      FinalFailures failures,
      HangingTries hanging,
      Waits waits) {
    this.pass = pass;
    this.names = names;
    this.gate = gate;
    this.driver = driver;
    this.reports = reports;
    this.failures = failures;
    this.hanging = hanging;
    this.waits = waits;
  }

  /** Returns the entry of the try that has succeeded. */
  StepEntry run(Branch branch, String name, @Nullable Retries retries, HandlerPass.Work<?, ?> work)
      throws Exception {
    String sharedKey = null;
    for (int number = 1; ; number++) {
      StepId id = gate.claim(branch, name, "step");
      if (pass.locked(() -> pass.stored.isFailedStep(id))) {
        hasUsedFailedName = true;
      }
      StepEntry entry;
      try {
        names.shareKey(id, sharedKey);
        if (!pass.isDone(id)) {
          runTry(new Try(branch, id, number, retries), work);
        }
        entry = pass.entryOf(id);
      } finally {
        names.release(id);
      }
      FailureRecords.Failure failure = FailureRecords.read(entry);
      if (failure == null) {
        names.succeed(branch, id);
        return entry;
      } else if (!branch.steps.isEmpty()) {
        throw pass.reject(
            "%s is stored as a failure, but is now inside another step; choose another name", id);
      }
      names.fail(id, failure.key());
      Duration backoff = failure.backoff();
      if (backoff == null) {
        throw failures.add(branch, id, failure.reason(), null, null);
      }
      sharedKey = failure.key();
      waits.backOff(branch, id.withSuffix(FailureRecords.BACKOFF), backoff);
    }
  }

  /** Stores the step's value or a failed try that isn't the last, or else throws. */
  private void runTry(Try current, HandlerPass.Work<?, ?> work) throws Exception {
    Branch branch = current.branch;
    boolean isNested = !branch.steps.isEmpty();
    if (!isNested) {
      gate.start(branch, current.id, true);
    }
    RunningStep step = begin(current);
    Object json;
    try {
      try {
        json = work.run(current.id);
      } finally {
        pass.locked(branch.steps::pop);
      }
    } catch (Exception | Error e) {
      if (isNested) {
        throw e;
      }
      failed(current, step, e);
      return;
    }
    NewStep note = pass.<@Nullable NewStep>locked(() -> pass.stored.noteOfNesting(step));
    NewStep value = new NewStep(current.id, json);
    if (!hanging.finish(step)
        || (note != null && !reports.store(note))
        || !(isNested ? reports.storeNested(value) : reports.store(value))) {
      throw pass.unwind(branch);
    }
  }

  private RunningStep begin(Try current) {
    RunningStep step = new RunningStep(current.id, current.retries != null);
    synchronized (pass) {
      if (pass.stored.isFailedStep(current.id)) {
        hasReachedFailedStep = true;
      }
      current.branch.steps.push(step);
      if (current.retries != null) {
        String key = names.key(current.id.name());
        hanging.watch(step, error -> failureOfTry(current, key, error));
      }
    }
    return step;
  }

  /** Fails the execution if later passes would take a value for a failed try. */
  void checkValue(StepId id, @Nullable Object json) {
    synchronized (pass) {
      RunningStep step =
          Optional.ofNullable(pass.current()).map(branch -> branch.steps.peek()).orElse(null);
      boolean isTry = step != null && step.isTry;
      if (json instanceof Map<?, ?> fields
          && (isTry
              ? fields.containsKey(FailureRecords.FAILED)
              : FailureRecords.readTry(fields) != null)) {
        throw pass.reject(
            "the value of the step %s has the field \"%s\", which marks a failed try; rename it",
            id, FailureRecords.FAILED);
      }
      if (step != null) {
        step.mayHaveSucceeded = true;
      }
    }
  }

  private void failed(Try current, RunningStep step, Throwable error) {
    Branch branch = current.branch;
    StepId id = current.id;
    PassHost host = pass.host;
    synchronized (pass) {
      step.mayHaveSucceeded = host.isUncounted(error);
      if (pass.ending != null) {
        throw pass.unwind(branch);
      }
      var _ = hanging.finish(step);
    }
    boolean isCounted = isCounted(current, error);
    if (!isCounted || current.retries == null) {
      host.log("The step " + id + " failed: " + ErrorText.summary(error));
    }
    if (!isCounted) {
      driver.block(branch, new Branch.Failed(id.name(), error));
      throw pass.unwind(branch);
    } else if (current.retries == null) {
      String reason = reasonOf(error);
      names.fail(id, null);
      NewStep record =
          FailureRecords.ofPlainStep(id, reason, host.newStepFailure(id.name(), reason));
      throw failures.add(branch, id, reason, record, error);
    }
    FailureRecords.Failure failure = failureOfTry(current, names.key(id.name()), error);
    NewStep record = FailureRecords.ofTry(id, failure);
    if (failure.backoff() == null) {
      names.fail(id, failure.key());
      throw failures.add(branch, id, failure.reason(), record, null);
    } else if (!reports.store(record)) {
      throw pass.unwind(branch);
    }
  }

  /** Returns whether an error is a failed try or a final failure, instead of a failed attempt. */
  private boolean isCounted(Try current, Throwable error) {
    PassHost host = pass.host;
    if (host.isUncounted(error) || host.isRateLimit(error)) {
      return false;
    }
    return host.isFinal(error)
        || (!host.isStopped()
            && (current.retries == null ? host.isLastAttempt() : error instanceof Exception));
  }

  private FailureRecords.Failure failureOfTry(Try current, String key, Throwable error) {
    PassHost host = pass.host;
    String reason = reasonOf(error);
    host.log(
        "Try %d of the step \"%s\" failed: %s"
            .formatted(current.number, current.id.name(), reason));
    Retries retries = Objects.requireNonNull(current.retries);
    return new FailureRecords.Failure(
        key,
        reason,
        host.isFinal(error) ? null : retries.delayAfter(current.number, host.retryDelay(error)));
  }

  private String reasonOf(Throwable error) {
    return ErrorText.cut(pass.host.reasonOf(error), MAX_REASON_BYTES);
  }
}
