package io.scheduleddb.server.data;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.server.config.StorageLimit;
import io.scheduleddb.storage.StoreContents;

/// Decides whether early purging can relieve a nearly full disk.
///
/// The size of the history is estimated from above, as the store without what is known to stay, so
/// that a doubt ends in purging rather than in an outage.
///
/// @param usedBytes the usage of the disk without temporary files
record PurgeRelief(StorageLimit limit, long totalBytes, long usedBytes, long storeBytes) {
  /// Returns the used fraction of the limit if the store were smaller by `bytes`.
  double usageWithout(long bytes) {
    return limit.usage(totalBytes, Math.max(0, usedBytes - bytes), storeBytes - bytes).fraction();
  }

  /// Returns whether purging could bring the usage below the fraction `target` of the limit, or
  /// could keep the disk from refusing jobs or from holding executions.
  boolean isPossible(StoreContents contents, Headroom headroom, double target) {
    long ofJobs =
        storeBytes - contents.audit() - contents.idempotencyKeys() - contents.purgeMarks();
    long history = Math.max(0, ofJobs - contents.unfinishedJobs() - contents.steps());
    // The history is larger than the distance to the limit, from either side.
    boolean decidesLimit = usageWithout(history) < 1 && usageWithout(-history) >= 1;
    // A backlog counts here, because it can drain only if its successes are purged.
    boolean decidesHold = headroom.isLow() && Math.abs(headroom.bytesForStarts()) < ofJobs;
    return usageWithout(history) < target || decidesLimit || decidesHold;
  }
}
