package io.scheduleddb.scheduler.tracing;

import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.Passes;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The spans of one lease. They are read before the command that ends the lease, which removes it,
/// and recorded only if that command takes effect.
///
/// @param steps the steps of this lease, and the waits that have ended since the previous one
public record LeaseSpans(
    AttemptTrace trace, StoredLease lease, long firstFence, List<StoredStep> steps) {
  static LeaseSpans read(AttemptTrace trace, StoredLease lease, JobStore.Reader reader) {
    StepRecords records = StepRecords.of(reader.notes(), lease.job(), lease.due());
    if (records == null) {
      return new LeaseSpans(trace, lease, lease.fence(), List.of());
    }
    List<Passes.Pass> passes = reader.notes().passes(lease.job(), lease.due()).kept();
    long firstFence =
        passes.stream()
            .filter(pass -> pass.attempt() == lease.attempt())
            .mapToLong(Passes.Pass::fence)
            .findFirst()
            .orElse(lease.fence());
    Instant start = lease.timing().leasedAt();
    Instant previousEnd =
        Stream.concat(
                passes.stream().map(Passes.Pass::endedAt),
                reader.lastAttempts(lease.job(), lease.due(), 1).stream()
                    .map(attempt -> attempt.result().endedAt()))
            .max(Comparator.naturalOrder())
            .orElse(start);
    return new LeaseSpans(
        trace,
        lease,
        firstFence,
        records.steps().stream()
            .filter(step ->
                step.endedAt() != null
                    && !step.endedAt().isBefore(step.kind().isWait() ? previousEnd : start))
            .toList());
  }

  /// Records the spans.
  ///
  /// @param failedStep the step that threw, which isn't stored, or null
  public void record(AttemptTrace.LeaseEnd end, @Nullable String failedStep, Instant now) {
    trace.leaseEnded(lease, firstFence, end);
    steps.forEach(step -> trace.stepEnded(lease.fence(), step));
    if (failedStep != null) {
      Instant start =
          Stream.concat(
                  Stream.of(lease.timing().leasedAt()),
                  steps.stream().map(step -> Objects.requireNonNull(step.endedAt())))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      trace.stepEnded(
          lease.fence(),
          StoredStep.of(failedStep, StoredStep.Kind.FAILURE, 0, lease.attempt(), start).ended(now));
    }
  }
}
