package io.scheduleddb.api.job;

import java.time.Instant;

/// Sentinel instants that are later than any real start time. They mark the entries of occurrences
/// that are waiting for something other than the clock. Their slots are never granted, so no node
/// starts them.
public final class FarFuture {
  /// Marks an occurrence that is waiting for an earlier occurrence of its job. The waiting
  /// occurrence gets a real start time when the log records that the earlier one has ended.
  public static final Instant PARKED = Instant.parse("9999-12-31T23:59:59.999Z");

  /// Marks an occurrence that is waiting for its queue or concurrency key. It gets a real start
  /// time when it is admitted.
  public static final Instant IN_LINE = PARKED.minusMillis(1);

  private FarFuture() {}
}
