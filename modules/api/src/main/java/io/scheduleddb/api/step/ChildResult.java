package io.scheduleddb.api.step;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import org.jspecify.annotations.Nullable;

/// A child as its parent sees it.
///
/// @param outcome null if it is open, or was when the wait ended
/// @param result of a completed child, for `AttemptOutput.writeResult`
public record ChildResult(
    String key, JobId id, @Nullable Outcome outcome, @Nullable String result) {}
