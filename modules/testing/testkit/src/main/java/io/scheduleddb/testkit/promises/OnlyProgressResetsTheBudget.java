package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.step.StepNames;
import org.jspecify.annotations.Nullable;

/// The retry budget of one execution is reset exactly by the success of the step that failed, by
/// the end of a wait, and after an expired lease by any new step that precedes a caught failure. A
/// worker of release 1.2 never resets it.
final class OnlyProgressResetsTheBudget extends Promise {
  /// The attempt of the last progress is in this range. The order within a log entry isn't known.
  private int minProgressAttempt;

  private int maxProgressAttempt;

  /// The most failures that the open lease may show.
  private int maxFailures;

  private @Nullable String failedStep;
  private boolean acceptsAnyStep;
  private boolean isLegacy;

  void failed(@Nullable String step) {
    failedStep = step;
    acceptsAnyStep = false;
  }

  void expired() {
    failedStep = null;
    acceptsAnyStep = true;
  }

  /// Notes any report. In a history, all workers of one job are of the same release.
  void reported(LeaseCommand.Report report) {
    isLegacy |= report.isLegacy();
  }

  void stored(LeaseReport.SaveStep step, int attempt) {
    if (step.isFailure()) {
      acceptsAnyStep = false;
    } else if (acceptsAnyStep || StepNames.plain(step.name()).equals(failedStep)) {
      progressed(attempt, attempt);
    }
  }

  void progressed(int minAttempt, int maxAttempt) {
    if (!isLegacy) {
      minProgressAttempt = Math.max(minProgressAttempt, minAttempt);
      maxProgressAttempt = Math.max(maxProgressAttempt, maxAttempt);
    }
  }

  /// Notes a new lease.
  ///
  /// @param firstAttempt the first attempt since the last redelivery
  void leased(int attempt, int firstAttempt) {
    maxFailures = attempt - Math.max(firstAttempt, minProgressAttempt);
  }

  void received(GrantedLease lease, int firstAttempt) {
    check(
        lease.failures() >= lease.attempt() - Math.max(firstAttempt, maxProgressAttempt)
            && lease.failures() <= maxFailures,
        "a lease has the wrong retry budget",
        lease,
        lease.failures());
  }
}
