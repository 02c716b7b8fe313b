package io.scheduleddb.api.dependency;

import io.scheduleddb.api.job.Outcome;
import org.jspecify.annotations.Nullable;

/// How a predecessor ended. Each dependent job stores its own copy, because the predecessor may be
/// deleted or purged first.
///
/// @param name the predecessor's ID without its namespace
/// @param result the stored response body or result of its last attempt, or null
public record PredecessorResult(String name, Outcome outcome, @Nullable String result) {}
