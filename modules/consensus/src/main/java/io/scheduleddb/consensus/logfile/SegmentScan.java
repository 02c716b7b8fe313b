package io.scheduleddb.consensus.logfile;

import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.jspecify.annotations.Nullable;

/// The readable prefix of a log segment, and whether later records prove that the first unreadable
/// record was committed.
///
/// ## Format
///
/// A segment consists of `RaftLog1`, the records, and zero padding. A record is the entry's length
/// as a varint, the entry, and a big-endian four-byte CRC-32C of both. See `SegmentedRaftLogReader`
/// in Ratis.
///
/// ## Torn tail or damage
///
/// After a power failure, any subset of the unsynced pages may be on disk, so readable records
/// after an unreadable one prove nothing by themselves. However, each entry records the commit
/// index at the time it was proposed (in logs of older versions, a Ratis metadata entry follows
/// each commit instead). If a later record's commit index covers the unreadable record, then that
/// record was once synced and acknowledged, and has since been damaged on disk.
///
/// @param last the index of the last readable entry before the first unreadable record
/// @param term the term of that entry, or 0 if there is no such entry
/// @param end the byte offset at which that entry ends
/// @param committedBeyond the commit index that proves the damage, or -1 if there is none
record SegmentScan(long last, long term, int end, long committedBeyond) {
  /// The byte offset of the first record.
  static final int HEADER = 8;

  private static final int CHECKSUM = 4;

  /// Reads `file`, whose first entry has index `first`.
  static SegmentScan of(Path file, long first) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int position = HEADER;
    long index = first;
    long term = 0;
    for (Framed framed; (framed = Framed.at(bytes, position)) != null; position = framed.end) {
      if (framed.index() != index) {
        break;
      }
      index++;
      term = framed.entry.getTerm();
    }
    return new SegmentScan(index - 1, term, position, committedBeyond(bytes, position, index));
  }

  private static long committedBeyond(byte[] bytes, int from, long lost) throws IOException {
    for (int position = from + 1; position < bytes.length; position++) {
      Framed framed = bytes[position] == 0 ? null : Framed.at(bytes, position);
      if (framed != null && framed.index() > lost && framed.commitIndex() >= lost) {
        return framed.commitIndex();
      }
    }
    return -1;
  }

  /// An entry with a valid checksum, and its end offset.
  private record Framed(LogEntryProto entry, int end) {

    static @Nullable Framed at(byte[] bytes, int position) throws IOException {
      CodedInputStream in = CodedInputStream.newInstance(bytes, position, bytes.length - position);
      int length = startsEntry(in) ? lengthAt(bytes, position) : 0;
      int body = position + varintBytes(length);
      if (length <= 0
          || length > ConsensusOptions.ENTRY_BYTES
          || body + length + CHECKSUM > bytes.length) {
        return null;
      }
      CRC32C crc = new CRC32C();
      crc.update(bytes, position, body + length - position);
      CodedInputStream sum = CodedInputStream.newInstance(bytes, body + length, CHECKSUM);
      if (Integer.reverseBytes(sum.readRawLittleEndian32()) != (int) crc.getValue()) {
        return null;
      }
      LogEntryProto entry =
          LogEntryProto.parseFrom(CodedInputStream.newInstance(bytes, body, length));
      return new Framed(entry, body + length + CHECKSUM);
    }

    /// Returns whether the input starts with a length and a term field, as a record does. This is a
    /// cheap first test, needed because every byte offset after an unreadable record must be tried.
    private static boolean startsEntry(CodedInputStream in) {
      try {
        return in.readRawVarint32() > 0 && in.readTag() == 8 && in.readInt64() > 0;
      } catch (IOException e) {
        return false;
      }
    }

    private static int lengthAt(byte[] bytes, int position) throws IOException {
      return CodedInputStream.newInstance(bytes, position, bytes.length - position)
          .readRawVarint32();
    }

    private static int varintBytes(int length) {
      return (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(length | 1)) / 7 + 1;
    }

    long index() {
      return entry.getIndex();
    }

    long commitIndex() {
      if (entry.hasMetadataEntry()) {
        return entry.getMetadataEntry().getCommitIndex();
      }
      return entry.hasStateMachineLogEntry()
          ? EntryCodec.committed(entry.getStateMachineLogEntry().getLogData())
          : -1;
    }
  }
}
