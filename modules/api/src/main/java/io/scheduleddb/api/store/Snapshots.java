package io.scheduleddb.api.store;

import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.OutputStream;

/// Port: copies of the store to download, for other nodes and for operators.
public interface Snapshots {

  /// Returns a current copy of the store, or one that was made a few moments ago for another
  /// caller. Blocks while it is made. It needs no room for a second database file. Throws a
  /// `ProblemException` of kind `UNAVAILABLE` when too many are being downloaded, and `CAPACITY`
  /// when concurrent writes are about to fill the disk.
  Copy open();

  /// A copy of the store of now with a label, shared with nobody, its every page read and found
  /// sound. Blocks and refuses as [#open] does; `UNAVAILABLE` while another one is under way.
  Copy backup(BackupLabel label);

  /// A copy. Close it promptly: it holds disk space until then.
  interface Copy extends AutoCloseable {
    /// Returns the number of bytes of the database file.
    long size();

    /// Writes the database file. Fails if concurrent writes are about to fill the disk.
    void writeTo(OutputStream out) throws IOException;

    LogPosition position();

    /// SHA-256 of the file, in hexadecimal.
    String sha256();

    @Override
    void close();
  }
}
