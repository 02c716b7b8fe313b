package io.scheduleddb.api.step;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import org.jspecify.annotations.Nullable;

/// A child as its parent sees it.
///
/// @param outcome null if it is open, or was when the wait ended
/// @param result of its last attempt, for `AttemptOutput.writeResult`
/// @param error why it didn't complete, or null
/// @param cursor the position after it in the list of its group
public record ChildResult(
    String key,
    JobId id,
    @Nullable Outcome outcome,
    @Nullable String result,
    @Nullable String error,
    String cursor) {}
