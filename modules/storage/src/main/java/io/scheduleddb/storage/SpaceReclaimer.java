package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.PageUsage;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/// Returns the space of deleted rows and of an oversized write-ahead log to the file system, while
/// the store is in use. The content never changes. One thread at a time.
public final class SpaceReclaimer {
  /// Up to this much free space is left in the file, because new rows will soon reuse it.
  private static final long SLACK_BYTES = 4 << 20;

  /// Pages moved per transaction; the writer waits for at most one such step.
  private static final int STEP_PAGES = 256;

  private static final int MAX_STEPS_PER_CALL = 64;

  /// A store that can't shrink in place is rewritten if at least a quarter of it is free.
  private static final int USED_PER_FREE = 3;

  /// The disk space that must remain free in addition to the rewritten copy of the store.
  private static final long SPARE_BYTES = 8 << 20;

  /// The largest store, in used bytes, that is rewritten while the node is running. Writes are
  /// blocked during a rewrite.
  private static final long ONLINE_REWRITE_BYTES = 32 << 20;

  /// Any write lengthens the write-ahead log, even if it adds no data. On a nearly full disk, the
  /// log is therefore truncated once it exceeds this fraction of the free space.
  private static final int FREE_PER_WAL_BYTE = 16;

  /// Writes between two calls can outrun that, so the writer stops at this multiple.
  private static final int WAL_LIMIT_FACTOR = 2;

  private static final long MIN_WAL_BYTES = 512 << 10;

  private final SqliteJobStore store;
  private final Path rewritten;
  private final LongSupplier usableBytes;

  /// The size of the store.
  ///
  /// @param usedBytes pages of the database that hold data
  /// @param freeBytes pages of the database that new data reuses before the file grows
  /// @param walBytes the size of the write-ahead log
  /// @param excessWalBytes the amount by which the write-ahead log exceeds its usual size
  public record Space(long usedBytes, long freeBytes, long walBytes, long excessWalBytes) {}

  /// @param directory holds a temporary file; must be on the same file system as the store
  public SpaceReclaimer(SqliteJobStore store, Path directory) {
    this(store, directory, directory.toFile()::getUsableSpace);
  }

  SpaceReclaimer(SqliteJobStore store, Path directory, LongSupplier usableBytes) {
    this.usableBytes = usableBytes;
    this.store = store;
    this.rewritten = directory.resolve("compacted.db");
  }

  public Space space() {
    PageUsage usage = store.usage();
    return new Space(
        usage.usedBytes(),
        usage.freeBytes(),
        store.read(OpenDatabase::size).log(),
        store.read(OpenDatabase::excessLogBytes));
  }

  /// Reclaims a bounded amount. Does nothing while a copy or a digest is being made.
  public void reclaim() {
    reclaim(ONLINE_REWRITE_BYTES);
  }

  /// Like [#reclaim], but also rewrites a large store. Call it before the node serves requests.
  public void reclaimAtStartup() {
    reclaim(Long.MAX_VALUE);
  }

  private void reclaim(long maxRewriteBytes) {
    long walBytes = Math.max(MIN_WAL_BYTES, usableBytes.getAsLong() / FREE_PER_WAL_BYTE);
    store.limitLog(WAL_LIMIT_FACTOR * walBytes);
    // Read first, so that concurrent growth can't make the file look too large.
    long fileBytes = store.read(OpenDatabase::size).database();
    PageUsage usage = store.usage();
    if (usage.freeBytes() > SLACK_BYTES) {
      if (usage.shrinkable()) {
        shrink(usage.freePages());
      } else if (usage.usedBytes() <= maxRewriteBytes && isWorthRewriting(usage)) {
        store.rewrite(rewritten);
      }
    } else if (fileBytes > usage.usedBytes() + usage.freeBytes()) {
      // Only a complete checkpoint truncates the file. A read can prevent the one that follows a
      // shrink, and an idle store has no other.
      store.checkpoint();
    }
    store.trimLog(walBytes);
  }

  private void shrink(long freePages) {
    long steps = Math.min(MAX_STEPS_PER_CALL, Math.ceilDiv(freePages, STEP_PAGES));
    while (steps > 0 && store.shrink(STEP_PAGES)) {
      steps--;
    }
  }

  private boolean isWorthRewriting(PageUsage usage) {
    return usage.freeBytes() * USED_PER_FREE >= usage.usedBytes()
        && usableBytes.getAsLong() >= usage.usedBytes() + SPARE_BYTES;
  }

  /// Estimates what takes the space, which can take seconds in a large store.
  public StoreContents contents() {
    return store.read(open -> open.readers().read(StoreContents::of));
  }
}
