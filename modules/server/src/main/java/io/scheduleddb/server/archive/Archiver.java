package io.scheduleddb.server.archive;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.ProcessHalt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Runs `scheduled-db backup --follow`. The log and the bases have a thread each, because a large
/// base takes minutes. Every failure except a refused key is retried.
public final class Archiver {
  private static final Duration POLL_PERIOD = Duration.ofSeconds(1);
  private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

  /// An election or a restart interrupts the log for less than this, and isn't reported.
  private static final Duration TOLERATED_OUTAGE = Duration.ofSeconds(10);

  private final InstantSource clock = InstantSource.system();
  private final LogFollower follower;
  private final BaseKeeper keeper;
  private final CountDownLatch stopping = new CountDownLatch(1);
  private Instant nextWarning = Instant.MIN;
  private boolean hasWarned;

  /// Whether the last poll reached a node. An outage must not lengthen the backoff of the bases.
  private volatile boolean isReachable;

  private Archiver(ArchiveOptions options, ArchiveSource source) {
    ArchiveState state = new ArchiveState();
    follower = new LogFollower(options, source, state);
    keeper = new BaseKeeper(options, source, state, clock);
  }

  /// Archives until the process gets a signal.
  public static void run(ArchiveOptions options, ArchiveSource source) throws IOException {
    Path folder = options.folder();
    try (FileChannel lock =
        FileChannel.open(
            folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new InvalidSettingException("--output " + folder + " is in use by another archiver");
      }
      for (Path left : ArchiveFile.children(folder)) {
        if (left.toFile().getName().matches("\\.scheduled-db-.*\\.partial.*")) {
          Files.deleteIfExists(left);
        }
      }
      Event.of("archive-started")
          .with("directory", folder.toString())
          .info("archiving the cluster's log");
      new Archiver(options, source).run();
    }
  }

  private void run() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
    Thread.ofPlatform()
        .name("archive-bases")
        .daemon()
        .uncaughtExceptionHandler((_, e) -> new ProcessHalt().fail("the archiver failed", e))
        .start(this::keepBases);
    boolean more = poll();
    while (!awaitStop(more ? Duration.ZERO : POLL_PERIOD)) {
      more = poll();
    }
    poll();
    follower.flush();
  }

  /// Gives the main thread time to write the last entries and end the process.
  private void stop() {
    stopping.countDown();
    LockSupport.parkNanos(TOLERATED_OUTAGE.toNanos());
  }

  private boolean poll() {
    try {
      boolean more = follower.poll();
      if (hasWarned) {
        Event.of("archive-resumed").info("the log is being archived again");
      }
      hasWarned = false;
      isReachable = true;
      nextWarning = clock.instant().plus(TOLERATED_OUTAGE);
      return more;
    } catch (ProblemException e) {
      Problem.Kind kind = e.problem().kind();
      if (kind == Problem.Kind.UNAUTHORIZED || kind == Problem.Kind.FORBIDDEN) {
        // Retrying can't help, whereas a restart reads a rotated key.
        throw CommandFailedException.refused("the cluster refused the archiver", e.problem());
      }
      isReachable = false;
      warn(e.problem().detail());
    } catch (PeerLinkException | IOException | UncheckedIOException | CommandFailedException e) {
      isReachable = !(e instanceof PeerLinkException);
      warn(describe(e));
    }
    return false;
  }

  private void warn(String reason) {
    if (!clock.instant().isBefore(nextWarning)) {
      Event.of("archive-failing").warn("the log isn't being archived: " + reason);
      nextWarning = clock.instant().plus(WARNING_PERIOD);
      hasWarned = true;
    }
  }

  private void keepBases() {
    while (!awaitStop(POLL_PERIOD)) {
      try {
        if (isReachable) {
          keeper.maintain();
        }
      } catch (ProblemException
          | PeerLinkException
          | IOException
          | UncheckedIOException
          | StorageException
          | CommandFailedException e) {
        Event.of("archive-failing")
            .warn("a base backup failed, and will be retried: " + describe(e));
      }
    }
  }

  /// The message of a file system's exception can be just a path.
  private static String describe(Exception e) {
    return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
  }

  private boolean awaitStop(Duration timeout) {
    try {
      return stopping.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
