package io.scheduleddb.server.data;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.server.config.StorageLimit;
import io.scheduleddb.storage.StoreContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Determines whether the disk of the data directory has room for more jobs. Measures on demand, at
/// most once a second. New jobs are refused once usage reaches the [StorageLimit]. The remaining
/// space is the [Headroom]. Space that the node holds but can reuse counts as free. Thread-safe.
public final class DiskCapacity implements Capacity {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /// A disk is nearly full from the first of these fractions of the limit, until it is below the
  /// second. With a limit of 80%, they are 70% and 68% of the disk.
  private static final double PRESSURE_BEGINS = 0.875;

  static final double PRESSURE_ENDS = 0.85;

  /// The Raft log and SQLite's write-ahead log can't reuse the store's free pages, so the file
  /// system itself must have this much free space.
  private static final long MIN_FREE_BYTES = 4 << 20;

  /// The bounds of [Headroom#sizeBytes]. On a large disk, nothing is given up until less than the
  /// maximum is free. With less than the minimum, jobs are refused even below the limit.
  private static final long MIN_HEADROOM_BYTES = 16 << 20;

  private static final long MAX_HEADROOM_BYTES = 1L << 30;

  /// The logs grow and shrink in cycles, which must not move the stages of the headroom. They count
  /// as free up to this fraction of it, which is less than the last stage keeps for them.
  private static final int HEADROOM_PER_LOG_BYTE = 8;

  private final Supplier<Footprint> footprint;
  private final Supplier<StoreContents> contents;
  private final BooleanSupplier purgesAll;
  private final Disk disk;
  private final StorageLimit limit;
  private final InstantSource clock;
  private volatile Look latest = Look.unknown(Instant.EPOCH, null, Long.MAX_VALUE);

  /// Measures a file system.
  interface Disk {
    Space measure() throws IOException;
  }

  record Space(long totalBytes, long freeBytes) {}

  /// A measurement.
  ///
  /// @param used the fraction of the disk in use, 0 to 1
  /// @param limit the fraction at which new jobs are refused
  /// @param limitUsage see [StorageLimit.Usage#fraction]
  /// @param shortage see [Capacity#shortage]
  /// @param nearlyFull see [Capacity#isNearlyFull]
  /// @param pressure see [Capacity#isUnderPressure]
  public record Look(
      Instant at,
      double used,
      double limit,
      double limitUsage,
      @Nullable String shortage,
      boolean nearlyFull,
      boolean pressure,
      long limitBytes,
      Headroom headroom) {
    private static Look unknown(Instant at, @Nullable String shortage, long limitBytes) {
      return new Look(at, 0, 0, 0, shortage, false, false, limitBytes, Headroom.UNUSED);
    }
  }

  /// How the data directory uses the disk.
  ///
  /// @param storeBytes the data in the store
  /// @param freePageBytes space that the store has allocated but can reuse
  /// @param temporaryBytes space that is used only until a download or a content check ends, or
  ///   until the operator deletes quarantined data. It counts toward the limit, but not toward disk
  ///   pressure
  /// @param reserveBytes the size of the [DiskReserve]
  /// @param logBytes the Raft log, and the write-ahead log up to its usual size
  public record Footprint(
      long storeBytes, long freePageBytes, long temporaryBytes, long reserveBytes, long logBytes) {
    public static final Footprint NONE = new Footprint(0, 0, 0, 0, 0);
  }

  public DiskCapacity(
      Path directory,
      StorageLimit limit,
      InstantSource clock,
      Supplier<Footprint> footprint,
      Supplier<StoreContents> contents,
      BooleanSupplier purgesAll) {
    this(diskOf(directory), limit, clock, footprint, contents, purgesAll);
  }

  DiskCapacity(
      Disk disk,
      StorageLimit limit,
      InstantSource clock,
      Supplier<Footprint> footprint,
      Supplier<StoreContents> contents,
      BooleanSupplier purgesAll) {
    this.disk = disk;
    this.limit = limit;
    this.clock = clock;
    this.footprint = footprint;
    this.contents = contents;
    this.purgesAll = purgesAll;
  }

  private static Disk diskOf(Path directory) {
    try {
      FileStore store = Files.getFileStore(directory);
      return () -> new Space(store.getTotalSpace(), store.getUsableSpace());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the disk usage of " + directory, e);
    }
  }

  @Override
  public @Nullable String shortage() {
    return look().shortage;
  }

  @Override
  public boolean isNearlyFull() {
    return look().nearlyFull;
  }

  @Override
  public boolean isUnderPressure() {
    return look().pressure;
  }

  @Override
  public Headroom headroom() {
    return look().headroom;
  }

  @Override
  public long limitBytes() {
    return look().limitBytes;
  }

  @Override
  public double limitUsage() {
    return look().limitUsage;
  }

  @Override
  public long storeBytes() {
    return footprint.get().storeBytes;
  }

  /// Returns a measurement that is at most one second old.
  public Look look() {
    Instant now = clock.instant();
    Look last = latest;
    boolean fresh = !now.isBefore(last.at) && now.isBefore(last.at.plus(PERIOD));
    if (!fresh) {
      last = lookAt(now);
      latest = last;
    }
    return last;
  }

  private Look lookAt(Instant now) {
    try {
      Space space = disk.measure();
      // Some network file systems report no size.
      return space.totalBytes <= 0
          ? Look.unknown(now, null, Long.MAX_VALUE)
          : assess(now, space.totalBytes, space.freeBytes);
    } catch (IOException e) {
      return Look.unknown(now, "cannot read disk usage: " + e.getMessage(), latest.limitBytes);
    }
  }

  private Look assess(Instant now, long total, long free) {
    Footprint own = footprint.get();
    long used = Math.max(0, total - free - own.freePageBytes - own.reserveBytes);
    // A copy in progress already takes the space that is kept for it.
    StorageLimit.Usage usage =
        limit.usage(total, used, Math.max(0, own.storeBytes - own.temporaryBytes));
    String shortage = usage.excess();
    long lastingReserve = Math.min(own.reserveBytes, DiskReserve.lastingBytes(total));
    long writable = free + own.reserveBytes - lastingReserve;
    long left = writable < MIN_FREE_BYTES ? 0 : writable + own.freePageBytes;
    if (shortage == null && left < MIN_HEADROOM_BYTES) {
      shortage = "limit: at least %d MB free on the disk".formatted(MIN_HEADROOM_BYTES >> 20);
    }
    long size =
        Math.clamp(
            (long) (total - usage.limitBytes()) - lastingReserve,
            MIN_HEADROOM_BYTES,
            MAX_HEADROOM_BYTES);
    long logs = left == 0 ? 0 : Math.min(own.logBytes, size / HEADROOM_PER_LOG_BYTE);
    Headroom headroom = shortage == null ? Headroom.UNUSED : new Headroom(size, left + logs);
    if (headroom.isInUse() && headroom.bytesForSteps() < 0) {
      shortage = shortage + "; " + FULL + ": " + (free >> 10) + " KB are free";
    }
    // The contents are requested before the limit, so that the first refusal can name them.
    if (shortage != null || usage.fraction() >= PRESSURE_BEGINS) {
      StoreContents known = contents.get();
      shortage =
          shortage == null
              ? null
              : shortage + ". " + SpaceAdvice.of(used, own, known, purgesAll.getAsBoolean());
    }
    PurgeRelief relief =
        new PurgeRelief(limit, total, Math.max(0, used - own.temporaryBytes), own.storeBytes);
    boolean nearlyFull =
        relief.usageWithout(0) >= (latest.nearlyFull ? PRESSURE_ENDS : PRESSURE_BEGINS);
    boolean pressure = nearlyFull && relief.isPossible(contents.get(), headroom, PRESSURE_ENDS);
    return new Look(
        now,
        (double) used / total,
        usage.limitBytes() / total,
        usage.fraction(),
        shortage,
        nearlyFull,
        pressure,
        (long) usage.limitBytes(),
        headroom);
  }
}
