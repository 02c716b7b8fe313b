package io.scheduleddb.storage.image;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.PageUsage;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.MetaTable;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// A copy of the store that needs no disk space: the live database file itself.
///
/// SQLite never checkpoints a commit that is newer than the oldest open read transaction. A
/// transaction that begins when the write-ahead log is completely checkpointed therefore keeps the
/// database file unchanged, and the file alone is a consistent database. New commits accumulate in
/// the write-ahead log until this image is closed. If they are about to fill the disk, reading the
/// image fails.
public final class PinnedImage implements StoreImage {
  private static final int CHUNK_BYTES = 64 << 10;

  /// A transfer is aborted when the free disk space falls below the smaller of this size and the
  /// disk's total size divided by [#MIN_FREE_PART].
  private static final long MIN_FREE_BYTES = 32 << 20;

  private static final int MIN_FREE_PART = 32;

  // Fields of the file header (sqlite.org/fileformat.html, 1.3).
  private static final int WRITE_VERSION_OFFSET = 18;
  private static final int READ_VERSION_OFFSET = 19;
  private static final int PAGE_COUNT_OFFSET = 28;
  private static final byte ROLLBACK_JOURNAL = 1;

  private final PageFile file;
  private final LongReads.LongRead read;
  private final Runnable onClose;
  private final File wal;
  private final long initialWalBytes;
  private final LogPosition position;
  private final int pageSize;
  private final int pageCount;
  private final FreeList freeList;
  private final Map<Integer, byte[]> replacements = new HashMap<>();

  /// Thrown when commits made during the transfer are about to fill the disk.
  public static final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    DiskFullException(long freeBytes) {
      super(
          "the copy was aborted because concurrent writes left only %d MB free on the disk"
              .formatted(freeBytes >> 20));
    }
  }

  /// @param read a read whose open transaction began when the write-ahead log was completely
  ///   checkpointed
  /// @param onClose called when this image is closed
  public PinnedImage(PageFile file, Path wal, LongReads.LongRead read, Runnable onClose) {
    this.file = file;
    this.read = read;
    this.onClose = onClose;
    this.wal = wal.toFile();
    initialWalBytes = this.wal.length();
    position = read.use(session -> Objects.requireNonNull(MetaTable.position(session)));
    PageUsage usage = read.use(PageUsage::of);
    pageSize = usage.pageSize();
    pageCount = Math.toIntExact(usage.pages());
    try {
      freeList = FreeList.read(file, pageSize, pageCount);
    } catch (IOException e) {
      throw SqliteStorageException.of("read", file.path(), e);
    }
  }

  @Override
  public Path path() {
    return file.path();
  }

  @Override
  public <T> T query(Function<Session, T> queries) {
    return read.use(queries);
  }

  @Override
  public void replace(int number, byte[] page) {
    replacements.put(number, page);
  }

  @Override
  public LogPosition position() {
    return position;
  }

  @Override
  public long size() {
    return (long) pageSize * pageCount;
  }

  @Override
  public void writeTo(OutputStream target) throws IOException {
    OutputStream out = new BufferedOutputStream(target, CHUNK_BYTES);
    byte[] page = new byte[pageSize];
    for (int number = 1; number <= pageCount; number++) {
      if ((number - 1L) * pageSize % CHUNK_BYTES == 0) {
        requireRoom();
      }
      freeList.readScrubbed(file, number, page);
      if (number == 1) {
        makeStandalone(page);
      }
      out.write(replacements.getOrDefault(number, page));
    }
    out.flush();
  }

  /// Marks the file as having no write-ahead log, like a copy made by `VACUUM INTO`.
  private void makeStandalone(byte[] header) {
    ByteBuffer.wrap(header)
        .put(WRITE_VERSION_OFFSET, ROLLBACK_JOURNAL)
        .put(READ_VERSION_OFFSET, ROLLBACK_JOURNAL)
        .putInt(PAGE_COUNT_OFFSET, pageCount);
  }

  /// Fails if the disk is almost full and the write-ahead log has grown during the transfer. A full
  /// disk alone is no reason to fail, because that is when an operator needs a backup most.
  private void requireRoom() throws DiskFullException {
    if (wal.length() > initialWalBytes) {
      long free = wal.getUsableSpace();
      if (free < Math.min(MIN_FREE_BYTES, wal.getTotalSpace() / MIN_FREE_PART)) {
        throw new DiskFullException(free);
      }
    }
  }

  @Override
  public void close() {
    try {
      read.close();
    } finally {
      onClose.run();
    }
  }
}
