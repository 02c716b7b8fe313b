package io.scheduleddb.api.lease;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A queue whose workers wait for the quota of its namespace.
///
/// @param number ascends from the front of the line
/// @param offeredAt since when capacity has been reserved for the queue, or null
public record QuotaWait(String queue, long number, @Nullable Instant offeredAt) {}
