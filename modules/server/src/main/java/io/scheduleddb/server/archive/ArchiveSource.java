package io.scheduleddb.server.archive;

import io.scheduleddb.api.log.LogChunk;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/// The cluster that an archiver reads. Both methods throw a `ProblemException` or a
/// `PeerLinkException` if no node serves the request. Thread-safe.
public interface ArchiveSource {
  /// Returns the committed entries that follow `last`, or the current position if that is null. A
  /// problem of kind `CONFLICT` means that no reachable node has them.
  LogChunk entries(@Nullable LogChunk last, boolean restorable);

  /// Downloads a backup.
  void download(WritableByteChannel out);
}
