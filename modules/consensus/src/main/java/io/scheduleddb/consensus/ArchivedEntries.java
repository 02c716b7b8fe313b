package io.scheduleddb.consensus;

import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.codec.EntryCodec;
import java.time.Instant;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Decodes the entries of an archive, as a node decodes those of its log.
public final class ArchivedEntries {
  private ArchivedEntries() {}

  /// @throws io.scheduleddb.api.codec.UnreadableMessageException if a newer release wrote the entry
  public static LogEntry decode(long index, LogChunk.Entry entry) {
    LogPosition position = new LogPosition(entry.term(), index);
    if (entry.data().length == 0) {
      return new LogEntry(position, Instant.EPOCH, List.of());
    }
    EntryCodec.Content content =
        EntryCodec.read(ByteString.copyFrom(entry.data())).in(entry.term());
    return new LogEntry(position, content.time(), content.commands(), content.format());
  }
}
