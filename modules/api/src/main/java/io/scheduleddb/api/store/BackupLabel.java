package io.scheduleddb.api.store;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/// The origin of a backup, stored in the file to make it self-describing.
///
/// @param cluster the cluster's ID; a restored cluster gets a new one
/// @param clusterName the cluster's name
/// @param slotGap the slot length; a node with a different length would misread the content
/// @param node the name of the node that made the backup
/// @param createdAt the time on that node's clock, in whole milliseconds; the backup includes every
///   write acknowledged before it
public record BackupLabel(
    UUID cluster, String clusterName, Duration slotGap, String node, Instant createdAt) {
  /// The `User-Agent` of a client that reports when it has stored a backup.
  public static final String CONFIRMING_AGENT = "scheduled-db-backup";

  /// Returns the label for this backup after a replay up to `time`.
  public BackupLabel at(Instant time) {
    return new BackupLabel(cluster, clusterName, slotGap, node, time);
  }
}
