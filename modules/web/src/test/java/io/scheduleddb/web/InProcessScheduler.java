package io.scheduleddb.web;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.TemporaryStores;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.testclock.SteppedScheduler;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.simulation.SimulatedCipher;
import io.scheduleddb.testkit.store.MemoryJobStore;
import io.scheduleddb.testkit.store.StoreTemplate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The real scheduler with a real store, as in `scheduled-db dev`. Its clock stays at [#NOW] until
/// a test advances it, and its calls go to [#receiver] instead of the network.
public final class InProcessScheduler implements AutoCloseable {
  public static final Instant NOW = Instant.parse("2026-01-02T03:04:05.006Z");

  private static final StoreTemplate<SqliteJobStore> STORES =
      new StoreTemplate<>(InProcessScheduler::openStore);
  private static final SchedulerOptions OPTIONS =
      new SchedulerOptions(
          "n1",
          Duration.ofSeconds(10),
          256,
          64,
          16 << 20,
          10_000,
          100_000,
          1_000_000,
          Duration.ofDays(30),
          Duration.ofDays(30),
          Duration.ZERO,
          new SchedulerOptions.Defaults(
              5, Duration.ofSeconds(30), null, SchedulerOptions.Notifications.NONE),
          EarlyPurge.AUTO,
          AuditSummaries.AUTO,
          "");

  private static final TemporaryStores IN_MEMORY =
      new TemporaryStores() {
        @Override
        public <R> R withStore(Function<JobStore, R> work) {
          return work.apply(new MemoryJobStore(new MemoryJobStore.Files()));
        }
      };

  public final ScriptedReceiver receiver = new ScriptedReceiver();
  final RowCounter rows = new RowCounter();

  private final ExecutorService dispatcher = Executors.newSingleThreadExecutor();
  private final Path directory = temporaryDirectory();
  private final SqliteJobStore store;
  private final SteppedScheduler scheduler;
  private volatile boolean running;
  private volatile @Nullable Throwable failure;

  public InProcessScheduler() {
    this(Telemetry.Deliveries.NONE);
  }

  InProcessScheduler(Telemetry.Deliveries telemetry) {
    store = STORES.open(directory.resolve("scheduled.db"));
    scheduler =
        new SteppedScheduler(
            new SteppedScheduler.Parts(
                OPTIONS,
                rows.counted(store),
                telemetry,
                receiver,
                new SimulatedCipher(),
                new Peer("n1~a", "n1:7000", "n1:8080"),
                IN_MEMORY),
            NOW,
            this::wake);
    running = true;
    settle();
  }

  private static SqliteJobStore openStore(Path file) {
    return SqliteJobStore.open(
        new StorageOptions(file, 2, 2_048, 1_024, 4_096),
        (what, cause) -> {
          throw new IllegalStateException(what, cause);
        },
        Telemetry.Store.NONE);
  }

  private static Path temporaryDirectory() {
    try {
      return Files.createTempDirectory("scheduled-db-web-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized void wake() {
    if (running) {
      dispatcher.execute(this::work);
    }
  }

  private void work() {
    try {
      scheduler.work();
    } catch (RuntimeException | Error e) {
      failure = e;
      scheduler.close();
    }
  }

  public Services services() {
    return scheduler.services();
  }

  public Instant now() {
    return scheduler.instant();
  }

  /// Returns the index of the last log entry.
  public long logIndex() {
    return scheduler.log().view().appliedIndex();
  }

  /// Waits until all work that is possible at the current time is done.
  public void settle() {
    CompletableFuture.runAsync(this::work, dispatcher).join();
    if (failure != null) {
      throw new AssertionError("the dispatcher failed", failure);
    }
  }

  /// Advances the clock, and makes every call that becomes due.
  public void advance(Duration duration) {
    scheduler.move(new TestClock.Move(null, duration, false, 10_000)).join();
  }

  /// Advances the clock as if the server had been down meanwhile.
  void outage(Duration duration) {
    scheduler.move(new TestClock.Move(null, duration, true, 10_000)).join();
  }

  /// Stores queued executions of a job directly, because running its schedule takes much longer.
  void addQueuedExecutions(long job, int count) {
    SlotEntry.Cause cause = new SlotEntry.Cause(SlotEntry.Origin.TRIGGERED, null, 0, null);
    Slots slots = new Slots(OPTIONS.slotGap().toMillis());
    store.write(writer -> {
      for (int i = 1; i <= count; i++) {
        writer.put(slots.entry(Untimed.QUEUED.encoded(), job, NOW.minusMillis(i), 1, cause));
      }
      return true;
    });
  }

  /// Sets how long the calls to URLs that start with `url` take.
  public void callsTake(String url, Duration duration) {
    scheduler.callsTake(url, duration);
  }

  @Override
  public void close() {
    synchronized (this) {
      if (!running) {
        return;
      }
      running = false;
    }
    scheduler.close();
    dispatcher.close();
    store.close();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
