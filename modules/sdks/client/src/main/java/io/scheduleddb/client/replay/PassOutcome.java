package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.StepFailure.Status;
import io.scheduleddb.client.replay.WorkerNotes.Note;
import io.scheduleddb.client.text.ErrorText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides how a pass ends, and which stored failures its next attempt runs again. */
public final class PassOutcome {
  private final PassState pass;
  private final CallOrder order;
  private final CaughtFailures caught;
  private final LateCalls late;
  private final PassReports reports;
  private final PassGate gate;

  /** The steps started before the handler's latest read of the last attempt, if that was true. */
  private int startedBeforeLastRead = Integer.MAX_VALUE;

  /** Whether the handler has failed only because of an earlier attempt's failure, now revoked. */
  private volatile boolean needsAnotherPass;

  PassOutcome(
      PassState pass,
      CallOrder order,
      CaughtFailures caught,
      LateCalls late,
      PassReports reports,
      PassGate gate) {
    this.pass = pass;
    this.order = order;
    this.caught = caught;
    this.late = late;
    this.reports = reports;
    this.gate = gate;
  }

  /** Answers the handler. A stored failure keeps its answer, so that an undo is completed. */
  public boolean isLastAttempt() {
    synchronized (pass) {
      StepFailure latest = caught.latest;
      boolean isLast =
          pass.host.isLastAttempt()
              || (latest != null && latest.isLast && latest.status != Status.OBSOLETE);
      startedBeforeLastRead = isLast ? caught.started : Integer.MAX_VALUE;
      caught.all().forEach(each -> each.isReadAsLast |= isLast);
      return isLast && !needsAnotherPass;
    }
  }

  public boolean isSuspended() {
    return pass.locked(() -> pass.failure == null && pass.suspension != null);
  }

  /** Makes the attempt's failure final if this exception causes it. */
  public void markPermanent(Throwable error) {
    pass.locked(() -> caught.permanent.add(error));
  }

  /**
   * Waits for the running steps after a handler or an interceptor has ended. Their work must not
   * overlap with the next lease. Waits that are still pending have lost a race, and are abandoned.
   *
   * @return the exception to continue with, or null after a success or a suspension
   */
  public @Nullable Throwable settle(@Nullable Throwable thrown, boolean isHandler) {
    Throwable own = pass.locked(() -> close(thrown, isHandler));
    pass.timer.await(() -> pass.locked(() -> pass.calls.isEmpty() && !late.expectsCall()));
    Throwable error;
    Note revocation;
    synchronized (pass) {
      pass.isSettling = false;
      if (own != null) {
        pass.failure = null;
        pass.suspension = null;
      }
      error = own == null ? pass.failure : asPermanent(own);
      if (error == null) {
        return null;
      }
      revocation = conclude(error, isHandler && own != null);
    }
    try {
      reports.store(revocation);
      if (pass.locked(() -> pass.marks.has(Mark.RETURNED, ""))) {
        reports.flushMarks();
      }
    } catch (InterruptedException | RuntimeException e) {
      // The next attempt gets here again.
      needsAnotherPass = false;
      error.addSuppressed(e);
    }
    return error;
  }

  /** Ends all waits, and returns the exception if it takes precedence over the pass's record. */
  private @Nullable Throwable close(@Nullable Throwable thrown, boolean isHandler) {
    if (isHandler && pass.isOpen() && !pass.host.isStopped()) {
      RuntimeException changedWinner = gate.races.changedWinner("ends");
      if (changedWinner != null) {
        pass.fail(changedWinner);
      } else if (gate.races.needsTrialAtEnd(thrown != null)) {
        gate.repeatPass();
      }
    }
    if (isHandler && pass.isOpen() && (thrown == null || pass.host.isFinal(thrown))) {
      PathWarning.check(pass);
    }
    pass.isSettling = true;
    pass.wakeAll();
    if (pass.failure != null || pass.suspension == null) {
      return pass.failure == null ? thrown : null;
    }
    List<Throwable> chain = thrown == null ? List.of() : ErrorText.chain(thrown);
    if (causes(chain).anyMatch(each -> !each.isOld && each.status != Status.PERMANENT)) {
      return thrown;
    }
    // A join can rethrow the failure of one branch's tryStep while another branch waits.
    boolean threwSuspension =
        thrown != null
            && (pass.host.isSuspension(thrown) || chain.stream().anyMatch(this::isFailedTryStep));
    if (isHandler) {
      late.handlerEnded(threwSuspension);
      caught.hidden().ifPresent(each -> failUnobserved(each.id, each.error));
    }
    if (thrown != null
        && !threwSuspension
        && !Objects.requireNonNull(pass.suspension).isImmediate()) {
      pass.host.warn(
          "thrown",
          "threw after its suspension, which still applies: " + ErrorText.summary(thrown));
    }
    return null;
  }

  private boolean isFailedTryStep(Throwable error) {
    return caught.permanent.contains(error) && pass.host.isFinal(error);
  }

  void failUnobserved(StepId id, Throwable error) {
    pass.host.log(
        "No thread was waiting for the step %s, so its exception fails the attempt; catch an expected exception inside the step"
            .formatted(id));
    pass.fail(error);
  }

  private Stream<StepFailure> causes(List<Throwable> chain) {
    return caught.all().filter(each -> chain.contains(each.error));
  }

  private Throwable asPermanent(Throwable thrown) {
    List<Throwable> chain = ErrorText.chain(thrown);
    if (pass.host.isFinal(thrown) && chain.stream().anyMatch(this::isFailedTryStep)) {
      return thrown;
    }
    return causes(chain)
        .filter(each -> each.status == Status.PERMANENT)
        .map(each ->
            "the failure of the step " + each.id + " is stored, so only a restart runs it again: ")
        .findFirst()
        .or(() -> chain.stream().filter(caught.permanent::contains).findFirst().map(each -> ""))
        .<Throwable>map(prefix -> pass.host.newFailure(prefix + ErrorText.summary(thrown), true))
        .orElse(thrown);
  }

  /** Describes a failed attempt to the host, and returns the note that revokes its causes. */
  private @Nullable Note conclude(Throwable error, boolean isFromHandler) {
    List<StepFailure> causes = causes(ErrorText.chain(error)).toList();
    StepFailure latest = caught.latest;
    StepFailure fresh =
        latest != null && latest.status == Status.UNSTORED && latest.startedBefore == caught.started
            ? latest
            : null;
    StepFailure cause = causes.isEmpty() ? fresh : causes.get(0);
    boolean hasActed =
        caught.started > Math.max(startedBeforeLastRead, cause == null ? 0 : cause.startedBefore);
    boolean wasTold =
        cause == null
            ? latest != null
                && latest.isReadAsLast
                && latest.isOld
                && latest.status == Status.PROVISIONAL
            : cause.isReadAsLast;
    boolean isLast = pass.host.isRateLimit(error) ? hasActed && wasTold : hasActed || wasTold;
    boolean isFinal = isLast || pass.host.isFinal(error);
    // A step that has failed since may be an undo, which must be repeated first.
    Predicate<StepFailure> isBeingUndone =
        each ->
            fresh != null
                && each.isSeen
                && each.call.isBeside(fresh.call)
                && !each.id.name().equals(fresh.id.name());
    StepFailure named =
        cause != null && cause.status != Status.UNSTORED && isBeingUndone.test(cause)
            ? fresh
            : cause;
    pass.host.describeFailure(
        named != null && named.status != Status.PERMANENT ? named.id.name() : null,
        isLast && !needsAnotherPass);
    if (isFromHandler && isFinal && caught.hasLaterStep) {
      pass.host.log(
          "Steps have run after a caught failure. If they undid work, redeliver with restart, because any other redelivery skips the work that they undid");
    }
    // An exception of the handler's own can be a reaction, as in "3 items failed", or be unrelated.
    // It counts as a reaction if it is final, or once a later attempt gets no further.
    Predicate<StepFailure> isReason =
        each ->
            causes.stream().anyMatch(other -> other.equals(each) || other.call.encloses(each.call))
                || (isFromHandler
                    && cause == null
                    && (isFinal || (caught.started == 0 && each.isOld)));
    return pass.host.isStopped()
        ? null
        : revoke(isReason.and(isBeingUndone.negate()), "throws", isFinal);
  }

  private @Nullable Note revoke(Predicate<StepFailure> filter, String action, boolean isFinal) {
    Set<StepId> ids = new LinkedHashSet<>();
    for (StepFailure each : caught.with(Status.PROVISIONAL).filter(filter).toList()) {
      List<StepId> uses = Stream.iterate(each.id, pass.stored::isDone, id -> id.plus(1)).toList();
      if (!uses.stream().allMatch(pass.stored::isFailure)) {
        continue;
      }
      if (ids.isEmpty() && !isFinal && each.isSeen) {
        String predicate =
            "%s after the step %s has failed and later steps have run. That step will run again, but no stored step will. If the later steps undo or replace work, or release a lock, run the failing step with tryStep, which retries it first, and catch only StepFailedException"
                .formatted(action, each.id);
        pass.host.log("The handler " + predicate);
        pass.host.warn("retry", predicate);
      }
      ids.addAll(uses);
      each.status = Status.OBSOLETE;
      needsAnotherPass |= !isFinal && each.isOld;
      order.revoke(each.id);
    }
    return ids.isEmpty() ? null : pass.stored.notes.ofRetry(ids, isFinal);
  }

  /** Returns the report that repeats a failed pass at once, if it has only replayed a failure. */
  public @Nullable Map<String, Object> anotherPass() {
    return needsAnotherPass ? Suspension.of(List.of()).report(List.of()) : null;
  }

  /** Stores the failures that must outlast the lease, and returns whether it is suspended. */
  public boolean storeFailures() throws InterruptedException {
    Suspension suspension = pass.<@Nullable Suspension>locked(() -> pass.suspension);
    if (suspension == null) {
      // This tells the server that the retry has reached the step.
      reports.storeFailures(() ->
          caught.take(
              each -> pass.isFailedStep(each.id) && StoredFailures.canRecreate(each.error), true));
    } else if (suspension.storesFailures()) {
      reports.storeFailures(() -> caught.take(each -> !each.call.isNested, false));
    } else if (!suspension.isImmediate()) {
      reports.store(
          pass.<@Nullable Note>locked(
              () -> revoke(each -> !pass.stored.precedesWait(each.id), "snoozes", false)));
    }
    return suspension != null;
  }

  /** Returns the report of the suspension. A later call wakes the execution with its own. */
  public Map<String, Object> suspension() {
    return pass.locked(() -> late.report(Objects.requireNonNull(pass.suspension)));
  }

  /** Returns whether this pass has run the step whose failure caused the retry. */
  public boolean hasReachedFailedStep() {
    return pass.locked(() -> pass.hasReachedFailedStep);
  }
}
