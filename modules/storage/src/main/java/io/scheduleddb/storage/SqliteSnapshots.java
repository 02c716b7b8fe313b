package io.scheduleddb.storage;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.storage.table.ContentHash;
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

/// Lends copies of the store. One copy serves all nodes that ask while it is in use and fresh, as
/// nodes that start together do; a backup has a label and is not shared. Any thread.
///
/// With ample free space a copy is a temporary file, which is compact and lets the write-ahead log
/// be checkpointed during a slow download. Otherwise it is a [PinnedImage], which takes no space.
public final class SqliteSnapshots implements Snapshots {
  /// How old a copy may be that is given to another node: the log holds what has come since.
  private static final Duration FRESH = Duration.ofSeconds(10);

  /// Downloads at once: two that join, and one more.
  private static final int AT_ONCE = 3;

  /// Backups at once, besides: an operator's slow line must not keep nodes from joining.
  private static final int BACKUPS_AT_ONCE = 1;

  /// What must stay free beside a copy, whatever the store's size.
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
  private final Semaphore room = new Semaphore(AT_ONCE);
  private final Semaphore backups = new Semaphore(BACKUPS_AT_ONCE);
  private final AtomicLong count = new AtomicLong();

  /// Held while a copy is made, by who makes it: those who want one wait, and nobody else does.
  private final ReentrantLock making = new ReentrantLock();

  private @Nullable Made latest;

  /// Removes what a process before this one has left in `directory`, and makes that if need be.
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
    return lend(room, "other nodes are downloading the store", this::fresh);
  }

  @Override
  public Copy backup(BackupLabel label) {
    return lend(backups, "another backup is being made or downloaded", () -> own(label));
  }

  private Copy lend(Semaphore among, String otherwise, Supplier<Made> making) {
    if (!among.tryAcquire()) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, otherwise);
    }
    boolean lent = false;
    try {
      Copy copy = new Lent(making.get(), among);
      lent = true;
      return copy;
    } finally {
      if (!lent) {
        among.release();
      }
    }
  }

  /// Makes a backup. One copy is made at a time, because each relies on the free space it sees.
  private Made own(BackupLabel label) {
    making.lock();
    try {
      Made made = make(label);
      made.users++;
      return made;
    } finally {
      making.unlock();
    }
  }

  /// One at a time: who comes while a copy is made waits for it, and shares it.
  private Made fresh() {
    making.lock();
    try {
      Made known = sharedIfFresh();
      return known != null ? known : shared(make(null));
    } finally {
      making.unlock();
    }
  }

  private synchronized @Nullable Made sharedIfFresh() {
    return latest != null && latest.isFresh() ? shared(latest) : null;
  }

  private synchronized Made shared(Made made) {
    latest = made;
    made.users++;
    return made;
  }

  /// @param label makes the copy a backup; null for a node
  private Made make(@Nullable BackupLabel label) {
    StagedImage staged = stage();
    StoreImage image = staged != null ? staged : pin();
    Made made = null;
    try {
      if (label != null) {
        BackupFormat.label(image, label);
      }
      made = new Made(image, hash(image), clock.instant());
      return made;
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

  private static String hash(StoreImage image) {
    MessageDigest digest = ContentHash.sha256();
    try {
      image.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      return HexFormat.of().formatHex(digest.digest());
    } catch (PinnedImage.DiskFullException e) {
      throw new ProblemException(Problem.Kind.CAPACITY, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void giveBack(Made made) {
    if (isLastUser(made)) {
      made.image.close();
    }
  }

  private synchronized boolean isLastUser(Made made) {
    made.users--;
    if (made.users == 0) {
      // The next one to ask gets another: that costs less than a file that stays.
      if (latest == made) {
        latest = null;
      }
    }
    return made.users == 0;
  }

  private final class Made {
    private final StoreImage image;
    private final String sha256;
    private final Instant at;
    private int users;

    Made(StoreImage image, String sha256, Instant at) {
      this.image = image;
      this.sha256 = sha256;
      this.at = at;
    }

    boolean isFresh() {
      return Duration.between(at, clock.instant()).compareTo(FRESH) < 0;
    }
  }

  private final class Lent implements Copy {
    private final Made made;
    private final Semaphore among;
    private boolean closed;

    Lent(Made made, Semaphore among) {
      this.made = made;
      this.among = among;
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
          giveBack(made);
        } finally {
          among.release();
        }
      }
    }
  }
}
