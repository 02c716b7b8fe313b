package io.scheduleddb.consensus.logfile;

import io.scheduleddb.api.log.DamagedReplicaException;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the log before Ratis opens it. If Ratis finds an unreadable record in the open segment,
/// it silently drops the rest of the segment. It doesn't distinguish a torn write, which was never
/// acknowledged, from damage to acknowledged entries. [#check] is called once before startup and
/// scans only the open segment.
///
/// A snapshot supersedes the log up to its position ([InstallMark]). Ratis drops that part, but the
/// process may have stopped before it finished. This class deletes the leftover segments, so that
/// the log neither ends before the store nor has a gap.
public final class LogVerifier {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-(\\d+))?");

  // The logger name appears in logs, so it is independent of the class name.
  private static final Logger LOG = LoggerFactory.getLogger("io.scheduleddb.consensus.LogGuard");

  private LogVerifier() {}

  private record Segment(Path file, long first, long last, boolean open) {}

  /// Returns the extent of the log in `directory`.
  ///
  /// @param applied the position of the store
  /// @param installed the newest [InstallMark]
  /// @throws DamagedReplicaException if the log is damaged, ends before `applied`, or begins later
  ///   than the entry that follows `applied`
  public static LogExtent check(Path directory, LogPosition applied, LogPosition installed) {
    try {
      if (!Files.isDirectory(directory)) {
        requireReached(directory, LogExtent.EMPTY, applied, installed);
        return LogExtent.EMPTY;
      }
      if (applied.index() >= installed.index()) {
        dropSuperseded(directory, installed);
      }
      LogExtent extent = measure(directory);
      requireReached(directory, extent, applied, installed);
      return extent;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log in " + directory, e);
    }
  }

  /// Verifies the parts that [#check] doesn't read: the header of each segment and the entries of
  /// the closed segments. Ratis reads them too, but its error doesn't distinguish damage from other
  /// failures.
  ///
  /// @throws DamagedReplicaException if a segment is damaged
  public static void checkEverySegment(Path directory) {
    try {
      for (Segment segment :
          Files.isDirectory(directory) ? segments(directory) : List.<Segment>of()) {
        long last = SegmentScan.of(segment.file, segment.first).last();
        if (!segment.open && last < segment.last) {
          throw damaged(segment.file, "entry " + (last + 1) + " can't be read");
        }
        if (last >= segment.first && !hasHeader(segment.file)) {
          throw damaged(segment.file, "its header is invalid");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log in " + directory, e);
    }
  }

  private static boolean hasHeader(Path segment) throws IOException {
    try (InputStream in = Files.newInputStream(segment)) {
      return new String(in.readNBytes(SegmentScan.HEADER), StandardCharsets.US_ASCII)
          .equals("RaftLog1");
    }
  }

  private static void requireReached(
      Path directory, LogExtent extent, LogPosition applied, LogPosition installed) {
    boolean empty = extent.bytes() == 0;
    if (extent.last() < applied.index() && !(empty && applied.index() <= installed.index())) {
      throw damaged(
          directory,
          "it ends at index " + extent.last() + ", but the store has applied " + applied.index());
    }
    if (!empty && extent.first() > applied.index() + 1) {
      throw damaged(
          directory,
          "it begins at index "
              + extent.first()
              + ", but the store has applied only "
              + applied.index());
    }
  }

  /// Deletes the segments that end at or before `installed`, oldest first, so that a crash creates
  /// no new gap.
  private static void dropSuperseded(Path directory, LogPosition installed) throws IOException {
    for (Segment segment : segments(directory)) {
      if (segment.first > installed.index()) {
        return;
      }
      long last = segment.open ? SegmentScan.of(segment.file, segment.first).last() : segment.last;
      if (last <= installed.index()) {
        LOG.info("Deleting {}, which an installed snapshot has superseded", segment.file);
        Files.delete(segment.file);
      }
    }
  }

  /// Returns the last position of a verified log, or [LogPosition#START] if it is empty.
  public static LogPosition endOf(Path directory) {
    try {
      for (Segment segment : segments(directory).reversed()) {
        SegmentScan scan = SegmentScan.of(segment.file, segment.first);
        if (scan.last() >= segment.first) {
          return new LogPosition(scan.term(), scan.last());
        }
      }
      return LogPosition.START;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log in " + directory, e);
    }
  }

  private static LogExtent measure(Path directory) throws IOException {
    LogExtent extent = LogExtent.EMPTY;
    for (Segment segment : segments(directory)) {
      if (extent.bytes() > 0 && segment.first != extent.last() + 1) {
        throw damaged(
            directory, "entries " + (extent.last() + 1) + " to " + segment.first + " are missing");
      }
      long last = segment.open ? lastOf(segment) : segment.last;
      long first = extent.bytes() > 0 ? extent.first() : segment.first;
      extent = new LogExtent(first, last, extent.bytes() + Files.size(segment.file));
    }
    return extent;
  }

  private static long lastOf(Segment segment) throws IOException {
    SegmentScan scan = SegmentScan.of(segment.file, segment.first);
    if (scan.committedBeyond() >= 0) {
      throw damaged(
          segment.file,
          "entry "
              + (scan.last() + 1)
              + " is damaged at byte "
              + scan.end()
              + ", and a later entry shows that it was committed");
    }
    return scan.last();
  }

  private static List<Segment> segments(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> segment(file, SEGMENT.matcher(file.getFileName().toString())))
          .filter(segment -> segment.first >= 0)
          .sorted(Comparator.comparingLong(Segment::first))
          .toList();
    }
  }

  private static Segment segment(Path file, Matcher name) {
    if (!name.matches()) {
      return new Segment(file, -1, -1, false);
    }
    boolean open = name.group(2) == null;
    long last = open ? -1 : Long.parseLong(name.group(2));
    return new Segment(file, Long.parseLong(name.group(1)), last, open);
  }

  private static DamagedReplicaException damaged(Path where, String detail) {
    return new DamagedReplicaException(
        "the log in " + where + " is damaged or doesn't match the store: " + detail);
  }
}
