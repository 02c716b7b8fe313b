package io.scheduleddb.server.data;

import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/// Remembers when this node last served a backup. The time survives a restart as the modification
/// time of an empty file beside the store. Thread-safe.
public final class TrackedBackups implements Snapshots {
  private final Snapshots snapshots;
  private final File marker;
  private final InstantSource clock;
  private volatile long lastMillis;

  public TrackedBackups(Snapshots snapshots, Path database, InstantSource clock) {
    this.snapshots = snapshots;
    this.marker = database.resolveSibling("last-backup").toFile();
    this.clock = clock;
    this.lastMillis = marker.lastModified();
  }

  /// Returns the age of the last backup, or the time since 1970 if there was none.
  public long ageSeconds() {
    return Math.max(0, clock.millis() - lastMillis) / 1_000;
  }

  @Override
  public Copy open() {
    return snapshots.open();
  }

  @Override
  public Copy openUnverified() {
    return snapshots.openUnverified();
  }

  @Override
  public Copy backup(BackupLabel label) {
    return snapshots.backup(label);
  }

  @Override
  public void markBackedUp() {
    lastMillis = clock.millis();
    try {
      var _ = marker.createNewFile();
      var _ = marker.setLastModified(lastMillis);
    } catch (IOException e) {
      // A full disk must not prevent a backup. After a restart, the backup only appears older.
    }
  }
}
