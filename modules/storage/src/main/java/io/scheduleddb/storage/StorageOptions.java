package io.scheduleddb.storage;

import io.scheduleddb.api.Invariant;
import java.nio.file.Path;

/// The options for opening a store. Page caches are native memory outside the heap, and their total
/// size in KiB is `writerCacheKib + readers * readerCacheKib`.
///
/// @param file the database file, which is created with its directory if necessary
/// @param readers the maximum number of concurrent reads, 1 to 64; further reads wait. A read is
///   native code that pins its carrier thread, so a few readers per core are enough
/// @param writerCacheKib the writer's page cache in KiB, which should hold the pages of one
///   transaction
/// @param readerCacheKib each reader's page cache in KiB; misses go to the operating system's page
///   cache
/// @param walPages the size of the write-ahead log, in 4 KiB pages, that triggers a checkpoint. The
///   log stays at about this size, which bounds the recovery time after a crash
public record StorageOptions(
    Path file, int readers, int writerCacheKib, int readerCacheKib, int walPages) {

  public StorageOptions {
    Invariant.check(readers >= 1 && readers <= 64, "readers not in 1..64", readers);
    Invariant.check(writerCacheKib >= 256, "writerCacheKib below 256", writerCacheKib);
    Invariant.check(readerCacheKib >= 256, "readerCacheKib below 256", readerCacheKib);
    Invariant.check(walPages >= 100, "walPages below 100", walPages);
  }

  /// Returns the defaults for a 128 MB heap: 4 readers with 2 MiB each, a writer with 16 MiB, and a
  /// 16 MiB write-ahead log.
  public static StorageOptions of(Path file) {
    return new StorageOptions(file, 4, 16 * 1024, 2 * 1024, 4096);
  }

  /// Returns these options for another file.
  StorageOptions with(Path file) {
    return new StorageOptions(file, readers, writerCacheKib, readerCacheKib, walPages);
  }
}
