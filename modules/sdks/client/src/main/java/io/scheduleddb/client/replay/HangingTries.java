package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns a try that hangs into a failed try, shortly before the work timeout would fail the attempt.
 *
 * <p>The handler is stopped first, so that the try's transaction rolls back, and a try that then
 * succeeds is stored as usual. The lease is suspended even if the work ignores the stop.
 */
final class HangingTries {
  private final PassState pass;
  private final PassReports reports;
  private final FinalFailures failures;

  /** The tries that will have had half of the work timeout, with the failure for an exception. */
  private final Map<RunningStep, Function<Throwable, FailureRecords.Failure>> watched =
      new LinkedHashMap<>();

  private final Set<RunningStep> givenUp = new HashSet<>();
  private @Nullable CompletableFuture<Boolean> timer;
  private @Nullable Expiry expiry;

  private record Expiry(CompletableFuture<Boolean> unwound, CompletableFuture<Boolean> stored) {}

  HangingTries(PassState pass, PassReports reports, FinalFailures failures) {
    this.pass = pass;
    this.reports = reports;
    this.failures = failures;
  }

  /** Watches a try that begins now. The caller holds the lock. */
  void watch(RunningStep step, Function<Throwable, FailureRecords.Failure> failure) {
    Duration left = pass.timeUntilMargin();
    if (left.compareTo(pass.host.workTimeout().dividedBy(2)) < 0) {
      return;
    }
    watched.put(step, failure);
    if (timer == null) {
      timer = new CompletableFuture<>();
      var _ =
          timer
              .completeOnTimeout(true, left.toMillis(), TimeUnit.MILLISECONDS)
              .thenRun(() ->
                  Thread.ofPlatform()
                      .name("scheduled-db-hanging-try")
                      .daemon()
                      .start(this::expire));
    }
  }

  /** Stops watching a try, and returns false if it has been given up. */
  boolean finish(RunningStep step) {
    synchronized (pass) {
      watched.remove(step);
      return !givenUp.contains(step);
    }
  }

  /** Waits for the failures of hanging tries to be stored, after the handler has ended. */
  void settle() {
    Expiry current = pass.<@Nullable Expiry>locked(() -> expiry);
    if (current != null) {
      current.unwound.complete(true);
      current.stored.join();
    }
  }

  void close() {
    synchronized (pass) {
      if (timer != null) {
        timer.cancel(false);
      }
    }
  }

  private void expire() {
    Expiry current = new Expiry(new CompletableFuture<>(), new CompletableFuture<>());
    synchronized (pass) {
      if (watched.isEmpty() || pass.ending != null || pass.host.isStopped()) {
        return;
      }
      expiry = current;
      pass.end(Ending.Suspend.IMMEDIATE);
    }
    try {
      pass.host.timeOut();
      long graceMs = pass.margin().dividedBy(2).toMillis();
      current.unwound.copy().completeOnTimeout(false, graceMs, TimeUnit.MILLISECONDS).join();
      if (pass.locked(this::giveUp).stream().allMatch(reports::store)) {
        failures.storeAll();
      }
      if (!current.unwound.isDone() && pass.locked(() -> pass.ending instanceof Ending.Suspend)) {
        pass.host.suspendEarly(reports.suspension(Ending.Suspend.IMMEDIATE));
      }
    } finally {
      current.stored.complete(true);
    }
  }

  /** Returns the records of the tries that haven't succeeded. */
  private List<NewStep> giveUp() {
    List<NewStep> records = new ArrayList<>();
    RuntimeException error = pass.host.newFailure("it didn't end before the work timeout", false);
    watched.forEach((step, describe) -> {
      if (step.mayHaveSucceeded) {
        pass.fail(
            pass.host.newFailure(
                "the outcome of the step %s was unknown at the work timeout".formatted(step.id),
                false));
        return;
      }
      givenUp.add(step);
      FailureRecords.Failure failure = describe.apply(error);
      records.add(FailureRecords.ofTry(step.id, failure));
      if (failure.backoff() == null) {
        records.add(FailureRecords.marker(step.id));
      }
    });
    return records;
  }
}
