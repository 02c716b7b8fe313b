package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Sha256;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/// Consecutive committed entries of a cluster's log. The same encoding is the response of `GET
/// /backup/log` and a log file of an archive, so it must stay readable.
///
/// @param after the position just before the first entry
/// @param time no entry is later, and every write that was acknowledged before it is in this chunk
///   or an earlier one
public record LogChunk(UUID cluster, LogPosition after, Instant time, List<Entry> entries) {
  /// The size from which a chunk takes no further entries.
  public static final int FULL_BYTES = 1 << 20;

  /// The maximum encoded size: two almost full chunks and the largest entry fit.
  public static final int MAX_BYTES = 8 << 20;

  private static final long MAGIC = 0x5344_424c_4f47_3031L; // "SDBLOG01"
  private static final int HEADER_BYTES = 6 * Long.BYTES;
  private static final int HASH_BYTES = 32;

  /// @param data the `Entry` message of `log.proto`; empty for an election or a membership change
  @SuppressWarnings("ArrayRecordComponent") // Entries are large, so they aren't copied.
  public record Entry(long term, byte[] data) {
    /// Returns the encoded size.
    public int bytes() {
      return Long.BYTES + Integer.BYTES + data.length;
    }

    public boolean matches(Entry other) {
      return term == other.term && Arrays.equals(data, other.data);
    }
  }

  public LogChunk {
    entries = List.copyOf(entries);
  }

  /// Returns the position of the last entry, or [#after] if there is none.
  public LogPosition last() {
    return entries.isEmpty()
        ? after
        : new LogPosition(entries.getLast().term, after.index() + entries.size());
  }

  /// Returns whether further entries may have been left out for lack of room.
  public boolean isFull() {
    return entryBytes() >= FULL_BYTES;
  }

  private int entryBytes() {
    return entries.stream().mapToInt(Entry::bytes).sum();
  }

  /// Returns this chunk followed by `next`, which must continue it.
  public LogChunk plus(LogChunk next) {
    Invariant.check(
        next.cluster.equals(cluster) && next.after.equals(last()), "a gap before", next.after);
    return new LogChunk(
        cluster, after, next.time, Stream.concat(entries.stream(), next.entries.stream()).toList());
  }

  /// Returns the header, the entries, and the SHA-256 of both. Numbers are big-endian.
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + entryBytes() + HASH_BYTES).putLong(MAGIC);
    out.putLong(cluster.getMostSignificantBits()).putLong(cluster.getLeastSignificantBits());
    out.putLong(after.term()).putLong(after.index()).putLong(time.toEpochMilli());
    entries.forEach(entry -> out.putLong(entry.term).putInt(entry.data.length).put(entry.data));
    return out.put(hash(out.array(), out.position())).array();
  }

  /// @throws IllegalArgumentException with a message that can follow the name of the source
  public static LogChunk decode(byte[] bytes) {
    int end = bytes.length - HASH_BYTES;
    if (end < HEADER_BYTES
        || !Arrays.equals(hash(bytes, end), Arrays.copyOfRange(bytes, end, bytes.length))) {
      throw new IllegalArgumentException("is truncated or damaged: its checksum doesn't match");
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, 0, end);
    if (in.getLong() != MAGIC) {
      throw new IllegalArgumentException("has a format that this release can't read");
    }
    return new LogChunk(
        new UUID(in.getLong(), in.getLong()),
        new LogPosition(in.getLong(), in.getLong()),
        Instant.ofEpochMilli(in.getLong()),
        readEntries(in));
  }

  private static List<Entry> readEntries(ByteBuffer in) {
    List<Entry> entries = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        long term = in.getLong();
        byte[] data = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
        in.get(data);
        entries.add(new Entry(term, data));
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("is damaged: its last entry is incomplete", e);
    }
    return entries;
  }

  private static byte[] hash(byte[] bytes, int length) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(bytes, 0, length);
    return digest.digest();
  }
}
