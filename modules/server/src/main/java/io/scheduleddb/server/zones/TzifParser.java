package io.scheduleddb.server.zones;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;

/// Parses a TZif file (RFC 9636) of version 2 or later, which has the rules of one zone.
final class TzifParser {
  private static final int MAGIC = 0x545a6966;
  private static final int RESERVED_BYTES = 15;
  private static final int TYPE_BYTES = 6;

  /// Some files start with a change at the beginning of time, which Java can't represent.
  private static final long EARLIEST_SECONDS =
      Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();

  private TzifParser() {}

  /// The number of entries in each section of a data block.
  private record Header(
      int utcFlags, int standardFlags, int leapSeconds, int changes, int types, int nameBytes) {
    static Header read(ByteBuffer in) throws IOException {
      if (in.getInt() != MAGIC || in.get() < '2') {
        throw new IOException("it is not a TZif file of version 2 or later");
      }
      in.position(in.position() + RESERVED_BYTES);
      return new Header(
          in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt());
    }

    /// Returns the length of the data block in bytes, if each timestamp takes `timeBytes`.
    int blockBytes(int timeBytes) {
      return Math.toIntExact(
          changes * (timeBytes + 1L)
              + (long) types * TYPE_BYTES
              + nameBytes
              + leapSeconds * (timeBytes + 4L)
              + standardFlags
              + utcFlags);
    }
  }

  /// @throws IOException if the content is invalid
  static ZoneRules parse(byte[] file) throws IOException {
    try {
      ByteBuffer in = ByteBuffer.wrap(file);
      // Skip the first block, which holds the same data with 32-bit timestamps.
      int firstBlockBytes = Header.read(in).blockBytes(Integer.BYTES);
      Header header = Header.read(in.position(in.position() + firstBlockBytes));
      if (header.leapSeconds != 0) {
        throw new IOException("its times count leap seconds");
      }
      ByteBuffer block = in.slice(in.position(), header.blockBytes(Long.BYTES));
      in.position(in.position() + block.limit());
      String footer = StandardCharsets.US_ASCII.decode(in).toString();
      if (footer.length() < 2 || !footer.startsWith("\n") || !footer.endsWith("\n")) {
        throw new IOException("it is truncated or damaged");
      }
      return changes(header, block).build(PosixZoneParser.parse(footer.strip()));
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException
        | ArithmeticException
        | DateTimeException e) {
      throw new IOException("it is truncated or damaged", e);
    }
  }

  private static ZoneRulesBuilder changes(Header header, ByteBuffer block) {
    int indexesStart = header.changes * Long.BYTES;
    ByteBuffer types = block.slice(indexesStart + header.changes, header.types * TYPE_BYTES);
    ZoneOffset standard = ZoneOffset.ofTotalSeconds(types.getInt(0));
    ZoneRulesBuilder builder = new ZoneRulesBuilder(standard);
    long previous = Long.MIN_VALUE;
    for (int i = 0; i < header.changes; i++) {
      long seconds = block.getLong(i * Long.BYTES);
      if (seconds < previous) {
        throw new IllegalArgumentException("the changes are not in chronological order");
      }
      previous = seconds;
      int type = Byte.toUnsignedInt(block.get(indexesStart + i)) * TYPE_BYTES;
      ZoneOffset wall = ZoneOffset.ofTotalSeconds(types.getInt(type));
      boolean daylightSaving = types.get(type + Integer.BYTES) != 0;
      standard = daylightSaving ? standard : wall;
      builder.add(Instant.ofEpochSecond(Math.max(seconds, EARLIEST_SECONDS)), wall, standard);
    }
    return builder;
  }
}
