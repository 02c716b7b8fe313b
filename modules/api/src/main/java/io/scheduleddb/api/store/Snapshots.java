package io.scheduleddb.api.store;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.OutputStream;

/// Port for downloadable copies of the store, for other nodes and for backups.
public interface Snapshots {
  /// The refusal of [#open] while a large store is being copied. The work continues, and a prompt
  /// retry gets its result. Nodes recognize this problem by its text, which must not change.
  Problem STILL_PREPARING =
      Problem.of(Problem.Kind.UNAVAILABLE, "the snapshot is still being prepared; retry");

  /// Returns a current copy of the store, or a copy that was made a few moments ago for another
  /// caller. Blocks while the copy is made. The disk doesn't need room for a second database file.
  /// Throws a `ProblemException` of kind `UNAVAILABLE` if too many copies are being downloaded, and
  /// of kind `CAPACITY` if concurrent writes are about to fill the disk. May also throw
  /// [#STILL_PREPARING].
  Copy open();

  /// Like [#open], for a receiver that verifies the copy and falls back to [#open] if it is
  /// damaged. The rows and indexes of the store needn't be verified first.
  default Copy openUnverified() {
    return open();
  }

  /// Returns a new, labeled copy of the store. The copy isn't shared with other callers, and every
  /// page of it has been verified. Blocks and fails like [#open], and also throws `UNAVAILABLE`
  /// while another backup is in progress.
  Copy backup(BackupLabel label);

  /// Records that this node has served a complete backup, or an archiver that is up to date.
  default void markBackedUp() {}

  /// A copy of the store. It occupies disk space until it is closed, so close it promptly.
  interface Copy extends AutoCloseable {
    /// Returns the number of bytes of the database file.
    long size();

    /// Writes the database file. Fails if concurrent writes are about to fill the disk.
    void writeTo(OutputStream out) throws IOException;

    LogPosition position();

    /// Returns the SHA-256 of the file, in hexadecimal.
    String sha256();

    @Override
    void close();
  }
}
