package io.scheduleddb.storage;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.storage.image.PinnedImage;
import io.scheduleddb.storage.image.StagedImage;
import io.scheduleddb.storage.image.StoreImage;
import io.scheduleddb.storage.sqlite.PageUsage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Provides copies of the store. If a node requests a copy while a recent one is still in use, it
/// gets the same copy. This is common when several nodes start together. A backup has a label and
/// is never shared. Thread-safe.
///
/// If the disk has enough free space, a copy is a temporary file, which is compact and lets the
/// write-ahead log be checkpointed during a slow download. Otherwise it is a [PinnedImage], which
/// takes no space.
public final class SqliteSnapshots implements Snapshots {
  /// The maximum age of a shared copy. A node that downloads it gets later changes from the
  /// replicated log.
  private static final Duration MAX_SHARED_AGE = Duration.ofSeconds(10);

  /// The maximum number of concurrent downloads: enough for two joining nodes and one more.
  private static final int MAX_DOWNLOADS = 3;

  /// The maximum number of concurrent backups. They have their own limit, so that an operator's
  /// slow connection can't keep nodes from joining.
  private static final int MAX_BACKUPS = 1;

  /// The free space that must remain after a copy, regardless of the store's size.
  private static final long SPARE_BYTES = 64 << 20;

  /// A temporary file takes at most half of the free space. The rest is for the write-ahead log,
  /// which grows while the copy is made, and for new data.
  private static final int FREE_PER_BYTE = 2;

  /// How long a copy waits for an older copy or digest to end, and how often it checks.
  private static final Duration PIN_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration PIN_INTERVAL = Duration.ofMillis(50);

  private final SqliteJobStore store;
  private final LongSupplier freeBytes;
  private final Path directory;
  private final InstantSource clock;
  private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);
  private final Semaphore backups = new Semaphore(MAX_BACKUPS);
  private final AtomicLong count = new AtomicLong();

  /// Held while a copy is being made. It blocks only other requests for a copy.
  private final ReentrantLock making = new ReentrantLock();

  private @Nullable SharedImage latest;

  /// Creates `directory` if necessary, and deletes files that an earlier process left in it.
  public SqliteSnapshots(SqliteJobStore store, Path directory, InstantSource clock) {
    this(store, directory, clock, directory.toFile()::getUsableSpace);
  }

  /// @param freeBytes the free space of the disk that `directory` is on
  SqliteSnapshots(
      SqliteJobStore store, Path directory, InstantSource clock, LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
    this.store = store;
    this.directory = directory;
    this.clock = clock;
    try {
      Files.createDirectories(directory);
      try (Stream<Path> left = Files.list(directory)) {
        left.forEach(file -> file.toFile().delete());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Copy open() {
    return acquireCopy(downloads, "other nodes are downloading the store", this::fresh);
  }

  @Override
  public Copy backup(BackupLabel label) {
    return acquireCopy(backups, "another backup is being made or downloaded", () -> own(label));
  }

  private Copy acquireCopy(Semaphore permits, String busyMessage, Supplier<SharedImage> making) {
    if (!permits.tryAcquire()) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, busyMessage);
    }
    boolean lent = false;
    try {
      Copy copy = new AcquiredCopy(making.get(), permits);
      lent = true;
      return copy;
    } finally {
      if (!lent) {
        permits.release();
      }
    }
  }

  /// Makes a backup. Only one copy is made at a time, because each one checks the free disk space
  /// before it starts.
  private SharedImage own(BackupLabel label) {
    making.lock();
    try {
      SharedImage made = make(label);
      made.users++;
      return made;
    } finally {
      making.unlock();
    }
  }

  /// Returns a recent copy, making one if necessary. A caller that arrives while a copy is being
  /// made waits and shares it.
  private SharedImage fresh() {
    making.lock();
    try {
      SharedImage known = sharedIfFresh();
      return known != null ? known : shared(make(null));
    } finally {
      making.unlock();
    }
  }

  private synchronized @Nullable SharedImage sharedIfFresh() {
    return latest != null && latest.isFresh() ? shared(latest) : null;
  }

  private synchronized SharedImage shared(SharedImage made) {
    latest = made;
    made.users++;
    return made;
  }

  /// @param label the label of a backup, or null for a copy for another node
  private SharedImage make(@Nullable BackupLabel label) {
    StagedImage staged = stage();
    StoreImage image = staged != null ? staged : pin();
    SharedImage made = null;
    try {
      if (label != null) {
        BackupFormat.label(image, label);
      }
      made = new SharedImage(image, hash(image), clock.instant());
      return made;
    } catch (PinnedImage.DiskFullException e) {
      throw new ProblemException(Problem.Kind.CAPACITY, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (made == null) {
        image.close();
      }
    }
  }

  /// Copies the store to a temporary file; returns null if the disk has too little room.
  private @Nullable StagedImage stage() {
    if (freeBytes.getAsLong() < store.usage().usedBytes() * FREE_PER_BYTE + SPARE_BYTES) {
      return null;
    }
    Path file = directory.resolve("copy-" + count.incrementAndGet() + ".db");
    LogPosition position = store.tryCopyTo(file);
    return position == null ? null : new StagedImage(file, position);
  }

  private PinnedImage pin() {
    requireRoomForCheckpoint();
    for (long left = PIN_TIMEOUT.dividedBy(PIN_INTERVAL); left > 0; left--) {
      PinnedImage image = store.tryPin();
      if (image != null) {
        return image;
      }
      LockSupport.parkNanos(PIN_INTERVAL.toNanos());
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "another download or a content check is in progress, and the disk has no room for a second"
            + " copy of the store; retry when it has finished");
  }

  /// Checks that the disk has room for the checkpoint that precedes pinning. If that checkpoint
  /// filled the disk, the node would stop.
  private void requireRoomForCheckpoint() {
    PageUsage usage = store.usage();
    long growthBytes = usage.usedBytes() + usage.freeBytes() - store.reader().size().database();
    long availableBytes = freeBytes.getAsLong();
    if (growthBytes > availableBytes) {
      throw new ProblemException(
          Problem.Kind.CAPACITY,
          "copying the store needs %d bytes of disk space, but only %d are free; free some space or use another node"
              .formatted(growthBytes, availableBytes));
    }
  }

  private static String hash(StoreImage image) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    image.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return HexFormat.of().formatHex(digest.digest());
  }

  private void closeImage(SharedImage made) {
    if (isLastUser(made)) {
      made.image.close();
    }
  }

  private synchronized boolean isLastUser(SharedImage made) {
    made.users--;
    if (made.users == 0) {
      // The copy is no longer in use, so discard it. Making a new copy for the next request is
      // cheaper than keeping this one on disk.
      if (latest == made) {
        latest = null;
      }
    }
    return made.users == 0;
  }

  private final class SharedImage {
    private final StoreImage image;
    private final String sha256;
    private final Instant at;
    private int users;

    SharedImage(StoreImage image, String sha256, Instant at) {
      this.image = image;
      this.sha256 = sha256;
      this.at = at;
    }

    boolean isFresh() {
      return Duration.between(at, clock.instant()).compareTo(MAX_SHARED_AGE) < 0;
    }
  }

  private final class AcquiredCopy implements Copy {
    private final SharedImage made;
    private final Semaphore permits;
    private boolean closed;

    AcquiredCopy(SharedImage made, Semaphore permits) {
      this.made = made;
      this.permits = permits;
    }

    @Override
    public long size() {
      return made.image.size();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      made.image.writeTo(out);
    }

    @Override
    public LogPosition position() {
      return made.image.position();
    }

    @Override
    public String sha256() {
      return made.sha256;
    }

    @Override
    public synchronized void close() {
      if (!closed) {
        closed = true;
        try {
          closeImage(made);
        } finally {
          permits.release();
        }
      }
    }
  }
}
