package io.scheduleddb.server.archive;

import io.scheduleddb.api.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/// Deletes an archive's oldest bases and log files. A cluster's last usable chain is deleted only
/// after a restored cluster has replaced it for the whole period.
///
/// @param current the cluster that is being archived, whose newest base has just been verified
/// @param now the time that its chain has reached, so that nothing expires during an outage
/// @param growthBytes what the archive will take until its next base is complete
record ArchiveRetention(
    ArchiveOptions options, ClusterArchive current, Instant now, long growthBytes) {
  /// Log files that are this much older than a base can't continue it, whatever their indexes.
  private static final Duration MAX_DOWNLOAD_TIME = Duration.ofDays(1);

  void prune() throws IOException {
    Instant expiry = now.minus(options.keep());
    List<ClusterArchive> clusters = ClusterArchive.in(options.folder());
    long bytes = clusters.stream().mapToLong(ClusterArchive::bytes).sum();
    for (ClusterArchive archive : clusters) {
      if (current.replaces(archive) && current.restoredAt().isBefore(expiry)) {
        bytes -= delete(archive, archive.bases(), _ -> true);
        continue;
      }
      List<ArchiveFile> bases = archive.bases();
      for (int i = 1; i < bases.size(); i++) {
        ArchiveFile next = bases.get(i);
        boolean expired = !next.time().isAfter(expiry);
        if ((expired || !hasRoom(bytes)) && isUsable(archive, next)) {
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
    if (!hasRoom(bytes)) {
      Event.of("archive-too-small")
          .with("needed_bytes", bytes + growthBytes)
          .warn(
              "only the last chain of each cluster is left, and the next base backup won't fit; raise --max-size or enlarge the disk");
    }
  }

  private boolean hasRoom(long bytes) {
    return bytes + growthBytes <= options.maxBytes() && options.space().fits(growthBytes);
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
    var _ = archive.path().toFile().delete();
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
