package io.scheduleddb.server.archive;

import io.scheduleddb.api.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Deletes an archive's oldest bases and log files, but never a cluster's last usable chain.
///
/// @param now the time that the newest chain has reached, so that nothing expires during an outage
/// @param baseBytes the size of the next base
/// @param logBytes what the log will take until then
record ArchiveRetention(ArchiveOptions options, Instant now, long baseBytes, long logBytes) {
  /// Log files that are this much older than a base can't continue it, whatever their indexes.
  private static final Duration MAX_DOWNLOAD_TIME = Duration.ofDays(1);

  void prune() throws IOException {
    Instant expiry = now.minus(options.keep());
    List<ClusterArchive> clusters = ClusterArchive.in(options.folder());
    long bytes = clusters.stream().mapToLong(ClusterArchive::bytes).sum();
    BooleanSupplier diskHasRoom = attainableRoom(clusters);
    for (ClusterArchive archive : clusters) {
      List<ArchiveFile> bases = archive.bases();
      for (int i = 1; i < bases.size(); i++) {
        ArchiveFile next = bases.get(i);
        boolean expired = !next.time().isAfter(expiry);
        if ((expired || !isWithinLimit(bytes) || !diskHasRoom.getAsBoolean())
            && isUsable(archive, next)) {
          bytes -= delete(archive, bases.subList(0, i), log -> precedes(log, next));
          Event.of("archive-pruned")
              .with("before", next.time().toString())
              .info(
                  expired
                      ? "deleted the files older than --keep"
                      : "deleted the oldest files to make room");
        }
      }
    }
    if (!isWithinLimit(bytes) || !options.space().fits(baseBytes + logBytes)) {
      Event.of("archive-too-small")
          .with("needed_bytes", bytes + baseBytes + logBytes)
          .warn(
              "the next base backup and its log won't fit, even with only the last chain of each cluster; raise --max-size or free the disk");
    }
  }

  private boolean isWithinLimit(long bytes) {
    return bytes + baseBytes + logBytes <= options.maxBytes();
  }

  /// Returns whether the disk has the room that deleting old chains can give it: for the next base
  /// and its log, or else for that base, or else for the next log file. If other programs have
  /// filled the disk beyond that, deleting would gain nothing.
  private BooleanSupplier attainableRoom(List<ClusterArchive> clusters) {
    long spare = clusters.stream().mapToLong(ArchiveRetention::bytesBeforeLastChain).sum();
    OptionalLong room =
        LongStream.of(baseBytes + logBytes, baseBytes, 0)
            .filter(needed -> options.space().fits(needed - spare))
            .findFirst();
    return () -> room.isEmpty() || options.space().fits(room.getAsLong());
  }

  private static long bytesBeforeLastChain(ClusterArchive archive) {
    List<ArchiveFile> bases = archive.bases();
    if (bases.size() < 2) {
      return 0;
    }
    return Stream.concat(
            bases.stream().limit(bases.size() - 1),
            archive.logs(Instant.EPOCH).filter(log -> precedes(log, bases.getLast())))
        .mapToLong(ArchiveFile::bytes)
        .sum();
  }

  private static boolean isUsable(ClusterArchive archive, ArchiveFile base) {
    try {
      var _ = base.readBase(archive.cluster());
      return true;
    } catch (UnusableFileException e) {
      Event.of("archive-damaged").warn(e.getMessage() + "; keeping the base before it");
      return false;
    }
  }

  private static boolean precedes(ArchiveFile log, ArchiveFile base) {
    return log.time()
        .isBefore(log.last() < base.last() ? base.time() : base.time().minus(MAX_DOWNLOAD_TIME));
  }

  /// Returns the bytes that were freed. The bases go first, so that a crash leaves none with a gap.
  private static long delete(
      ClusterArchive archive, List<ArchiveFile> bases, Predicate<ArchiveFile> logs)
      throws IOException {
    long freed = delete(bases);
    for (Path hour : archive.hours()) {
      List<ArchiveFile> old = ArchiveFile.in(hour, ArchiveFile.LOG).stream().filter(logs).toList();
      freed += delete(old);
      // This removes a directory only if it is empty.
      var _ = !old.isEmpty() && hour.toFile().delete();
    }
    return freed;
  }

  private static long delete(List<ArchiveFile> files) throws IOException {
    long freed = 0;
    for (ArchiveFile file : files) {
      freed += file.bytes();
      Files.deleteIfExists(file.path());
    }
    return freed;
  }
}
