package io.scheduleddb.server.data;

import io.scheduleddb.api.Event;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/// A file that reserves disk space for the next start, so that a node whose disk filled up can
/// start again and the operator can delete data. Not thread-safe.
public final class DiskReserve {
  static final String FILE = "reserve";

  /// The reserve is a twentieth of the disk, up to this size.
  private static final long MAX_BYTES = 64 << 20;

  private static final int DISK_PART = 20;

  /// The minimum size of the reserve, because the space that it frees must hold a write-ahead log.
  /// On a very small disk, the minimum is a sixth of the disk instead.
  private static final long MIN_BYTES = 24 << 20;

  private static final int SMALL_DISK_PART = 6;

  /// The reserve isn't written while the disk has more free space than this.
  private static final long AMPLE_BYTES = 8L << 30;

  /// Free space that a node needs to start and to apply deletions.
  private static final long START_BYTES = 16 << 20;

  /// The reserve is written only if the free space left afterward is at least this many times the
  /// size of the reserve.
  private static final int FREE_PER_BYTE = 2;

  private static final int CHUNK_BYTES = 1 << 20;

  private final File directory;
  private final File file;

  public DiskReserve(Path directory) {
    this.directory = directory.toFile();
    this.file = directory.resolve(FILE).toFile();
  }

  /// Returns the size of the reserve.
  public long bytes() {
    return file.length();
  }

  /// If the disk is too full for the node to start, shrinks the reserve by the missing amount. The
  /// rest of the reserve is kept for a later start, in case the disk fills up again before the
  /// operator has acted.
  ///
  /// @param walBytes the size of the write-ahead log; the database can grow by that much during
  ///   startup
  void freeIfFull(long walBytes) {
    shrink(START_BYTES + walBytes - directory.getUsableSpace(), 0);
  }

  /// Returns the part of the reserve that a running node never gives up.
  static long lastingBytes(long diskBytes) {
    return Math.min(diskBytes / DISK_PART, MAX_BYTES);
  }

  /// Shrinks the reserve while the node runs, if a very small disk is nearly full. The reserve
  /// would otherwise take most of its headroom.
  void lend() {
    if (directory.getUsableSpace() < START_BYTES) {
      shrink(MAX_BYTES, lastingBytes(directory.getTotalSpace()));
    }
  }

  private void shrink(long missing, long leastBytes) {
    long held = bytes();
    if (missing <= 0 || held <= leastBytes) {
      return;
    }
    try (RandomAccessFile reserve = new RandomAccessFile(file, "rw")) {
      reserve.setLength(Math.max(leastBytes, held - missing));
    } catch (IOException e) {
      throw new UncheckedIOException("can't release " + file, e);
    }
    Event.of("disk-reserve-released")
        .with("bytes", held - bytes())
        .with("remaining_bytes", bytes())
        .warn(
            "the disk is nearly full, so reserved space was released; delete jobs, shorten the retention or enlarge the volume");
  }

  /// Grows the reserve back to its full size if the disk has room for it.
  void refill() {
    long total = directory.getTotalSpace();
    long wanted =
        Math.clamp(total / DISK_PART, Math.min(MIN_BYTES, total / SMALL_DISK_PART), MAX_BYTES);
    long missing = wanted - bytes();
    long free = directory.getUsableSpace();
    if (missing <= 0 || free > AMPLE_BYTES || free - missing < wanted * FREE_PER_BYTE) {
      return;
    }
    // Random bytes, because a compressing file system allocates nothing for zeros.
    SplittableRandom random = new SplittableRandom();
    byte[] chunk = new byte[CHUNK_BYTES];
    try (RandomAccessFile reserve = new RandomAccessFile(file, "rw")) {
      reserve.seek(reserve.length());
      for (long left = missing; left > 0; left -= CHUNK_BYTES) {
        random.nextBytes(chunk);
        reserve.write(chunk, 0, (int) Math.min(left, CHUNK_BYTES));
      }
    } catch (IOException e) {
      Event.of("disk-reserve-failed").with("reason", e.toString()).warn("can't write " + file);
    }
  }

  /// Deletes the reserve.
  void delete() throws IOException {
    Files.deleteIfExists(file.toPath());
  }
}
