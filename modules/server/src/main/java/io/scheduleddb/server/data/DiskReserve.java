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

  /// On a small disk, the reserve still has this size, but at most a sixth of the disk, because the
  /// released space must hold a write-ahead log.
  private static final long MIN_BYTES = 24 << 20;

  private static final int SMALL_DISK_PART = 6;

  /// No reserve is written while this much is free.
  private static final long AMPLE_BYTES = 8L << 30;

  /// Free space that a node needs to start and to apply deletions.
  private static final long START_BYTES = 16 << 20;

  /// The reserve is written only if the space that remains free is at least this multiple of its
  /// size.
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

  /// Frees enough of the reserve for a start. The rest stays for another start, in case the disk
  /// fills up again before the operator has acted.
  ///
  /// @param walBytes the size of the write-ahead log; the database can grow by that much at the
  ///   start
  void releaseIfFull(long walBytes) {
    long missing = START_BYTES + walBytes - directory.getUsableSpace();
    long held = bytes();
    if (missing <= 0 || held == 0) {
      return;
    }
    try (RandomAccessFile reserve = new RandomAccessFile(file, "rw")) {
      reserve.setLength(Math.max(0, held - missing));
    } catch (IOException e) {
      throw new UncheckedIOException("can't release " + file, e);
    }
    Event.of("disk-reserve-released")
        .with("bytes", held - bytes())
        .with("remaining_bytes", bytes())
        .warn("the disk is full; delete jobs, shorten the retention or enlarge the volume");
  }

  /// Restores the reserve if the disk has room for it.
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
