package io.scheduleddb.client.replay;

import io.scheduleddb.client.text.ErrorText;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the end of a handler into the outcome of its pass. */
public final class PassOutcome {
  private final PassState pass;
  private final PassReports reports;
  private final FinalFailures failures;
  private final HangingTries hanging;
  private final Consumer<Set<StepId>> rememberProof;

  /** The steps that had started when the handler read that this is the last attempt. */
  private int startedBeforeLastAttempt = Integer.MAX_VALUE;

  PassOutcome(
      PassState pass,
      PassReports reports,
      FinalFailures failures,
      HangingTries hanging,
      Consumer<Set<StepId>> rememberProof) {
    this.pass = pass;
    this.reports = reports;
    this.failures = failures;
    this.hanging = hanging;
    this.rememberProof = rememberProof;
  }

  /** Answers the handler. To one that handles a final failure, every attempt is the last. */
  public boolean isLastAttempt() {
    synchronized (pass) {
      Branch branch = Objects.requireNonNullElse(pass.current(), pass.root);
      boolean isLast = pass.host.isLastAttempt();
      if (branch.steps.isEmpty()) {
        startedBeforeLastAttempt =
            isLast ? Math.min(startedBeforeLastAttempt, pass.started) : Integer.MAX_VALUE;
      }
      return isLast || branch.isHandlingFailure;
    }
  }

  public boolean isSuspended() {
    return switch (ending()) {
      case Ending.Suspend _, Ending.Retry _, Ending.Probe _ -> true;
      case Ending.Thrown _, Ending.Fail _ -> false;
      case null -> false;
    };
  }

  private @Nullable Ending ending() {
    return pass.<@Nullable Ending>locked(() -> pass.ending);
  }

  /**
   * Handles the end of the handler or an interceptor.
   *
   * @return the exception to continue with, or null after a success or a suspension
   */
  public @Nullable Throwable settle(@Nullable Throwable thrown) {
    hanging.settle();
    boolean isOwn = thrown != null && !pass.host.isSuspension(thrown);
    return switch (ending()) {
      case null -> thrown == null ? null : describe(thrown);
      case Ending.Probe probe -> conclude(probe);
      case Ending.Retry retry -> retry(retry);
      case Ending.Thrown(var retry) -> thrown == null || isOwn ? thrown : retry.error();
      case Ending.Fail(var error) -> error;
      case Ending.Suspend suspend -> {
        if (thrown != null && isOwn && !suspend.equals(Ending.Suspend.IMMEDIATE)) {
          pass.host.warn(
              "thrown",
              "threw after its suspension, which still applies: " + ErrorText.summary(thrown));
        }
        yield null;
      }
    };
  }

  /**
   * Describes the handler's own exception to the host. After an undo in the last attempt, a retry
   * would continue as if the work were still there.
   */
  private Throwable describe(Throwable thrown) {
    PassHost host = pass.host;
    boolean isRateLimit = host.isRateLimit(thrown);
    boolean hasUndone = pass.locked(() -> pass.started > startedBeforeLastAttempt);
    boolean isFinal = !isRateLimit && (host.isFinal(thrown) || (hasUndone && !host.isStopped()));
    if (!isFinal && !host.isStopped() && (isRateLimit || !host.isLastAttempt())) {
      // The retry must not give a step whose failure was caught another try.
      failures.storeAll();
    }
    pass.locked(() -> failures.permanentStepOf(thrown))
        .map(
            "The handler has acted on the failure of the step \"%s\", so only a restart runs it again"
                ::formatted)
        .ifPresent(host::log);
    synchronized (pass) {
      host.describeFailure(failures.causeOf(thrown).orElse(null), isFinal);
      return failures.originalOf(thrown);
    }
  }

  private @Nullable Throwable conclude(Ending.Probe probe) {
    synchronized (pass) {
      Optional<String> violation =
          probe.held().stream().flatMap(each -> pass.history.violation(each).stream()).findFirst();
      if (violation.isPresent()) {
        return pass.fail(pass.host.newFailure(violation.get(), false));
      }
      rememberProof.accept(pass.history.proof());
      pass.ending = Ending.Suspend.IMMEDIATE;
      return null;
    }
  }

  private Throwable retry(Ending.Retry retry) {
    if (!pass.host.isStopped()) {
      failures.storeAll();
    }
    synchronized (pass) {
      if (pass.ending instanceof Ending.Fail(var error)) {
        return error;
      }
      pass.ending = new Ending.Thrown(retry);
      pass.host.describeFailure(retry.step(), false);
      return retry.error();
    }
  }

  /** Stores what must outlast a pass that hasn't failed, and returns the error that prevents it. */
  public @Nullable Throwable finish() {
    if (!(ending() instanceof Ending.Suspend suspend && suspend.isOnlySnooze())) {
      failures.storeAll();
    }
    return ending() instanceof Ending.Fail(var error) ? error : null;
  }

  /** Returns the report of the suspension, or null if the handler has completed. */
  public @Nullable Map<String, Object> suspension() {
    return ending() instanceof Ending.Suspend suspend ? reports.suspension(suspend) : null;
  }
}
