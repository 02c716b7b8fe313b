package io.scheduleddb.api.store;

import io.scheduleddb.api.Event;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Logs the progress of a store's schema migration, and provides it to the health endpoints. One
/// migration runs at a time; any thread can read its progress.
public final class MigrationProgress {
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  private volatile @Nullable Running running;
  private volatile boolean begun;
  private volatile Runnable precondition = () -> {};

  /// @param step what is being migrated, or null outside of the steps that count their rows
  private record Running(int from, int to, @Nullable String step, long rows, long totalRows) {
    String describe() {
      String text = "migrating the store from schema " + from + " to " + to;
      return step == null ? text : text + ": " + step + ", " + rows + " of " + totalRows + " rows";
    }

    Event event(String name) {
      return Event.of(name).with("from", from).with("to", to);
    }
  }

  public MigrationProgress() {}

  /// Runs `work`. If that needs a migration, runs `check` first, which can prevent it by throwing.
  public <T> T withPrecondition(Runnable check, Supplier<T> work) {
    precondition = check;
    try {
      return work.get();
    } finally {
      precondition = () -> {};
    }
  }

  /// Runs a migration between two schema versions. Another thread logs the progress, because a
  /// single statement can take minutes.
  public void track(int from, int to, Runnable migration) {
    precondition.run();
    long start = System.nanoTime();
    Running first = new Running(from, to, null, 0, 0);
    running = first;
    begun = true;
    log(start);
    try (ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("migration-progress").daemon().factory())) {
      long millis = LOG_INTERVAL.toMillis();
      var _ = timer.scheduleWithFixedDelay(() -> log(start), millis, millis, TimeUnit.MILLISECONDS);
      migration.run();
    } finally {
      running = null;
    }
    first.event("store-migrated").with("seconds", secondsSince(start)).info("migrated the store");
  }

  /// Begins a step of the tracked migration. Does nothing if there is none.
  ///
  /// @param name what the step migrates, such as `job specs`
  /// @param totalRows the number of rows that are left to migrate
  public void step(String name, long totalRows) {
    Running now = running;
    if (now != null) {
      running = new Running(now.from, now.to, name, 0, totalRows);
    }
  }

  /// Adds to the rows that the current step has migrated.
  public void advance(long rows) {
    Running now = running;
    if (now != null) {
      running = new Running(now.from, now.to, now.step, now.rows + rows, now.totalRows);
    }
  }

  /// Returns whether a migration is running or has run.
  public boolean hasBegun() {
    return begun;
  }

  /// Describes the running migration for an operator; returns null if there is none.
  public @Nullable String describe() {
    Running now = running;
    return now == null ? null : now.describe();
  }

  private void log(long startNanos) {
    Running now = running;
    if (now != null) {
      Event event = now.event("store-migrating").with("seconds", secondsSince(startNanos));
      if (now.step != null) {
        event =
            event.with("step", now.step).with("rows", now.rows).with("total_rows", now.totalRows);
      }
      event.info("migrating the store");
    }
  }

  private static long secondsSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
  }
}
