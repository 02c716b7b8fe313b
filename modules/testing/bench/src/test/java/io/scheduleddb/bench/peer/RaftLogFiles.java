package io.scheduleddb.bench.peer;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Reads the Raft log of a stopped node. `SegmentScan` and `log.proto` describe the format; the
/// consensus module doesn't export its own reader.
final class RaftLogFiles {
  private static final int HEADER_BYTES = 8;
  private static final int CHECKSUM_BYTES = 4;

  private RaftLogFiles() {}

  /// Returns the entries that have commands, in order.
  static List<LogEntry> read(Path data) throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
      for (Path file : files.filter(each -> each.toFile().getName().startsWith("log_")).toList()) {
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(file));
        in.skipNBytes(HEADER_BYTES);
        for (int length = varint(in); length > 0; length = varint(in)) {
          entries.add(entry(in.readNBytes(length)));
          in.skipNBytes(CHECKSUM_BYTES);
        }
      }
    }
    entries.sort(Comparator.comparingLong(entry -> entry.position().index()));
    if (entries.getFirst().position().index() > 0) {
      throw new IllegalStateException("the node has compacted its log; use fewer --jobs");
    }
    return entries.stream().filter(entry -> !entry.commands().isEmpty()).toList();
  }

  /// Returns 0 at the end of a segment.
  private static int varint(InputStream in) throws IOException {
    int first = Math.max(0, in.read());
    return first < 0x80 ? first : (first & 0x7f) | (varint(in) << 7);
  }

  /// Reads a `LogEntryProto` of Ratis.
  private static LogEntry entry(byte[] bytes) {
    long term = 0;
    long index = 0;
    byte[] content = {};
    for (ProtoReader in = new ProtoReader(bytes); in.next(); ) {
      switch (in.field()) {
        case 1 -> term = in.number();
        case 2 -> index = in.number();
        case 3 -> {
          ProtoReader wrapper = new ProtoReader(in.octets());
          content = wrapper.next() && wrapper.field() == 1 ? wrapper.octets() : content;
        }
        default -> in.skip();
      }
    }
    return entry(new LogPosition(term, index), content);
  }

  private static LogEntry entry(LogPosition position, byte[] content) {
    int format = 1;
    Instant time = Instant.EPOCH;
    List<Command> commands = new ArrayList<>();
    for (ProtoReader in = new ProtoReader(content); in.next(); ) {
      switch (in.field()) {
        case 1 -> format = in.small();
        case 2 -> time = in.time();
        case 3 -> commands.add(in.message(CommandCodec::read));
        default -> in.skip();
      }
    }
    return new LogEntry(position, time, commands, format);
  }
}
