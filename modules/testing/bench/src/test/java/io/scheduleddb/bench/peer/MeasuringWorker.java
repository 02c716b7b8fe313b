package io.scheduleddb.bench.peer;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// The Java worker of `scripts/bench workers`; `node/workers.mjs` does the same with BullMQ. The
/// arguments are the node's URL, the concurrency, the jobs of the warm-up and of the measurement,
/// which are already in the queue, and the rate and the seconds of warm-up and measurement for
/// lateness. It prints the jobs per second, and the p50 and p99 of the lateness in milliseconds.
public final class MeasuringWorker {
  private final ScheduledDbClient client;
  private final int concurrency;

  private MeasuringWorker(String url, int concurrency) {
    this.client = ScheduledDbClient.of(url);
    this.concurrency = concurrency;
  }

  public static void main(String[] args) throws InterruptedException {
    MeasuringWorker worker = new MeasuringWorker(args[0], Integer.parseInt(args[1]));
    double perSecond = worker.drain(Integer.parseInt(args[2]), Integer.parseInt(args[3]));
    List<Double> late =
        worker.lateness(
            Integer.parseInt(args[4]), Integer.parseInt(args[5]), Integer.parseInt(args[6]));
    System.out.println(perSecond + " " + percentile(late, 50) + " " + percentile(late, 99));
    System.exit(0);
  }

  /// Returns the jobs per second. The time ends when the node has acknowledged the last report.
  private double drain(int warmup, int jobs) {
    AtomicInteger handled = new AtomicInteger();
    CompletableFuture<Long> start = new CompletableFuture<>();
    CompletableFuture<Boolean> drained = new CompletableFuture<>();
    Worker.Builder builder =
        builder()
            .handle(
                "noop",
                _ -> {
                  int count = handled.incrementAndGet();
                  if (count == warmup + 1) {
                    start.complete(System.nanoTime());
                  }
                  if (count == warmup + jobs) {
                    drained.complete(true);
                  }
                });
    try (Worker _ = builder.start()) {
      drained.join();
    }
    return jobs * 1e9 / (System.nanoTime() - start.join());
  }

  /// Returns the sorted times from due time to handler, in milliseconds.
  private List<Double> lateness(int rate, int settle, int seconds) throws InterruptedException {
    int count = rate * (settle + seconds);
    Instant first = Instant.now().plusMillis(3_000 + count / 2).truncatedTo(ChronoUnit.MILLIS);
    List<CompletableFuture<?>> created = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      NewJob job = NewJob.at(first.plusMillis(i * 1_000L / rate)).queue("bench").handler("timed");
      created.add(client.jobs().async().create(job));
      if (created.size() == 200 || i == count - 1) {
        created.forEach(CompletableFuture::join);
        created.clear();
      }
    }
    if (Instant.now().isAfter(first)) {
      throw new IllegalStateException("the first job was due before the last was created");
    }
    BlockingQueue<Duration> late = new LinkedBlockingQueue<>();
    List<Double> millis = new ArrayList<>();
    try (Worker _ =
        builder()
            .handle("timed", job -> late.add(Duration.between(job.scheduledAt(), Instant.now())))
            .start()) {
      while (millis.size() < count) {
        millis.add(late.take().toNanos() / 1e6);
      }
    }
    return millis.stream().skip((long) rate * settle).sorted().toList();
  }

  private Worker.Builder builder() {
    return client.worker("bench").concurrency(concurrency);
  }

  private static double percentile(List<Double> sorted, int percent) {
    return sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1);
  }
}
