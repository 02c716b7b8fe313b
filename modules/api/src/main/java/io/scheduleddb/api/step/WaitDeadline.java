package io.scheduleddb.api.step;

import java.time.Instant;

/// The earliest deadline among the open waits of an execution that isn't suspended.
public record WaitDeadline(long job, Instant due, Instant at) {}
