package io.scheduleddb.api.dependency;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A job's outcome or status change that hasn't reached all of its dependents yet. A signal is
/// identified by `graph`, `due` and `job`, so a newer outcome replaces an older one.
///
/// @param graph as in [DependentRun]; negative if the signal encodes a `StepOperation`
/// @param due as in [DependentRun]
/// @param index the log index at which it was raised
/// @param cursor the number of the last dependent job that has received it; 0 at first
/// @param ending null if only the job's status has changed
public record OutcomeSignal(
    long graph, Instant due, long job, long index, long cursor, @Nullable Ending ending) {

  /// How the job's execution ended.
  ///
  /// @param result as in [PredecessorResult]
  /// @param abandoned whether the run was cancelled before it began, in which case no job runs
  public record Ending(
      Outcome outcome, @Nullable String result, SlotEntry.Origin origin, boolean abandoned) {}

  public OutcomeSignal after(long dependent) {
    return new OutcomeSignal(graph, due, job, index, dependent, ending);
  }
}
