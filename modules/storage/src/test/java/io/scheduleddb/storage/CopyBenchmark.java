package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Measures how much a copy and a digest delay the writer. This is not a test; DESIGN.md explains
/// how to run it.
///
/// Arguments: a file that `StoreBenchmark` has filled, the jobs per transaction, and the
/// transactions per second (0 for unlimited).
final class CopyBenchmark implements Runnable {
  private static final long SPAN_NS = 5_000_000_000L;
  private static final int SLOTS = 10_000;

  private final JobStore store;
  private final int jobs;
  private final long paceNs;
  private final AtomicLong slowest = new AtomicLong();
  private volatile boolean done;

  private CopyBenchmark(JobStore store, int jobs, int perSecond) {
    this.store = store;
    this.jobs = jobs;
    paceNs = perSecond == 0 ? 0 : 1_000_000_000L / perSecond;
  }

  /// Prints the slowest transaction during five seconds without other work, during a copy, and
  /// during a digest.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path file = Path.of(arguments[0]);
    Path copy = Path.of(file + ".copy");
    Files.deleteIfExists(copy);
    try (JobStore store = StoreSamples.open(file)) {
      CopyBenchmark load =
          new CopyBenchmark(store, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
      Thread writing = Thread.ofPlatform().start(load);
      load.measure("nothing else", file, () -> LockSupport.parkNanos(SPAN_NS));
      load.measure("copy", file, () -> store.copyTo(copy));
      load.measure("nothing else", file, () -> LockSupport.parkNanos(SPAN_NS));
      load.measure(
          "digest",
          file,
          () -> {
            try (FrozenState frozen = store.freeze()) {
              frozen.hash();
            }
          });
      load.measure("nothing else", file, () -> LockSupport.parkNanos(SPAN_NS));
      load.done = true;
      writing.join();
    }
    Files.delete(copy);
  }

  /// The final size of the write-ahead log is its peak, because it shrinks only when it restarts.
  private void measure(String what, Path file, Runnable work) throws IOException {
    slowest.set(0);
    long began = System.nanoTime();
    work.run();
    double seconds = (System.nanoTime() - began) / 1e9;
    long log = Files.size(Path.of(file + "-wal")) >> 20;
    // Include the transaction that the end of the work may have delayed.
    LockSupport.parkNanos(SPAN_NS / 10);
    System.out.println(
        String.format(
            Locale.ROOT,
            "%-14s %6.1f s, slowest transaction %5.0f ms, log %,d MB",
            what,
            seconds,
            slowest.get() / 1e6,
            log));
  }

  @Override
  public void run() {
    long next = System.nanoTime();
    while (!done) {
      long began = System.nanoTime();
      store.write(this::create);
      slowest.accumulateAndGet(System.nanoTime() - began, Math::max);
      next = Math.max(next + paceNs, System.nanoTime() - SPAN_NS / 50);
      while (System.nanoTime() < next) {
        LockSupport.parkNanos(next - System.nanoTime());
      }
    }
  }

  private boolean create(JobStore.Writer writer) {
    for (int i = 0; i < jobs; i++) {
      long number = writer.nextNumber(NamespaceName.DEFAULT);
      writer.insert(StoreSamples.once(number), null);
      writer.put(StoreSamples.entry(number * 7919 % SLOTS, number));
      writer.applied(new LogPosition(1, number));
    }
    return true;
  }
}
