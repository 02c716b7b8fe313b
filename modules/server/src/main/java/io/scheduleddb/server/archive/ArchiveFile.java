package io.scheduleddb.server.archive;

import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.storage.BackupFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A base backup or a log file, as its name describes it. Names sort in the order of the log, even
/// after a [ClockCorrection].
///
/// @param time no write in the file is later
/// @param after the index before a log file's first entry; for a base, the same as `last`
/// @param last the index of the last entry
record ArchiveFile(Path path, Instant time, long after, long last) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  static final String STAMP = "(\\d{8}T\\d{6}\\.\\d{3}Z)";
  private static final String INDEX = "-(-1|\\d{1,18})";

  static final Pattern BASE = Pattern.compile("base-" + STAMP + INDEX + "\\.db");
  static final Pattern LOG = Pattern.compile(STAMP + INDEX + INDEX + "\\.log");

  static String stamp(Instant time) {
    return TIME.format(time);
  }

  static Instant parseTime(String stamp) {
    return TIME.parse(stamp, Instant::from);
  }

  static String baseName(Instant time, long index) {
    return "base-" + TIME.format(time) + "-" + index + ".db";
  }

  static String logName(LogChunk chunk) {
    return TIME.format(chunk.time())
        + "-"
        + chunk.after().index()
        + "-"
        + chunk.last().index()
        + ".log";
  }

  /// Returns the name of the directory for the log files of an hour.
  static String hourName(Instant time) {
    return TIME.format(time).substring(0, "20300101T00".length());
  }

  /// Returns the files in `folder` whose names are of the kind [#BASE] or [#LOG], oldest first.
  static List<ArchiveFile> in(Path folder, Pattern kind) {
    return children(folder).stream().flatMap(path -> parse(path, kind).stream()).toList();
  }

  private static Optional<ArchiveFile> parse(Path path, Pattern kind) {
    Matcher name = kind.matcher(path.toFile().getName());
    try {
      return name.matches()
          ? Optional.of(
              new ArchiveFile(
                  path,
                  parseTime(name.group(1)),
                  Long.parseLong(name.group(2)),
                  Long.parseLong(name.group(name.groupCount()))))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /// Lists a directory in name order; a missing one is empty.
  static List<Path> children(Path folder) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long bytes() {
    return inBlocks(path.toFile().length());
  }

  /// Rounds a size up to the space that it takes on a disk, because most log files are tiny.
  static long inBlocks(long bytes) {
    return Math.ceilDiv(bytes, 4_096) * 4_096;
  }

  /// Reads and verifies a log file.
  LogChunk readLog(UUID cluster) throws UnusableFileException {
    try (InputStream in = Files.newInputStream(path)) {
      LogChunk chunk = LogChunk.decode(in.readNBytes(LogChunk.MAX_BYTES));
      requireIdentity(chunk.cluster(), cluster, path.endsWith(logName(chunk)));
      return chunk;
    } catch (IllegalArgumentException e) {
      throw new UnusableFileException(path + " " + e.getMessage());
    } catch (IOException e) {
      throw new UnusableFileException(path + " can't be read: " + e);
    }
  }

  /// Verifies a base.
  ///
  /// @param cluster null to accept any
  BackupFormat.Contents readBase(@Nullable UUID cluster) throws UnusableFileException {
    try {
      BackupFormat.Contents contents = BackupFormat.verifyDownload(path);
      requireIdentity(contents.label().cluster(), cluster, contents.position().index() == last);
      return contents;
    } catch (StorageException e) {
      throw new UnusableFileException(String.valueOf(e.getMessage()));
    }
  }

  private void requireIdentity(UUID found, @Nullable UUID cluster, boolean matchesName)
      throws UnusableFileException {
    if (cluster != null && !found.equals(cluster)) {
      throw new UnusableFileException(
          "%s belongs to cluster %s, not to %s".formatted(path, found, cluster));
    }
    if (!matchesName) {
      throw new UnusableFileException(path + " has the content of another file of the archive");
    }
  }
}
