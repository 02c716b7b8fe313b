package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Logs from its own thread, so that a blocked output stream delays no heartbeat, report or poll.
 */
final class BackgroundLog {
  private static final int MAX_WAITING_MESSAGES = 10_000;
  private static final long IDLE_THREAD_SECONDS = 10;
  private static final long FLUSH_TIMEOUT_MS = 1000;
  private static final System.Logger LOG = System.getLogger("io.scheduleddb.client");
  private static final AtomicLong DROPPED = new AtomicLong();
  private static final Executor WRITER =
      new ThreadPoolExecutor(
          0,
          1,
          IDLE_THREAD_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_WAITING_MESSAGES),
          Thread.ofPlatform().name("scheduled-db-log").daemon().factory(),
          (work, executor) -> DROPPED.incrementAndGet());

  /** A caller has waited in vain, and nothing has been written since. */
  private static volatile boolean isBlocked;

  private BackgroundLog() {}

  static void log(Level level, String message) {
    log(level, message, null);
  }

  static void log(Level level, String message, @Nullable Throwable cause) {
    if (LOG.isLoggable(level)) {
      WRITER.execute(() -> write(level, message, cause));
    }
  }

  /**
   * Logs a warning about a call of the application, and waits briefly until it is written. The
   * program may end right after that call, and wouldn't wait for a daemon thread.
   */
  static void warnCaller(String message) {
    if (LOG.isLoggable(Level.WARNING)) {
      log(Level.WARNING, message);
      try {
        if (!isBlocked && !flush()) {
          isBlocked = true;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void write(Level level, String message, @Nullable Throwable cause) {
    if (isLoggerClosed()) {
      System.err.println(level + " " + LOG.getName() + ": " + message);
      if (cause != null) {
        cause.printStackTrace(System.err);
      }
    } else {
      LOG.log(level, message, cause);
    }
    isBlocked = false;
    long dropped = DROPPED.getAndSet(0);
    if (dropped > 0) {
      LOG.log(Level.WARNING, dropped + " messages were dropped because logging was too slow");
    }
  }

  /**
   * Returns whether messages would be lost. {@code java.util.logging} removes its handlers,
   * including bridges to other libraries, as soon as the JVM begins to shut down, which is when
   * workers close.
   */
  private static boolean isLoggerClosed() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return "java.logging".equals(LOG.getClass().getModule().getName());
    }
  }

  /** Waits briefly for the messages so far, and returns whether they were written. */
  static boolean flush() throws InterruptedException {
    CountDownLatch written = new CountDownLatch(1);
    WRITER.execute(written::countDown);
    return written.await(FLUSH_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }
}
