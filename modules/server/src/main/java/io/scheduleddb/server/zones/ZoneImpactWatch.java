package io.scheduleddb.server.zones;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.service.ZoneImpact;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Warns the operator when the stored due times of jobs differ from the times that this node's time
/// zone data produces. This can happen after the data is updated.
///
/// The data changes only with a restart, so the thread `time-zone-watch` checks all jobs once the
/// node is ready, and repeats the check only as long as some jobs are affected. In a rolling
/// upgrade, the node that restarts last therefore sees every job that an older node has scheduled.
public final class ZoneImpactWatch implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");
  private static final Duration READY_POLL = Duration.ofSeconds(1);
  private static final Duration RECHECK = Duration.ofMinutes(1);

  /// After each page of jobs, the check pauses for this many times as long as the page took. That
  /// limits it to 5% of a CPU.
  private static final int PAUSE_FACTOR = 19;

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final BooleanSupplier ready;
  private final LongFunction<ZoneImpact> pageAfter;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("time-zone-watch").daemon().unstarted(this::run);
  private volatile long affected;
  private boolean warned;

  /// @param pageAfter checks the page of jobs that follows a given job number, and returns the
  ///   affected ones
  public ZoneImpactWatch(BooleanSupplier ready, LongFunction<ZoneImpact> pageAfter) {
    this.ready = ready;
    this.pageAfter = pageAfter;
  }

  public void start() {
    thread.start();
  }

  /// Returns the number of jobs that need rescheduling, as of the last complete check.
  public long affected() {
    return affected;
  }

  private void run() {
    try {
      while (!ready.getAsBoolean()) {
        if (isClosedWithin(READY_POLL)) {
          return;
        }
      }
      boolean again = check();
      while (again && !isClosedWithin(RECHECK)) {
        again = check();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "could not check the jobs against the time zone data", e);
    }
  }

  /// Checks all jobs, and returns whether another check is needed.
  boolean check() throws InterruptedException {
    long outdated = 0;
    long unknown = 0;
    try {
      for (long after = 0; ; ) {
        long start = System.nanoTime();
        ZoneImpact page = pageAfter.apply(after);
        long known = page.jobs().stream().filter(ZoneImpact.Affected::known).count();
        outdated += known;
        unknown += page.jobs().size() - known;
        after = page.reached();
        if (!page.more()) {
          break;
        }
        if (isClosedWithin(Duration.ofNanos(PAUSE_FACTOR * (System.nanoTime() - start)))) {
          return false;
        }
      }
    } catch (ProblemException e) {
      // The cluster is temporarily unavailable.
      return true;
    }
    report(outdated, unknown);
    return outdated > 0;
  }

  private void report(long outdated, long unknown) {
    affected = outdated;
    if (outdated + unknown > 0 && !warned) {
      warned = true;
      Event.of("time-zone-impact")
          .with("version", ZoneData.VERSION)
          .with("jobs", outdated)
          .with("unknown_zone", unknown)
          .warn(
              "some jobs were scheduled with other time zone data; when all nodes have this"
                  + " version, run: scheduled-db cluster reschedule");
    }
  }

  private boolean isClosedWithin(Duration timeout) throws InterruptedException {
    return closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Stops the watch and waits until the current page is checked, so that the store can be closed
  /// afterward.
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(CLOSE_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
